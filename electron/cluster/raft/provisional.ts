/**
 * Provisional snapshots. An update to a new data format converts a server's whole log into one snapshot. That may hold
 * entries that were never committed, and no two conversions are equal, so it counts only once an entry after it is
 * committed. Until then the server votes by the snapshot's index and term, as it would have by its log, and takes the
 * snapshot of any leader with another conversion, even at the same or a lower index.
 */
import type { HardState, Provisional, SnapshotMeta } from './types.ts';

type Converted = Readonly<{ meta: SnapshotMeta; hardState: HardState }>;

/**
 * What to store with a converted state. The damage marker must be kept too.
 * @param stored `meta` has the index and term of the log's last entry, which must exist, and the latest configuration
 * @param id random, and new for each conversion
 */
export function toProvisional(stored: Converted & Readonly<{ damaged: boolean }>, id: string): Converted {
  const { meta, hardState, damaged } = stored;
  const { index } = meta;
  // Damage may have revived overwritten entries below the commit index.
  const commit = damaged ? 0 : Math.min(hardState.provisional?.commit ?? hardState.commit, index);
  const provisional = { id, index, commit };
  return { meta: { ...meta, provisional }, hardState: { ...hardState, commit: index, provisional } };
}

/**
 * Whether a leader's snapshot replaces a provisional one, and the entries after it, although it reaches no further. A
 * snapshot that reaches further follows Raft's usual rules.
 */
export function displaces(snapshot: SnapshotMeta, own: Provisional | undefined): boolean {
  return own !== undefined && snapshot.index <= own.index && snapshot.provisional?.id !== own.id;
}

export function isSameSnapshot(a: SnapshotMeta, b: SnapshotMeta): boolean {
  return a.index === b.index && a.term === b.term && a.provisional?.id === b.provisional?.id;
}
