/** Prepares a diverged workstation to resync from its peers. */
import { errorDetail } from '../../shared/contract/system-errors.ts';
import { type MembershipRecord, writeShopFile } from './shop-file.ts';
import { withStorageErrors, recordsDir } from './access.ts';
import { StorageError } from '../storage/errors.ts';
import { storagePaths } from '../storage/files.ts';
import { quarantineData, quarantinedAt } from '../storage/quarantine.ts';

/**
 * A node that diverges again this soon is likely faulty, and another resync would overwrite the first
 * archive.
 */
const MIN_RESYNC_INTERVAL_MS = 24 * 3_600_000;

/**
 * Durably archives a stopped member's records.
 * @param membership the record to restart with
 * @throws StorageError, including if the last resync was less than a day ago
 */
export async function prepareResync(directory: string, membership: MembershipRecord): Promise<void> {
  const records = recordsDir(directory);
  const last = await quarantinedAt(records);
  if (last !== null && Date.now() - last < MIN_RESYNC_INTERVAL_MS)
    throw new StorageError(
      errorDetail('divergedAgain', { records, diverged: storagePaths(records).diverged }),
    );
  await withStorageErrors(directory, () => writeShopFile(directory, membership));
  await quarantineData(records, errorDetail('differed'));
}
