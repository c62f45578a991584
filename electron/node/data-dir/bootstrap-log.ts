/** Restores or bootstraps a member's Raft log. */
import type { Configuration, Entry, RestoredState } from '../../cluster/raft/types.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import type { Storage } from '../../cluster/storage/types.ts';

/**
 * Returns the stored state. If storage is empty, an initial member writes the bootstrap entry, which is
 * identical on all of them; a joiner starts empty and receives the log from the leader.
 */
export async function restoreOrBootstrap(
  storage: Storage,
  bootstrap: BootstrapRecord,
  hasJoined: boolean,
): Promise<RestoredState> {
  const { hardState, snapshot, entries, damaged } = storage.opened;
  if (snapshot !== null || entries.length > 0 || hardState.term > 0 || damaged) {
    return { hardState, snapshot, entries, damaged };
  }
  if (hasJoined) return { hardState, snapshot: null, entries: [], damaged: false };
  const first = {
    hardState: { term: 1, vote: null, commit: 1 },
    firstIndex: 1,
    entries: [bootstrapEntry(bootstrap)],
  };
  await storage.append(first);
  return { hardState: first.hardState, snapshot: null, entries: first.entries, damaged: false };
}

export function bootstrapEntry(bootstrap: BootstrapRecord): Entry {
  const configuration = initialConfiguration(bootstrap);
  return {
    index: 1,
    term: 1,
    payload: { kind: 'configuration', configuration, data: JSON.stringify(bootstrap) },
  };
}

/** The initial members as voters. A joiner learns the current voters from the log. */
export function initialConfiguration(bootstrap: BootstrapRecord): Configuration {
  return { voters: bootstrap.members.map(({ id }) => id), outgoing: [], learners: [] };
}
