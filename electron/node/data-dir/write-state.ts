import type { Entry, HardState } from '../../cluster/raft/types.ts';
import type { FrozenState } from '../../cluster/replica/state-machine/state-machine.ts';
import { openStorage } from '../../cluster/storage/open.ts';

const RECORDS_PER_WRITE = 500;

/**
 * Durably fills an empty records folder with a term and vote, and with a snapshot unless `state` is null.
 * @param entries the log from index 1
 */
export async function writeState(
  directory: string,
  hardState: HardState,
  state: FrozenState | null,
  entries: readonly Entry[] = [],
): Promise<void> {
  const storage = await openStorage(directory);
  try {
    await storage.append({ hardState, firstIndex: 1, entries });
    if (state === null) return;
    const writer = await storage.createSnapshot(state.meta);
    const slice: string[] = [];
    for (const record of state.records)
      if (slice.push(record) === RECORDS_PER_WRITE) await writer.write(slice.splice(0));
    await writer.write(slice);
    await writer.commit();
  } finally {
    await storage.close();
  }
}
