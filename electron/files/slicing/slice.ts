/** Carries out one task: hands the slicer a model's geometry, checks what comes back and adds it to the library. */
import { createReadStream, createWriteStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { LibraryFile, Mesh, Plate } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { setupOf } from '#shared/domain/parts/files.ts';
import { isInMaterial, mainMaterial } from '#shared/domain/parts/plates.ts';
import { AS_DRAWN, isOutdated } from '#shared/domain/parts/schema.ts';
import { printedSize } from '#shared/domain/slicing/models.ts';
import { isCircumstantial, type SliceProblem } from '#shared/domain/slicing/schema.ts';
import { keepsTo, type Task } from '#shared/domain/slicing/tasks.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { pathExists, removeFile } from '../../platform/files.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import {
  CONVERT_ARGUMENTS,
  FILES,
  prepareArguments,
  problemIn,
  profileName,
  reportsConflict,
  sliceArguments,
  warningsIn,
} from './arguments.ts';
import type { Claimed } from './claims.ts';
import { writeCopies } from './copies.ts';
import { fitPlate } from './fit.ts';
import { around, type Layout, rectangle, type Room, roomIn } from './layout.ts';
import { runProgram, SliceError, sliceError } from './program.ts';
import { readSettings } from './settings.ts';

type Finish = Extract<InternalCommand, { type: 'slice.finish' }>;
type Result = Pick<Finish, 'quantity' | 'isFull' | 'warnings' | 'problem'> &
  Readonly<{ path: string; name: string; plates: Plate[] }>;

export type Work = Claimed<Task> &
  Readonly<{
    /** Null for a STEP file that has not been converted. */
    mesh: Mesh | null;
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
      area: task.area,
      file: { ...file, metadata: { ...file.metadata, plates } },
    }),
  });
}

export const fileName = (words: readonly unknown[], extension: string) =>
  `${words.filter(Boolean).join('_').replace(/[/\\]/g, ' ').slice(-200).toWellFormed()}.${extension}`;

/** Resolves with the path of the file that the slicer was to write, which it may have written before it crashed. */
async function produce(work: Work, args: readonly string[], name: string) {
  const path = join(work.cwd, name);
  await removeFile(path);
  const { stdout, stderr, hasFailed } = await runProgram(work.program, args, work);
  if (!(await pathExists(path))) throw new SliceError(problemIn(stderr));
  return { path, warnings: warningsIn(stdout), hasFailed, hasConflict: reportsConflict(stdout + stderr) };
}

/** Like `produce`, for a file whose damage we could not see. */
async function produceWhole(work: Work, args: readonly string[], name: string) {
  const { path, warnings, hasFailed } = await produce(work, args, name);
  if (hasFailed) throw sliceError('failed');
  return { path, warnings };
}

async function convert(work: Work): Promise<Result> {
  const {
    task: { part },
    library,
    cwd,
    signal,
  } = work;
  await library.writeGeometry(part.model.fileId, join(cwd, FILES.step), AS_DRAWN, signal);
  const output = await produceWhole(work, CONVERT_ARGUMENTS, FILES.mesh);
  return { ...output, name: fileName([part.name], 'stl'), plates: [], quantity: 1, isFull: false };
}

/** Puts the model and the profile into the working folder. */
async function prepare(work: Work, profile: LibraryFile) {
  const { task, library, cwd, signal } = work;
  const { meshId, settings } = task.part.model;
  // What a project loses has to be known before its plate is handed in.
  await library.scan(meshId ?? '');
  const outline = await library.writeGeometry(meshId ?? '', join(cwd, FILES.mesh), settings, signal);
  const { stream } = await library.openContent(profile.id);
  await pipeline(stream, createWriteStream(join(cwd, profileName(profile))), { signal });
  await produceWhole(work, prepareArguments(profile, settings), FILES.single);
  const saved = readSettings(await readFile(join(cwd, FILES.settings), 'utf8').catch(() => ''));
  if (saved === null) throw sliceError('failed');
  return { outline, settings: saved };
}

const hasCode = (error: unknown, ...codes: SliceProblem['code'][]) =>
  error instanceof SliceError && codes.includes(error.problem.code);

async function slice(work: Work, profile: LibraryFile, mesh: Mesh): Promise<Result> {
  const { part, copies, area } = work.task;
  const { outline, settings } = await prepare(work, profile);
  const [, , heightMm = 0] = printedSize(mesh, part.model.settings);
  if (heightMm > settings.maxHeightMm) throw sliceError('tooLarge');

  const fitIn = (room: Room, count: number) =>
    fitPlate({
      outline,
      settings,
      room,
      copies: count,
      slice: (layout) => sliceLayout(work, profile, layout),
    });
  const bed = roomIn(settings.bed);
  /** A part that is larger than the cleared area stands alone, if possible on its middle. It may then need a person. */
  async function fit(count: number) {
    const rooms = area === null ? [] : [roomIn(rectangle(area.minX, area.minY, area.maxX, area.maxY))];
    for (const [n, room] of [...rooms, ...rooms.map((one) => around(one, settings.bed))].entries()) {
      const plate = await fitIn([...bed, ...room], n === 0 ? count : 1).catch((error: unknown) => {
        if (!hasCode(error, 'tooLarge', 'offBed')) throw error;
      });
      if (plate) return plate;
    }
    return fitIn(bed, area === null ? count : 1).catch((error: unknown) => {
      throw mesh.objects && hasCode(error, 'tooLarge', 'offBed') ? sliceError('spreadOut') : error;
    });
  }
  async function sliceCopies(count: number): Promise<Result> {
    const { path, warnings, plate, quantity } = await fit(count);
    const words = [part.name, `x${quantity}`, mainMaterial(setupOf(profile).filaments), profile.printerModel];
    const name = fileName(words, profile.format);
    return { path, warnings, plates: [plate], quantity, name, isFull: quantity < copies };
  }
  const most = heightMm > settings.maxHeightOfSeveralMm ? 1 : copies;
  // Some profiles take only one object, as in vase mode, and a plate of many may exceed a limit.
  return sliceCopies(most).catch(async (error: unknown) => {
    const isFinal = most === 1 || hasCode(error, 'tooLarge', 'offBed', 'spreadOut', 'unavailable');
    if (!(error instanceof SliceError) || isFinal) throw error;
    if (!isCircumstantial(error.problem)) return sliceCopies(1);
    // One copy is only to get by with, and does not show that the plate is full.
    if (ownSlices(work.task).length > 0) throw error;
    return { ...(await sliceCopies(1)), isFull: false, problem: error.problem };
  });
}

const ownSlices = ({ part, profile, area }: Task) =>
  part.plates.filter(
    (entry) => entry.slice?.profile === profile?.id && !isOutdated(part, entry) && keepsTo(entry, area),
  );

/** The slicer leaves out a copy without a word, so only what our own scan reads counts. */
async function sliceLayout(work: Work, profile: LibraryFile, layout: Layout) {
  const { task, library, cwd } = work;
  const quantity = layout.places.length;
  const blameSlicer = (error: unknown): never => {
    const isDamaged =
      error instanceof SlicedFileError || (error instanceof LibraryError && error.code !== 'diskFull');
    throw isDamaged ? sliceError('badOutput', error) : error;
  };
  await writeCopies(join(cwd, FILES.single), join(cwd, FILES.copies), layout).catch(blameSlicer);
  const args = sliceArguments(profile, task.part.model.settings, quantity);
  const { hasFailed, hasConflict, ...output } = await produce(work, args, FILES.plate);
  const { plate, outlines } = (await library.examine(output.path).catch(blameSlicer)) ?? {};
  const isPrintable =
    plate !== undefined &&
    !plate.mayBeCut &&
    (plate.partCount ?? 1) === quantity &&
    plate.filaments.some((filament) => weightOf(filament, filament.material)) &&
    isInMaterial(setupOf(profile), mainMaterial(plate.filaments));
  if (!isPrintable || !outlines?.bodies.length) throw sliceError('badOutput');
  return { ...output, plate, quantity, outlines, hasConflict: hasConflict || hasFailed };
}
