/** Waits for files that another program, such as a virus scanner or a backup program, has open. */
import { channel } from 'node:diagnostics_channel';
import { setTimeout as pause } from 'node:timers/promises';
import { errorCode, isLocked } from './fs-errors.ts';

const DELETING_MS = 1_000;
const MAX_PAUSE_MS = 250;
const REPORT_AFTER_MS = 3_000;

/** Publishes the error of each operation that has waited for a few seconds. */
export const longWaits = channel('printraft:locked-file');

let waiting = 0;

/** Whether an operation is between two attempts. */
export const isWaitingForFile = (): boolean => waiting > 0;

type Patience = Readonly<{ limitMs?: number; signal?: AbortSignal | undefined }>;

/**
 * Repeats `operation` while its file is locked, by default without a limit. To the caller, that is a slow disk. A
 * failed attempt must be safe to repeat. Rejects with the last error, or the signal's reason.
 */
export async function retryWhileLocked<T>(
  operation: () => Promise<T>,
  { limitMs = Infinity, signal }: Patience = {},
): Promise<T> {
  for (let waitedMs = 0; ;) {
    try {
      return await operation();
    } catch (error) {
      if (waitedMs >= (isLocked(error) ? limitMs : mayBeDeleting(error) ? DELETING_MS : 0)) throw error;
      signal?.throwIfAborted();
      const pauseMs = Math.min(20 + waitedMs, MAX_PAUSE_MS);
      if (waitedMs < REPORT_AFTER_MS && waitedMs + pauseMs >= REPORT_AFTER_MS) longWaits.publish(error);
      waiting += 1;
      await pause(pauseMs);
      waiting -= 1;
      waitedMs += pauseMs;
    }
  }
}

/** Windows may keep a deleted file's name until the last handle closes. These errors can also be permanent. */
const mayBeDeleting = (error: unknown): boolean =>
  process.platform === 'win32' && ['EPERM', 'ENOTEMPTY'].includes(errorCode(error));
