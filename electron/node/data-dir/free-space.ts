/**
 * Warns if the data disk is nearly full (a full disk stops the workstation) or the data directory has
 * disappeared.
 */
import type { HealthWarning } from '../../../shared/contract/health.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import { freeBytes, type FreeBytes } from '../../cluster/storage/reserve.ts';

/** Enough for weeks of log and for installing an update. */
export const LOW_BYTES = 256 * 1024 * 1024;
/** Minimum time between checks. */
export const CHECK_INTERVAL_MS = 30_000;

/**
 * Returns a getter for the latest warnings. Calling it refreshes a stale result in the background, so there
 * is no timer to stop.
 */
export function watchFreeSpace(
  directory: string,
  free: FreeBytes = freeBytes,
  now: () => number = () => performance.now(),
): () => readonly HealthWarning[] {
  let warnings: readonly HealthWarning[] = [];
  let checkedAt = -Infinity;
  const check = async () => {
    try {
      const bytes = await free(directory);
      warnings = bytes < LOW_BYTES ? [{ code: 'diskLow', freeBytes: bytes }] : [];
    } catch (cause) {
      // Writes to an open file succeed even after it is deleted, so report that here. Other errors surface on
      // write.
      warnings = errorCode(cause) === 'ENOENT' ? [{ code: 'folderMissing' }] : [];
    }
  };
  return () => {
    if (now() - checkedAt >= CHECK_INTERVAL_MS) {
      checkedAt = now();
      void check();
    }
    return warnings;
  };
}
