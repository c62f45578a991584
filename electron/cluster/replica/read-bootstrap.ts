/** Identifies the shop that stored data belongs to, from the first log entry or the snapshot. */
import type { Storage } from '../storage/types.ts';
import { decodeBootstrapRecord, type BootstrapRecord } from './state-machine/envelope.ts';
import { parseRecord } from './snapshots/records.ts';

/**
 * Returns null if storage is empty or the relevant part is damaged. Rejects with StateError.
 */
export async function readBootstrapRecord(
  storage: Pick<Storage, 'opened' | 'readSnapshot'>,
): Promise<BootstrapRecord | null> {
  const { snapshot, entries } = storage.opened;
  if (snapshot === null) {
    const payload = entries.at(0)?.payload;
    return payload?.kind === 'configuration' ? decodeBootstrapRecord(payload.data) : null;
  }
  for await (const [first] of storage.readSnapshot()) {
    const record = first === undefined ? null : parseRecord(first);
    return record?.kind === 'state' ? record.value.bootstrap : null;
  }
  return null;
}
