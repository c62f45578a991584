/** Stores a converted state as a snapshot at the old log's last index. */
import { randomUUID } from 'node:crypto';
import { toProvisional } from '../../cluster/raft/provisional.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { writeDamageMarker } from '../../cluster/storage/repair.ts';
import { bootstrapEntry } from '../data-dir/bootstrap-log.ts';
import { writeState } from '../data-dir/write-state.ts';
import type { StoredState } from './types.ts';

/** @param directory an empty records folder */
export async function writeStorage(
  directory: string,
  stored: StoredState,
  bootstrap: BootstrapRecord,
): Promise<void> {
  if (stored.meta.index === 1) {
    // Initial members write this entry by themselves, so the first leader may have no snapshot to replace ours with.
    await writeState(directory, stored.hardState, null, [bootstrapEntry(bootstrap)]);
  } else if (stored.meta.index > 0) {
    const { meta, hardState } = toProvisional(stored, randomUUID());
    await writeState(directory, hardState, { meta, records: stored.records });
  } else {
    // A workstation that has no state yet may still have voted.
    await writeState(directory, { ...stored.hardState, commit: 0 }, null);
  }
  if (stored.damaged) await writeDamageMarker(directory, stored.warnings);
}
