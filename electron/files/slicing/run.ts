/** Runs the slicer in a task's folder, and checks what it has written. */
import { join } from 'node:path';
import type { LibraryFile, Mesh } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { setupOf } from '#shared/domain/parts/files.ts';
import { isInMaterial, mainMaterial } from '#shared/domain/parts/plates.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import type { Task } from '#shared/domain/slicing/tasks.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { pathExists, removeFile } from '../../platform/files.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { FILES, problemIn, reportsConflict, sliceArguments, warningsIn } from './arguments.ts';
import type { Claimed } from './claims.ts';
import { runProgram, SliceError, sliceError } from './program.ts';

export type Work = Claimed<Task> &
  Readonly<{
    /** Null for a STEP file that has not been converted. */
    meshOf: (part: Part) => Mesh | null;
  }>;

/** Resolves with the path of the file that the slicer was to write, which it may have written before it crashed. */
async function produce(work: Work, args: readonly string[], name: string) {
  const path = join(work.cwd, name);
  await removeFile(path);
  const { stdout, stderr, hasFailed } = await runProgram(work.program, args, work);
  if (!(await pathExists(path))) throw new SliceError(problemIn(stderr));
  return { path, warnings: warningsIn(stdout), hasFailed, hasConflict: reportsConflict(stdout + stderr) };
}

/** Like `produce`, for a file whose damage we could not see. */
export async function produceWhole(work: Work, args: readonly string[], name: string) {
  const { path, warnings, hasFailed } = await produce(work, args, name);
  if (hasFailed) throw sliceError('failed');
  return { path, warnings };
}

export function blameSlicer(error: unknown): never {
  const isDamaged =
    error instanceof SlicedFileError || (error instanceof LibraryError && error.code !== 'diskFull');
  throw isDamaged ? sliceError('badOutput', error) : error;
}

/** Slices `FILES.copies`, which has this many objects, and scans the result. */
export async function sliceProject(work: Work, profile: LibraryFile, objects: number) {
  const args = sliceArguments(profile, work.task.part.model.settings, objects);
  const { hasFailed, hasConflict, ...output } = await produce(work, args, FILES.plate);
  const { plate, outlines } = (await work.library.examine(output.path).catch(blameSlicer)) ?? {};
  const isPrintable =
    plate !== undefined &&
    !plate.mayBeCut &&
    plate.filaments.some((filament) => weightOf(filament, filament.material)) &&
    isInMaterial(setupOf(profile), mainMaterial(plate.filaments));
  if (!isPrintable || !outlines?.bodies.length) throw sliceError('badOutput');
  return { ...output, plate, outlines, hasConflict: hasConflict || hasFailed };
}
