/** Prepares a diverged workstation to resync from its peers. */
import { trouble } from '../shared/contract/troubles.ts';
import { type Belonging, writeBelonging } from './found.ts';
import { inDirectory, recordsOf } from './in-directory.ts';
import { StorageError } from './storage/errors.ts';
import { layout } from './storage/files.ts';
import { forgetRecords, forgottenAt } from './storage/forget.ts';

/**
 * A node that diverges again this soon is likely faulty, and another resync would overwrite the first
 * archive.
 */
const AGAIN_MS = 24 * 3_600_000;

/**
 * Durably archives a stopped member's records.
 * @param membership the record to restart with
 * @throws StorageError, including if the last resync was less than a day ago
 */
export async function putRecordsAside(directory: string, belonging: Belonging): Promise<void> {
  const records = recordsOf(directory);
  const last = await forgottenAt(records);
  if (last !== null && Date.now() - last < AGAIN_MS)
    throw new StorageError(trouble('divergedAgain', { records, diverged: layout(records).diverged }));
  await inDirectory(directory, () => writeBelonging(directory, belonging));
  await forgetRecords(records, trouble('differed'));
}
