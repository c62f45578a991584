/** Prepares a diverged workstation to resync from its peers. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { type MembershipRecord, writeShopFile } from './shop-file.ts';
import { withStorageErrors, recordsDir } from './access.ts';
import { exportDivergedRecords } from './diverged-exports.ts';
import { StorageError } from '../../cluster/storage/errors.ts';
import { storagePaths } from '../../cluster/storage/paths.ts';
import { quarantineData, quarantinedAt } from '../../cluster/storage/quarantine.ts';

/**
 * A node that diverges again this soon is likely faulty, and another resync would overwrite the first
 * archive.
 */
const MIN_RESYNC_INTERVAL_MS = DAY_MS;

/**
 * Durably archives a stopped member's records.
 * @param membership the record to restart with
 * @param forked the records hold changes that the others have lost, so they are exported first
 * @throws StorageError, including if faulty records need a second resync within a day
 */
export async function prepareResync(
  directory: string,
  membership: MembershipRecord,
  forked: boolean,
): Promise<void> {
  const records = recordsDir(directory);
  const last = await quarantinedAt(records);
  if (forked) await exportDivergedRecords(directory);
  else if (last !== null && Date.now() - last < MIN_RESYNC_INTERVAL_MS)
    throw new StorageError(
      errorDetail('divergedAgain', { records, diverged: storagePaths(records).diverged }),
    );
  await withStorageErrors(directory, () => writeShopFile(directory, membership));
  // A fork is not a fault of this disk, and the export has its own warning.
  await quarantineData(records, forked ? null : errorDetail('resyncing'));
}
