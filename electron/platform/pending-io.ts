/** A normal exit joins the worker threads, so it hangs if one is blocked on the disk. */
import type { Logger } from './logging/logger.ts';

/** Maximum time that shutdown waits for the disk. */
export const DISK_WAIT_MS = 5_000;

/** Whether a file system request is in flight. Node.js does not list a `readFile` or `writeFile` of a path. */
export const hasPendingIo = (): boolean =>
  process.getActiveResourcesInfo().some((kind) => kind.startsWith('FSReq'));

/** Kills the process without waiting for pending I/O. */
export function exitWithoutWaiting(log: Logger): void {
  log.fatal('The disk is not responding; exiting without waiting for it.');
  process.kill(process.pid, 'SIGKILL');
}
