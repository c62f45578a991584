import type { ErrorReport } from '#shared/contract/system-errors.ts';
import type { HardState, SnapshotMeta } from '../../cluster/raft/types.ts';

/** A state machine's snapshot records, one JSON line each, as a snapshot or a backup holds them. */
export type Records = Iterable<string> | AsyncIterable<string>;

/** What a release's frozen reader finds in a data folder. */
export type StoredState = Readonly<{
  /** The state after the whole log, including entries that may never have been committed. */
  records: readonly string[];
  /** The index and term of the log's last entry, with the latest configuration. The index is 0 if the log is empty. */
  meta: SnapshotMeta;
  hardState: HardState;
  /** Whether the log had lost entries. A repaired log must not vote as a whole one. */
  damaged: boolean;
  /** Describes the damage. */
  warnings: readonly ErrorReport[];
}>;

/** What each release leaves to later ones. Released bundles implement it, so it can only gain optional parts. */
export type Reader = Readonly<{
  format: number;
  /** Repairs and replays the log of a data folder, which must therefore be a copy. */
  readFolder: (directory: string) => Promise<StoredState>;
  /** Checks a backup's records against their digest. */
  readBackup: (
    records: Records,
    options: Readonly<{ withoutSecrets: boolean }>,
  ) => Promise<readonly string[]>;
}>;
