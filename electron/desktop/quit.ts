/** Graceful shutdown, with a forced exit if it takes too long. */
import { app, autoUpdater } from 'electron';
import { exitWithoutWaiting, DISK_WAIT_MS, hasPendingIo } from '../platform/pending-io.ts';
import type { Logger } from '../platform/logging/logger.ts';

/** Time allowed for the workstation to stop, extended while disk I/O is pending. */
const STOP_TIMEOUT_MS = 2_500;
const DISK_POLL_MS = 10;

/** Set once quitting starts, so that nothing new is opened. */
export type QuitState = { quitting: boolean };

export type QuitSteps = Readonly<{
  /**
   * Closes the window and resolves once its bounds are on disk. That write also detects a hung disk, which
   * would block Chromium's threads in a way we cannot observe.
   */
  closeWindow: () => Promise<void>;
  /** Resolves once the workstation has fully stopped. */
  stop: () => Promise<void>;
  log: Logger;
}>;

/**
 * Quits on termination signals and runs the given steps on quit.
 * @returns a function that quits because the system is shutting down. It closes the window last, since Windows ends a
 * program that has none.
 */
export function installQuitHandlers(quitState: QuitState, steps: QuitSteps): () => void {
  const { closeWindow, log } = steps;
  let stopped: Promise<void> | null = null;
  const stop = () => (stopped ??= steps.stop());
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => app.quit());
  let closed = Promise.resolve();
  const begin = () => {
    if (quitState.quitting) return;
    quitState.quitting = true;
    setTimeout(exitWhenDiskIdle, STOP_TIMEOUT_MS);
    setTimeout(() => (hasPendingIo() ? exitWithoutWaiting(log) : app.exit(0)), DISK_WAIT_MS);
  };
  let isClosing = false;
  const beforeQuit = () => {
    begin();
    if (isClosing) return;
    isClosing = true;
    closed = closeWindow();
  };
  app.on('before-quit', beforeQuit);
  // The macOS updater closes the windows before `before-quit`, which would only hide ours.
  if (process.platform === 'darwin') autoUpdater.on('before-quit-for-update', beforeQuit);
  let stopping = false;
  app.on('will-quit', (event) => {
    event.preventDefault();
    // Both the terminal and npm send a signal; the second must not interrupt the shutdown.
    if (stopping) return;
    stopping = true;
    // This event may come from within `closeWindow`, before `closed` is set.
    void stop()
      .then(() => closed)
      .finally(exitWhenDiskIdle);
  });
  return () => {
    begin();
    void stop().finally(() => app.quit());
  };
}

/** Waits for pending disk I/O first, because no timer can fire while `app.exit` blocks on it. */
function exitWhenDiskIdle(): void {
  if (hasPendingIo()) setTimeout(exitWhenDiskIdle, DISK_POLL_MS);
  else app.exit(0);
}
