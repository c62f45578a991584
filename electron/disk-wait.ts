/** Every orderly end of a process waits for its threads, and one that waits for a disk may never come back. */

/** How long an end may wait for the disk, ms. */
export const DISK_WAIT_MS = 5_000;

/** Whether a request to the file system is under way. */
export const waitsForDisk = (): boolean =>
  process.getActiveResourcesInfo().some((kind) => kind.startsWith('FSReq'));

/** Ends the process without waiting for anything. */
export function abandonDisk(say: (sentence: string) => void): void {
  say('printraft: The disk does not answer; this workstation ends without waiting for it.');
  process.kill(process.pid, 'SIGKILL');
}
