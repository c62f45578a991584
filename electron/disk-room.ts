/** Whether the disk that holds the records is about to be full, on which a workstation stops, or they are not there any more. */
import type { Finding } from '../shared/contract/health.ts';
import { errorCode } from './storage/errors.ts';
import { freeBytes, type FreeBytes } from './storage/reserve.ts';

/** Of weeks of a shop's log; and enough that an update still finds room. */
export const LOW_BYTES = 256 * 1024 * 1024;
/** So often it is looked at, as long as anybody asks. */
export const LOOK_MS = 30_000;

/**
 * What to say about it when asked: what was found the last time. Asking has it looked at again, if that is long ago;
 * so there is nothing to be stopped.
 */
export function watchRoom(
  directory: string,
  free: FreeBytes = freeBytes,
  now: () => number = () => performance.now(),
): () => readonly Finding[] {
  let found: readonly Finding[] = [];
  let looked = -Infinity;
  const look = async () => {
    try {
      const bytes = await free(directory);
      found = bytes < LOW_BYTES ? [{ code: 'diskLow', freeBytes: bytes }] : [];
    } catch (cause) {
      // A file that is open takes writes although it was removed. Of all else, whoever writes there will tell.
      found = errorCode(cause) === 'ENOENT' ? [{ code: 'folderGone' }] : [];
    }
  };
  return () => {
    if (now() - looked >= LOOK_MS) {
      looked = now();
      void look();
    }
    return found;
  };
}
