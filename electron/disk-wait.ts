/** Every orderly end of a process waits for its threads, and one that waits for a disk may never come back. */
import type { Logger } from './logging/logger.ts';

/** How long an end may wait for the disk, ms. */
export const DISK_WAIT_MS = 5_000;

/** Whether a request to the file system is under way. */
export const waitsForDisk = (): boolean =>
  process.getActiveResourcesInfo().some((kind) => kind.startsWith('FSReq'));

/** Ends the process without waiting for anything. */
export function abandonDisk(log: Logger): void {
  log.fatal('The disk is not responding; exiting without waiting for it.');
  process.kill(process.pid, 'SIGKILL');
}
