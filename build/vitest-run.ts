/** Runs vitest as a process of its own. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { constants, setPriority } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const VITEST = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs');

/** Where the results of the ordinary suites, of the pure one and of the desktop suite lie afterwards. */
export const RESULTS = join(ROOT, 'dist', 'test-results.json');
export const PURE_RESULTS = join(ROOT, 'dist', 'pure-results.json');
export const DESKTOP_RESULTS = join(ROOT, 'dist', 'desktop-results.json');

const HAS_GROUPS = process.platform !== 'win32';
/** A tenth of what others get. With less, vitest may give up on a worker that takes a minute to start. */
const NICE = constants.priority.PRIORITY_BELOW_NORMAL;

/** The command that runs the tests and writes the results to that file. */
export function vitest(args: readonly string[], results: string): readonly string[] {
  const config = join(ROOT, 'build', 'vitest.ts');
  return [process.execPath, VITEST, 'run', '--config', config, `--outputFile.json=${results}`, ...args];
}

/**
 * Runs a command in the project, with this process's own streams; resolves with its exit code when it has
 * ended. Where it is signalled to stop, so is all that the command has started, and then this process exits.
 */
export function run(command: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<number> {
  const [file = '', ...args] = command;
  return ended(spawn(file, args, { cwd: ROOT, stdio: 'inherit', env, detached: HAS_GROUPS }));
}

/**
 * Like `run`, with what others leave of the processors, and without a word between theirs.
 * @returns its exit code, and all that it wrote to either stream
 */
export async function runInSpareTime(
  command: readonly string[],
): Promise<Readonly<{ code: number; said: string }>> {
  const [file = '', ...args] = command;
  const child = spawn(file, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'], detached: HAS_GROUPS });
  if (child.pid !== undefined) giveWay(child.pid);
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (said += text));
  const closed = new Promise((resolve) => child.once('close', resolve));
  const code = await ended(child);
  await closed;
  return { code, said };
}

function giveWay(pid: number): void {
  try {
    setPriority(pid, NICE);
    // Linux shares processors among sessions first, and heeds a process's nice value only within its own (sched(7)).
    writeFileSync(`/proc/${pid}/autogroup`, String(NICE));
  } catch {
    // Another system, or it is lower already.
  }
}

async function ended(child: ChildProcess): Promise<number> {
  const end = (signal: NodeJS.Signals) => {
    if (child.pid === undefined) return;
    try {
      process.kill(HAS_GROUPS ? -child.pid : child.pid, signal);
    } catch {
      // Nobody of it is left.
    }
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  const received: NodeJS.Signals[] = [];
  const passOn = (signal: NodeJS.Signals) => {
    received.push(signal);
    end(signal);
  };
  const endAll = () => end('SIGKILL');
  for (const signal of signals) process.on(signal, passOn);
  // Of two that run side by side, the first to stop ends this process.
  process.on('exit', endAll);
  try {
    return await new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('exit', (code) => resolve(code ?? 1));
    });
  } finally {
    for (const signal of signals) process.off(signal, passOn);
    process.off('exit', endAll);
    endAll();
    // As a shell tells it. To raise it again would not do: tsx has handlers of its own.
    if (received[0] !== undefined) process.exit(128 + constants.signals[received[0]]);
  }
}
