/** Finds and runs PrusaSlicer and OpenSCAD. Their input is hostile, so each run has limits on time and memory. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority, tmpdir, totalmem } from 'node:os';
import { resolve } from 'node:path';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { canUse } from '#shared/domain/slicing/tasks.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { findSlicer, type ProgramName, workingCommand } from '../../platform/installed-slicers.ts';
import { percentIn, versionIn } from './arguments.ts';
import { killFamily, residentBytes, tieToThisProcess } from './processes.ts';

export type Limits = Readonly<{ ms: number; bytes: number }>;
const LIMITS: Limits = { ms: 30 * MINUTE_MS, bytes: Math.min(totalmem() / 2, 8e9) };
const MEMORY_POLL_MS = 2_000;
const MAX_OUTPUT = 64 * 1024;

/** How a program ends when the system shuts down or a person stops it. The last two are Windows' exit codes for that. */
const INTERRUPTED: readonly unknown[] = ['SIGTERM', 'SIGINT', 'SIGHUP', 0x40010004, 0xc000013a];

export class SliceError extends Error {
  override readonly name = 'SliceError';
  readonly problem: SliceProblem;

  constructor(problem: SliceProblem, options?: ErrorOptions) {
    super(`${problem.code} ${problem.detail}`, options);
    this.problem = problem;
  }
}

export const sliceError = (code: SliceProblem['code'], cause?: unknown) =>
  new SliceError({ code, detail: '' }, { cause });

export type RunOptions = Readonly<{
  cwd: string;
  signal: AbortSignal;
  onProgress?: (percent: number) => void;
  limits?: Limits | undefined;
}>;

/**
 * Runs a program at low priority, without a shell or any input, and resolves with the end of what it printed, and whether
 * it crashed or gave an error code.
 * Rejects with SliceError if it exceeds a limit, cannot be started or is interrupted, or with the signal's reason.
 */
export async function runProgram(program: string, args: readonly string[], options: RunOptions) {
  const { cwd, signal, onProgress, limits = LIMITS } = options;
  signal.throwIfAborted();
  const [command, ...prefix] = workingCommand(program, cwd);
  const child = spawn(command, [...prefix, ...args], {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  if (child.pid !== undefined) child.once('exit', tieToThisProcess(child.pid));
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] = (output[name] + text).slice(-MAX_OUTPUT);
      onProgress?.(percentIn(output.stdout));
    });
  let exceeded: SliceProblem['code'] | undefined;
  const kill = (limit?: SliceProblem['code']) => {
    exceeded = limit;
    killFamily(child);
    // A process that has left the family would keep these open.
    child.stdout.destroy();
    child.stderr.destroy();
  };
  const onAbort = () => kill();
  signal.addEventListener('abort', onAbort);
  const timeout = setTimeout(kill, limits.ms, 'timeout');
  const poll = setInterval(() => {
    if (child.pid === undefined) return;
    residentBytes(child.pid).then(
      (bytes) => bytes > limits.bytes && kill('outOfMemory'),
      () => undefined,
    );
  }, MEMORY_POLL_MS);
  try {
    if (child.pid !== undefined) lowerPriority(child.pid);
    const ending = await once(child, 'close').catch((cause: unknown) => {
      throw sliceError('unavailable', cause);
    });
    signal.throwIfAborted();
    if (exceeded) throw sliceError(exceeded);
    if (ending.some((value) => INTERRUPTED.includes(value))) throw sliceError('unavailable');
    return { ...output, hasFailed: ending[0] !== 0 };
  } finally {
    signal.removeEventListener('abort', onAbort);
    clearTimeout(timeout);
    clearInterval(poll);
  }
}

function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // It has ended already, or this process runs at a lower priority still.
  }
}

export type Installed = Readonly<{ program: string; version: string }>;

export type Search = Readonly<{
  name: ProgramName;
  /** Windows has a second program for the console. */
  consoleProgram: (path: string) => string;
  versionFlag: string;
  versionIn: (output: string) => string | null;
}>;

/**
 * Returns the copies of a program that answer, the newest first.
 * @param chosen the only path to try, if a person has named one
 */
export async function locate(search: Search, chosen: string | undefined, signal: AbortSignal) {
  const found: Installed[] = [];
  const options = { cwd: tmpdir(), signal, limits: { ...LIMITS, ms: MINUTE_MS } };
  for (const path of chosen === undefined ? await findSlicer(search.name) : [chosen]) {
    // On macOS, a person picks the bundle.
    const program = search
      .consoleProgram(resolve(path))
      .replace(/\.app$/, `.app/Contents/MacOS/${search.name}`);
    const output = await runProgram(program, [search.versionFlag], options).catch(() => null);
    // OpenSCAD answers on standard error, and so does PrusaSlicer 3.
    const version = search.versionIn(`${output?.stdout}\n${output?.stderr}`);
    if (version !== null) found.push({ program, version });
  }
  signal.throwIfAborted();
  return found.sort((a, b) => compareNatural(b.version, a.version));
}

const PRUSA_SLICER: Search = {
  name: 'PrusaSlicer',
  consoleProgram: (path) => path.replace(/prusa-slicer\.exe$/i, 'prusa-slicer-console.exe'),
  versionFlag: '--help',
  versionIn,
};

/** Returns the newest PrusaSlicer that can be used, or else any that answers, or null. */
export async function locateSlicer(chosen: string | undefined, signal: AbortSignal) {
  const found = await locate(PRUSA_SLICER, chosen, signal);
  return found.find(({ version }) => canUse(version, null)) ?? found[0] ?? null;
}
