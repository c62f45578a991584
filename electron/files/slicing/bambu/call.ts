/** Runs Bambu Studio or OrcaSlicer on a project, and finds out how that went. Neither is sure to print anything. */
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import type { SlicerName } from '#shared/domain/files/profiles.ts';
import { MAX_SLICER_WARNINGS } from '#shared/domain/parts/schema.ts';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { makeDirectory, pathExists, removeDirectory } from '../../../platform/files.ts';
import type { Workspace } from '../claims.ts';
import { oneLine, runProgram, saysDiskFull, SliceError } from '../program.ts';

/** What sets the two programs apart. */
export type Member = Readonly<{
  name: SlicerName;
  logArguments: (path: string) => string[];
  needsResult: boolean;
  /** The setting that says how far apart objects stand that are printed one after another. */
  clearanceKey: string;
  /** An infill pattern that it takes at 100%. */
  solidPattern: string;
  /** What every project for it gets. */
  fixedSettings: Readonly<Record<string, string>>;
}>;

export const PROJECT = 'project.3mf';

const Result = z.object({
  return_code: z.int(),
  error_string: z.string().catch(''),
  sliced_plates: z.array(z.object({ warning_message: z.string().catch('') })).catch([]),
});

/** Its codes for objects or paths that leave the bed or run into each other. */
const NEEDS_ROOM = [-52, -63, -64, -101, -102, -104, -105];
const OUT_OF_MEMORY = -14;

const readText = (path: string) => readFile(path, 'utf8').catch(() => '');

async function readResult(folder: string) {
  try {
    return Result.parse(JSON.parse(await readText(join(folder, 'result.json'))));
  } catch {
    return undefined;
  }
}

/** The programs' codes are small and negative. The system reports −18 as 238, or on Windows as 4294967278. */
const signed = (exitCode: number | null) => (exitCode === null ? null : (exitCode << 24) >> 24);

/** A folder's name may be a person's, and a message may be passed on in a report. */
function withoutFolders(text: string, cwd: string): string {
  const folders = [cwd, homedir()].filter(({ length }) => length > 1);
  const spellings = folders.flatMap((folder) => [folder, folder.replaceAll('\\', '/')]);
  const shortened = spellings.reduce((rest, folder) => rest.replaceAll(folder, '…'), text);
  return oneLine(shortened.replace(/(?<![\w)])(?:[A-Z]:)?[/\\](?:[^\s/\\]+[/\\])+/gi, '/'));
}

function codeOf(returned: number | null, reason: string): SliceProblem['code'] {
  if (saysDiskFull(reason)) return 'unavailable';
  if (returned === OUT_OF_MEMORY) return 'outOfMemory';
  return NEEDS_ROOM.includes(returned ?? 0) ? 'offBed' : 'failed';
}

/** Slices `PROJECT` into a 3MF or plain G-code, and resolves with that file. Rejects like `runProgram`, or with SliceError. */
export async function callSlicer(member: Member, workspace: Workspace, isPackaged: boolean) {
  const { cwd, program } = workspace;
  const folder = join(cwd, 'out');
  const data = join(cwd, 'data');
  const logPath = join(folder, 'slicer.log');
  const name = isPackaged ? 'plate.3mf' : 'plate_1.gcode';
  const path = join(folder, name);
  // Nothing of an earlier try may pass for this one's.
  await removeDirectory(folder);
  await makeDirectory(folder);
  await makeDirectory(data);
  const args = [
    ['--datadir', data],
    member.logArguments(logPath),
    ['--arrange', '0', '--slice', '1', '--allow-newer-file', '--outputdir', folder],
    isPackaged ? ['--min-save', '--export-3mf', name] : [],
    join(cwd, PROJECT),
  ].flat();
  const run = await runProgram(program, args, {
    ...workspace,
    // After an error, it leaves the project's pictures in the temporary folder.
    env: { TMPDIR: data, TMP: data, TEMP: data },
    // It may hang once it has written everything.
    isFinished: async () => (await readResult(folder)) !== undefined,
  });
  const result = await readResult(folder);
  const returned = result?.return_code ?? signed(run.exitCode);
  const hasSucceeded = result ? returned === 0 : !member.needsResult && !run.hasFailed;
  const messages = result?.sliced_plates.map((plate) => withoutFolders(plate.warning_message, cwd)) ?? [];
  const warnings = distinct(messages.filter(Boolean)).slice(0, MAX_SLICER_WARNINGS);
  if (hasSucceeded && (await pathExists(path))) return { path, warnings };
  // A grave warning, such as of an empty layer, ends the slice and is only in the result. Any other reason is on standard
  // error if that reaches us, or else last in the log. The result's error is only a text for each code.
  const logged = (await readText(logPath)).trim().split('\n').at(-1) ?? '';
  const stated = returned === 0 ? '' : (result?.error_string ?? '');
  const reason = withoutFolders([...warnings, run.stderr, logged].join(' ').trim() || stated, cwd);
  throw new SliceError({
    code: codeOf(returned, reason),
    detail: reason,
    report: [`exit code: ${run.exitCode}`, `return code: ${result?.return_code ?? 'none'}`],
  });
}
