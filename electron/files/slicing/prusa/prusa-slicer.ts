/** PrusaSlicer 2. It loads a profile from the sliced file itself. */
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { toolsOf } from '#shared/domain/files/profiles.ts';
import { pathExists, removeFile } from '../../../platform/files.ts';
import type { Workspace } from '../claims.ts';
import { blameSlicer, examine } from '../examine.ts';
import { readGcode } from '../gcode.ts';
import { lostEjection } from '../lost-ejection.ts';
import type { Layout } from '../layout.ts';
import { runProgram, SliceError, sliceError } from '../program.ts';
import type { Session, Sliced, Slicer, SliceRequest } from '../slicer.ts';
import {
  CONVERT_ARGUMENTS,
  FILES,
  percentIn,
  prepareArguments,
  problemIn,
  reportsConflict,
  sliceArguments,
  versionIn,
  warningsIn,
} from './arguments.ts';
import { writeCopies } from './copies.ts';
import { fitPlate } from './fit.ts';
import { readSettings } from './settings.ts';

/** Resolves with the path of the file that the slicer was to write, which it may have written before it crashed. */
async function produce(workspace: Workspace, args: readonly string[], name: string) {
  const path = join(workspace.cwd, name);
  await removeFile(path);
  const { stdout, stderr, hasFailed } = await runProgram(workspace.program, args, {
    ...workspace,
    onOutput: (output) => workspace.onProgress?.(percentIn(output)),
  });
  if (!(await pathExists(path))) throw new SliceError(problemIn(stderr));
  return { path, warnings: warningsIn(stdout), hasFailed, hasConflict: reportsConflict(stdout + stderr) };
}

/** Like `produce`, for a file whose damage we could not see. */
async function produceWhole(workspace: Workspace, args: readonly string[], name: string) {
  const { path, warnings, hasFailed } = await produce(workspace, args, name);
  if (hasFailed) throw sliceError('failed');
  return { path, warnings };
}

/** Only plain G-code can have been edited. */
async function requireEjection({ profile, profilePath }: SliceRequest, slicePath: string): Promise<void> {
  if (!profile.ejects || profile.format !== 'gcode') return;
  const read = (path: string) => readGcode(createReadStream(path)).catch(blameSlicer);
  const lostMove = lostEjection(await read(profilePath), await read(slicePath));
  if (lostMove !== undefined) throw new SliceError({ code: 'addedEjection', detail: lostMove });
}

async function open(workspace: Workspace, request: SliceRequest): Promise<Session> {
  const { cwd, version } = workspace;
  const { profile } = request;
  const outline = await request.writeMesh(join(cwd, FILES.mesh));
  await produceWhole(workspace, prepareArguments(request), FILES.single);
  const saved = readSettings(await readFile(join(cwd, FILES.settings), 'utf8').catch(() => ''));
  if (saved === null) throw sliceError('failed');
  const settings = { ...saved, hasTower: saved.hasTower && toolsOf(profile).length > 1 };

  /** Slices `FILES.copies`, which has this many objects. */
  async function sliceProject(objects: number): Promise<Sliced> {
    const args = sliceArguments(request, objects);
    const { hasFailed, hasConflict, ...output } = await produce(workspace, args, FILES.plate);
    const scanned = await examine(workspace, profile, output.path);
    await requireEjection(request, output.path);
    return { ...output, ...scanned, version, hasConflict: hasConflict || hasFailed };
  }
  /** The slicer leaves out a copy without a word, so only what our own scan reads counts. */
  async function sliceLayout(layout: Layout) {
    const quantity = layout.places.length;
    await writeCopies(join(cwd, FILES.single), join(cwd, FILES.copies), layout).catch(blameSlicer);
    const result = await sliceProject(quantity);
    if ((result.plate.partCount ?? 1) !== quantity) throw sliceError('badOutput');
    return { ...result, quantity };
  }
  return {
    settings,
    async slice({ objects, tower, write }) {
      await write({ slicer: 'prusa', ...(tower && { tower }) }, join(cwd, FILES.copies));
      return sliceProject(objects.length);
    },
    fitCopies: (room, copies) => fitPlate({ outline, settings, room, copies, slice: sliceLayout }),
  };
}

export const PRUSA_SLICER: Slicer = {
  search: {
    name: 'PrusaSlicer',
    consoleProgram: (path) => path.replace(/prusa-slicer\.exe$/i, 'prusa-slicer-console.exe'),
    versionFlag: '--help',
    versionIn,
  },
  open,
  async convert(workspace, writeStep) {
    await writeStep(join(workspace.cwd, FILES.step));
    return produceWhole(workspace, CONVERT_ARGUMENTS, FILES.mesh);
  },
};
