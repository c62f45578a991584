/** Carries out one task: hands the slicer a model's geometry, checks what comes back and adds it to the library. */
import { createReadStream, createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { LibraryFile, Mesh, Plate } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { setupOf } from '#shared/domain/parts/files.ts';
import { isInMaterial, mainMaterial } from '#shared/domain/parts/plates.ts';
import { AS_DRAWN, isOutdated } from '#shared/domain/parts/schema.ts';
import { isCircumstantial } from '#shared/domain/slicing/schema.ts';
import type { Task } from '#shared/domain/slicing/tasks.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { pathExists, removeFile } from '../../platform/files.ts';
import type { FileLibrary } from '../library/library.ts';
import { CONVERT_ARGUMENTS, FILES, problemIn, profileName, sliceArguments, warningsIn } from './arguments.ts';
import { type RunOptions, runSlicer, SliceError, sliceError } from './program.ts';

type Finish = Extract<InternalCommand, { type: 'slice.finish' }>;
type Result = Pick<Finish, 'quantity' | 'isFull' | 'warnings' | 'problem'> &
  Readonly<{ path: string; name: string; plates: Plate[] }>;

export type Work = RunOptions &
  Readonly<{
    task: Task;
    claim: Pick<Finish, 'part' | 'profile' | 'source' | 'holder'>;
    /** Null for a STEP file that has not been converted. */
    mesh: Mesh | null;
    program: string;
    library: Pick<FileLibrary, 'add' | 'inspect' | 'openContent' | 'writeGeometry'>;
  }>;

/** Rejects with SliceError or LibraryError, with the signal's reason, or as a command does. `cwd` must be empty. */
export async function carryOut(work: Work): Promise<void> {
  const { task, claim, mesh, library } = work;
  const { path, name, plates, ...result } = await (task.profile && mesh
    ? slice(work, task.profile, mesh)
    : convert(work));
  await library.add(name, createReadStream(path), {
    register: (file) => ({
      type: 'slice.finish',
      ...claim,
      ...result,
      file: { ...file, metadata: { ...file.metadata, plates } },
    }),
  });
}

const fileName = (words: readonly unknown[], extension: string) =>
  `${words.filter(Boolean).join('_').replace(/[/\\]/g, ' ').slice(-200).toWellFormed()}.${extension}`;

/** Resolves with the path of the file that the slicer was to write. */
async function produce(work: Work, args: readonly string[], name: string) {
  const path = join(work.cwd, name);
  await removeFile(path);
  const { stdout, stderr } = await runSlicer(work.program, args, work);
  if (!(await pathExists(path))) throw new SliceError(problemIn(stderr));
  return { path, warnings: warningsIn(stdout) };
}

async function convert(work: Work): Promise<Result> {
  const {
    task: { part },
    library,
    cwd,
    signal,
  } = work;
  await library.writeGeometry(part.model.fileId, join(cwd, FILES.step), AS_DRAWN, signal);
  const output = await produce(work, CONVERT_ARGUMENTS, FILES.mesh);
  return { ...output, name: fileName([part.name], 'stl'), plates: [], quantity: 1, isFull: false };
}

async function slice(work: Work, profile: LibraryFile, mesh: Mesh): Promise<Result> {
  const {
    task: { part, copies },
    library,
    cwd,
    signal,
  } = work;
  const { meshId, settings } = part.model;
  await library.writeGeometry(meshId ?? '', join(cwd, FILES.mesh), settings, signal);
  const { stream } = await library.openContent(profile.id);
  await pipeline(stream, createWriteStream(join(cwd, profileName(profile))), { signal });

  async function sliceCopies(count: number): Promise<Result> {
    const output = await produce(work, sliceArguments(profile, mesh, settings, count), FILES.plate);
    const scanned = await scanOutput(work, output.path, profile, count);
    const { quantity } = scanned;
    const words = [part.name, `x${quantity}`, mainMaterial(setupOf(profile).filaments), profile.printerModel];
    return { ...output, ...scanned, name: fileName(words, profile.format), isFull: quantity < copies };
  }
  // Some profiles take only one object, as in vase mode, and a plate of many may exceed a limit.
  return sliceCopies(copies).catch(async (error: unknown) => {
    const mayBeTooMany =
      error instanceof SliceError && copies > 1 && !['tooLarge', 'unavailable'].includes(error.problem.code);
    if (!mayBeTooMany) throw error;
    if (!isCircumstantial(error.problem)) return sliceCopies(1);
    // One copy is only to get by with, and does not show that the plate is full.
    if (part.plates.some((entry) => entry.slice?.profile === profile.id && !isOutdated(part, entry)))
      throw error;
    return { ...(await sliceCopies(1)), isFull: false, problem: error.problem };
  });
}

/** The slicer leaves out the copies that do not fit without a word, so only what our own scan reads counts. */
async function scanOutput(
  { library }: Work,
  path: string,
  profile: LibraryFile,
  asked: number,
): Promise<Pick<Result, 'plates' | 'quantity'>> {
  const { plate } = await library
    .inspect(FILES.plate, createReadStream(path), null)
    .catch((error: unknown) => {
      throw error instanceof LibraryError && error.code !== 'diskFull'
        ? sliceError('badOutput', error)
        : error;
    });
  const quantity = plate?.partCount ?? (asked === 1 ? 1 : Infinity);
  const isPrintable =
    plate?.scan !== undefined &&
    !plate.mayBeCut &&
    plate.filaments.some((filament) => weightOf(filament, filament.material)) &&
    isInMaterial(setupOf(profile), mainMaterial(plate.filaments));
  if (!isPrintable || quantity > asked) throw sliceError('badOutput');
  return { plates: [plate], quantity };
}
