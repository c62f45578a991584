/** Process-level code shared by the entry points: build paths, signals and fatal errors. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { messageOf } from '../shared/contract/message-of.ts';
import { keepCrash } from './crash.ts';
import { abandonDisk, DISK_WAIT_MS, waitsForDisk } from './disk-wait.ts';
import type { Address } from './links/types.ts';
import { createLogger, writeToStderr } from './logging/logger.ts';
import { type NodeOptions, type RunningNode, runNode } from './run-node.ts';

/** Returns the directory of the built web UI, or null if it is not built. */
export function consoleDirectory(): string | null {
  const directory = fileURLToPath(new URL('../renderer/', import.meta.url));
  return existsSync(directory) ? directory : null;
}

export const say = (sentence: string) => process.stderr.write(`${sentence}\n`);

/** Prints a one-line error and exits with 1. */
export function die(cause: unknown): never {
  say(`printraft: ${messageOf(cause)}`);
  process.exit(1);
}

/** Runs a node until a signal or failure ends the process. Resolves once HTTP is listening. */
export async function runProcess(
  options: Omit<NodeOptions, 'console' | 'build' | 'log' | 'fatal' | 'httpMayBeOff'>,
): Promise<RunningNode & { http: Address }> {
  // A closed terminal must not stop the workstation.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
    process.on(event, (cause: unknown) => crash(options.directory, cause));
  }
  const log = createLogger([writeToStderr]);
  let ending = false;
  const end = (code: number) => {
    // npm and the terminal may each send the same signal.
    if (ending) return;
    ending = true;
    setTimeout(() => (waitsForDisk() ? abandonDisk(log) : process.exit(code)), DISK_WAIT_MS).unref();
    void starting
      .then((running) => running.stop())
      .then(
        () => process.exit(code),
        // After a failure, report only the original error.
        (cause: unknown) => (code === 0 ? die(cause) : process.exit(code)),
      );
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => end(0));
  // A headless node gets no power events, so a service manager hook signals sleep and wake.
  const rests = (how: 'sleep' | 'wake') => {
    void starting.then((running) => running[how]()).catch(() => undefined);
  };
  if (process.platform !== 'win32') process.on('SIGUSR2', () => rests('sleep'));
  process.on('SIGCONT', () => rests('wake'));
  const starting = runNode({
    ...options,
    console: consoleDirectory(),
    build: __BUILD__,
    log,
    fatal: (cause) => {
      log.fatal(messageOf(cause));
      end(1);
    },
  });
  try {
    const running = await starting;
    const { http } = running;
    if (http === null) throw new Error('A headless workstation requires HTTP.');
    return { ...running, http };
  } catch (cause) {
    return die(cause);
  }
}

/** Handles an uncaught error: see `crash.ts`. */
function crash(directory: string, cause: unknown): never {
  say(`printraft: ${keepCrash(directory, cause)}`);
  process.exit(1);
}
