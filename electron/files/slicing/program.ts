/** Finds and runs slicers and OpenSCAD. Their input is hostile, so each run has limits on time and memory. */
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { realpath, stat } from 'node:fs/promises';
import { constants, setPriority, tmpdir, totalmem } from 'node:os';
import { resolve } from 'node:path';
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { findSlicer, type ProgramName, workingCommand } from '../../platform/installed-slicers.ts';
import { killFamily, residentBytes, tieToThisProcess } from './processes.ts';

export type Limits = Readonly<{ ms: number; bytes: number }>;
export const LIMITS: Limits = { ms: 30 * MINUTE_MS, bytes: Math.min(totalmem() / 2, 8e9) };
const POLL_MS = 2_000;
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

export const hasCode = (error: unknown, ...codes: SliceProblem['code'][]): boolean =>
  error instanceof SliceError && codes.includes(error.problem.code);

export const oneLine = (text: string): string =>
  text
    .replace(/[\s\p{C}]+/gu, ' ')
    .trim()
    .slice(0, 500)
    .toWellFormed();

/** Another computer may have room. */
export const saysDiskFull = (message: string): boolean =>
  /disk full|no space left|not enough space/i.test(message);

export type RunOptions = Readonly<{
  cwd: string;
  signal: AbortSignal;
  limits?: Limits | undefined;
}>;

type Extras = Readonly<{
  /** Added to this process's environment. */
  env?: Readonly<Record<string, string>>;
  /** Gets the end of its standard output whenever that grows. */
  onOutput?: (stdout: string) => void;
  /** Whether it has done its work. If it is still running 2 s later, it is ended, and has not failed. */
  isFinished?: () => Promise<boolean>;
}>;

/**
 * Runs a program at low priority, without a shell or any input, and resolves with the end of what it printed, and whether
 * it crashed or gave an error code.
 * Rejects with SliceError if it exceeds a limit, cannot be started or is interrupted, or with the signal's reason.
 */
export async function runProgram(program: string, args: readonly string[], options: RunOptions & Extras) {
  const { cwd, signal, onOutput, isFinished, limits = LIMITS } = options;
  signal.throwIfAborted();
  const [command, ...prefix] = workingCommand(program, cwd);
  const child = spawn(command, [...prefix, ...args], {
    cwd,
    env: { ...process.env, ...options.env },
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  if (child.pid !== undefined) child.once('exit', tieToThisProcess(child.pid));
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] = (output[name] + text).slice(-MAX_OUTPUT);
      onOutput?.(output.stdout);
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
  let hasFinished = false;
  const poll = setInterval(() => {
    if (hasFinished) return kill();
    void isFinished?.().then((answer) => (hasFinished = answer));
    if (child.pid === undefined) return;
    residentBytes(child.pid).then(
      (bytes) => bytes > limits.bytes && kill('outOfMemory'),
      () => undefined,
    );
  }, POLL_MS);
  try {
    if (child.pid !== undefined) lowerPriority(child.pid);
    const ending = await once(child, 'close').catch((cause: unknown) => {
      throw sliceError('unavailable', cause);
    });
    signal.throwIfAborted();
    if (exceeded) throw sliceError(exceeded);
    if (ending.some((value) => INTERRUPTED.includes(value))) throw sliceError('unavailable');
    return { ...output, exitCode: child.exitCode, hasFailed: child.exitCode !== 0 && !hasFinished };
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

/** `version` is empty if the program did not say. `build` changes whenever the program does. */
export type Installed = Readonly<{ program: string; version: string; build: string }>;

/** A Flatpak's launcher never changes, but is a link into the folder of its current build. */
async function buildOf(program: string, version: string): Promise<string> {
  const path = await realpath(program);
  const { size, mtimeMs } = await stat(path);
  return hash('sha256', [version, path, size, mtimeMs].join()).slice(0, 16);
}

export type Search = Readonly<{
  name: ProgramName;
  /** Windows has a second program for the console. */
  consoleProgram: (path: string) => string;
  versionFlag: string;
  versionIn: (output: string) => string | null;
  /** On Windows, it may print to a console of its own, which we cannot read. */
  maySayNothing?: true;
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
    const answer = `${output?.stdout}\n${output?.stderr}`;
    const isSilent = search.maySayNothing && output?.hasFailed === false && answer.trim() === '';
    const version = isSilent ? '' : search.versionIn(answer);
    if (version !== null) found.push({ program, version, build: await buildOf(program, version) });
  }
  signal.throwIfAborted();
  return found.sort((a, b) => compareNatural(b.version, a.version));
}
