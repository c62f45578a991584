/** Runs a workstation as a whole process, with its signals and fatal errors. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { writeCrashReport } from './crash.ts';
import { exitWithoutWaiting, DISK_WAIT_MS, hasPendingIo } from '../platform/pending-io.ts';
import { isWaitingForFile } from '../platform/retry-locked-file.ts';
import type { Address } from '../cluster/transport/types.ts';
import { createLogger, writeToStderr } from '../platform/logging/logger.ts';
import type { NodeOptions } from './node-options.ts';
import { type RunningNode, runNode } from './run-node.ts';
import { die, printError, webUiDirectory } from './process.ts';

/** Long enough to hand over. */
const LOCKED_FILE_WAIT_MS = 2_000;

/** Runs a node until a signal or failure ends the process. Resolves once HTTP is listening. */
export async function runProcess(
  options: Omit<NodeOptions, 'uiDirectory' | 'build' | 'log' | 'onFatal' | 'httpOptional'>,
): Promise<RunningNode & { http: Address }> {
  // A closed terminal must not stop the workstation.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
    process.on(event, (cause: unknown) => crash(options.directory, cause));
  }
  const log = createLogger([writeToStderr]);
  let stopping = false;
  const shutDown = (code: number) => {
    // npm and the terminal may each send the same signal.
    if (stopping) return;
    stopping = true;
    setTimeout(() => (hasPendingIo() ? exitWithoutWaiting(log) : process.exit(code)), DISK_WAIT_MS).unref();
    // The lock may never be released. A write that has not finished was not acknowledged, so nothing is lost.
    const leaveLockedFile = () => {
      if (!isWaitingForFile()) return;
      log.warn('Exiting without waiting for another program to close a file.');
      process.exit(code);
    };
    setInterval(leaveLockedFile, LOCKED_FILE_WAIT_MS).unref();
    void starting
      .then((running) => running.stop())
      .then(
        () => process.exit(code),
        // After a failure, report only the original error.
        (cause: unknown) => (code === 0 ? die(cause) : process.exit(code)),
      );
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => shutDown(0));
  // A headless node gets no power events, so a service manager hook signals sleep and wake.
  const onPowerEvent = (event: 'sleep' | 'wake') => {
    void starting.then((running) => running[event]()).catch(() => undefined);
  };
  if (process.platform !== 'win32') process.on('SIGUSR2', () => onPowerEvent('sleep'));
  process.on('SIGCONT', () => onPowerEvent('wake'));
  const starting = runNode({
    ...options,
    uiDirectory: webUiDirectory(),
    build: __BUILD__,
    log,
    onFatal: (cause) => {
      log.fatal(errorMessage(cause));
      shutDown(1);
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
  printError(`printraft: ${writeCrashReport(directory, cause)}`);
  process.exit(1);
}
