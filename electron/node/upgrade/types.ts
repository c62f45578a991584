import type { HardState, SnapshotMeta } from '../../cluster/raft/types.ts';

/** A state machine's snapshot records, one JSON line each, as a snapshot or a backup holds them. */
export type Records = Iterable<string> | AsyncIterable<string>;

/** What a release's frozen reader finds in a data folder. */
export type StoredState = Readonly<{
  /** The state after the whole log, including entries that may never have been committed. */
  records: Records;
  /** The index and term of the log's last entry, with the latest configuration. */
  meta: SnapshotMeta;
  hardState: HardState;
  /** Whether the log had lost entries. A repaired log must not vote as a whole one. */
  damaged: boolean;
}>;
