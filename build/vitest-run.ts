/** Runs vitest as a process of its own. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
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
/** What the pure suite has said so far, while it runs beside the others. */
export const PURE_LOG = join(ROOT, 'dist', 'pure.log');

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
 * Like `run`, with what others leave of the processors.
 * @param log the file that gets all it writes, as it does
 */
export function runInSpareTime(command: readonly string[], log: string): Promise<number> {
  const [file = '', ...args] = command;
  const out = openSync(log, 'w');
  const child = spawn(file, args, { cwd: ROOT, stdio: ['ignore', out, out], detached: HAS_GROUPS });
  closeSync(out);
  if (child.pid !== undefined) giveWay(child.pid);
  return ended(child);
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

/** The exit codes to come of those that run. */
const underWay = new Set<Promise<number>>();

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
  for (const signal of signals) process.on(signal, passOn);
  const exited = new Promise<number>((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => resolve(code ?? 1));
  });
  underWay.add(exited);
  const endAll = () => end('SIGKILL');
  // Where this process fails meanwhile.
  process.on('exit', endAll);
  try {
    return await exited;
  } finally {
    underWay.delete(exited);
    for (const signal of signals) process.off(signal, passOn);
    process.off('exit', endAll);
    endAll();
    if (received[0] !== undefined) {
      // The others have been signalled too, and are clearing up.
      await Promise.allSettled(underWay);
      // As a shell tells it. To raise it again would not do: tsx has handlers of its own.
      process.exit(128 + constants.signals[received[0]]);
    }
  }
}
