/** Replays a stopped workstation's log from disk so that digests can be compared at a given index. */
import { recordsDir } from '../../node/data-dir/access.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { openStorage } from '../../cluster/storage/open.ts';

export type StoredState = Readonly<{ last: number; digestAt: (index: number) => string }>;

/** @param data data directory of a stopped workstation */
export async function readStoredState(data: string): Promise<StoredState> {
  const storage = await openStorage(recordsDir(data));
  try {
    const { snapshot, entries } = storage.opened;
    const loaded = snapshot === null ? null : await loadSnapshot(storage, () => true);
    const machine = loaded ?? new StateMachine();
    const last = entries.at(-1)?.index ?? snapshot?.index ?? 0;
    const digestAt = (index: number) => {
      for (const entry of entries)
        if (entry.index > machine.index && entry.index <= index) machine.apply(entry);
      if (machine.index !== index)
        throw new Error(`${data} holds a snapshot of ${machine.index}, not of ${index}`);
      return machine.digest;
    };
    return { last, digestAt };
  } finally {
    await storage.close();
  }
}
