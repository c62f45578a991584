/** Notices that the data disk is nearly full or full, or that the data directory has disappeared. */
import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HealthWarning } from '#shared/contract/health.ts';
import { errorCode, isDiskFull } from '../../platform/fs-errors.ts';
import { freeBytes, type FreeBytes } from '../../cluster/storage/reserve.ts';
import { discardFile } from '../../platform/files.ts';

/** Below this, the disk is reported as low. It is enough for weeks of log and for installing an update. */
export const LOW_BYTES = 256 * 1024 * 1024;
/** Below this, the disk may be full: the next change may not fit. */
const FULL_BYTES = 128 * 1024;
/** Minimum time between checks. */
export const CHECK_INTERVAL_MS = 1_000;

/**
 * Tries a real write, because some file systems report no free space although they have some, or keep some for root.
 */
async function refusesWrites(directory: string): Promise<boolean> {
  const probe = join(directory, 'probe.tmp');
  const isRefused = await writeFile(probe, randomBytes(FULL_BYTES)).then(() => false, isDiskFull);
  await discardFile(probe);
  return isRefused;
}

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
      if (bytes < FULL_BYTES && (await refusesWrites(directory))) warnings = [{ code: 'diskFull' }];
      else warnings = bytes < LOW_BYTES ? [{ code: 'diskLow', freeBytes: bytes }] : [];
    } catch (cause) {
      // Writes to an open file succeed even after it is deleted, so report that here. Other errors surface on
      // write.
      warnings = errorCode(cause) === 'ENOENT' ? [{ code: 'folderMissing' }] : [];
    }
    checkedAt = now();
  };
  return () => {
    if (now() - checkedAt >= CHECK_INTERVAL_MS) {
      // Only one check runs at a time, because each check of a hanging disk would block a thread.
      checkedAt = Infinity;
      void check();
    }
    return warnings;
  };
}
