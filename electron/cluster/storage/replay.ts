/** Rebuilds the log from its documents and reconciles it with a snapshot. */
import { displaces, isSameSnapshot } from '../raft/provisional.ts';
import type { Entry, Index, Provisional, SnapshotMeta } from '../raft/types.ts';
import type { Write, StoredEntry } from './document.ts';

/** The entries after `base`; a log whose oldest segments were dropped starts at a base above 0. */
export type ReplayedLog = {
  base: Index | null;
  readonly entries: StoredEntry[];
  /** The provisional snapshot that the entries continue. */
  provisional?: Provisional | undefined;
};

/**
 * Applies a write, which replaces all entries from its first index. Returns false if it would leave a gap.
 */
export function replay(log: ReplayedLog, write: Write): boolean {
  const prevIndex = write.firstIndex - 1;
  if (log.base === null || write.reset || prevIndex < log.base) {
    log.base = prevIndex;
    log.entries.length = 0;
  }
  if (prevIndex > log.base + log.entries.length) return false;
  log.entries.length = prevIndex - log.base;
  for (const entry of write.entries) log.entries.push(entry);
  log.provisional = write.hardState.provisional;
  return true;
}

/**
 * Whether a write resets the log (Raft §7): it directly follows the snapshot, and the existing log either
 * ends earlier or was `superseded` by a received snapshot.
 */
export function resetsLog(
  firstIndex: Index,
  log: Readonly<{ lastIndex: Index; superseded: boolean }>,
  snapshot: SnapshotMeta | null,
): boolean {
  const followsSnapshot = firstIndex === (snapshot?.index ?? 0) + 1;
  return followsSnapshot && (log.superseded || firstIndex > log.lastIndex + 1);
}

/**
 * Returns the entries after the snapshot (Raft §7).
 * `missing`: there is a gap between the snapshot and the log.
 * `superseded`: the log conflicts with the snapshot or ends before it, and is discarded.
 */
export function afterSnapshot(
  log: ReplayedLog,
  snapshot: SnapshotMeta | null,
): Readonly<{ entries: readonly Entry[]; missing: boolean; superseded: boolean }> {
  if (snapshot !== null && displaces(snapshot, log.provisional))
    return { entries: [], missing: false, superseded: true };
  const index = snapshot?.index ?? 0;
  const base = log.base ?? index;
  if (base > index) return { entries: [], missing: true, superseded: false };
  const covered = index - base;
  const last = log.entries[covered - 1];
  const superseded = covered > 0 && (last === 'covered' || last?.term !== snapshot?.term);
  const entries = log.entries.slice(covered).filter((entry) => entry !== 'covered');
  return { entries: superseded ? [] : entries, missing: false, superseded };
}

/**
 * Whether to discard a finished snapshot because a newer one has been installed meanwhile. Any received snapshot
 * replaces a provisional one, and a rewritten provisional one replaces only itself.
 */
export function isOvertaken(
  finished: SnapshotMeta,
  origin: 'written' | 'received',
  newest: SnapshotMeta | null,
): boolean {
  if (newest === null) return false;
  if (origin === 'written' && finished.provisional !== undefined) return !isSameSnapshot(finished, newest);
  return newest.provisional === undefined && newest.index > finished.index;
}
