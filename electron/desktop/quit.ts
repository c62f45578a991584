/** How the app ends: in good order where that takes a moment, and all the same where it does not. */
import { app } from 'electron';
import { abandonDisk, DISK_WAIT_MS, waitsForDisk } from '../disk-wait.ts';
import type { Logger } from '../logging/logger.ts';

/** How long the workstation may take to stop, unless it is the disk that it waits for. */
const STOP_MS = 2_500;
/** How often it is looked whether the disk has answered. */
const LOOK_MS = 10;

/** Whether the app is on its way out, so that nothing is opened any more. */
export type Ending = { begun: boolean };

export type QuitSteps = Readonly<{
  /**
   * Ends the window; resolves when its place is on the disk. That write is what shows a disk that hangs: Chromium's
   * threads wait for the same one, and cannot be asked.
   */
  closeWindow: () => Promise<void>;
  /** Resolves when nothing of the workstation runs any more. */
  stop: () => Promise<void>;
  log: Logger;
}>;

/** From now on a signal quits the app, and quitting takes these steps. */
export function followQuit(ending: Ending, { closeWindow, stop, log }: QuitSteps): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => app.quit());
  let closed = Promise.resolve();
  app.on('before-quit', () => {
    if (ending.begun) return;
    ending.begun = true;
    setTimeout(exitBehindDisk, STOP_MS);
    setTimeout(() => (waitsForDisk() ? abandonDisk(log) : app.exit(0)), DISK_WAIT_MS);
    closed = closeWindow();
  });
  let stopping = false;
  app.on('will-quit', (event) => {
    event.preventDefault();
    // A terminal and npm each send their signal: the second must not cut off what the first began.
    if (stopping) return;
    stopping = true;
    // This event may come from within `closeWindow`, before `closed` is set.
    void stop()
      .then(() => closed)
      .finally(exitBehindDisk);
  });
}

/** As soon as nothing waits for the disk: while `app.exit` waits for it, no timer fires any more. */
function exitBehindDisk(): void {
  if (waitsForDisk()) setTimeout(exitBehindDisk, LOOK_MS);
  else app.exit(0);
}
