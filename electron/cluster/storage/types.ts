import type { ErrorReport } from '#shared/contract/system-errors.ts';
import type { Entry, HardState, Index, SnapshotMeta } from '../raft/types.ts';

/** The contents of one group commit. */
export type Append = Readonly<{ hardState: HardState; firstIndex: Index; entries: readonly Entry[] }>;

/** Part of a snapshot file. `done` marks the last chunk. */
export type Chunk = Readonly<{ data: Uint8Array; done: boolean }>;

export type Opened = Readonly<{
  hardState: HardState;
  snapshot: SnapshotMeta | null;
  /** Contiguous; follow the snapshot's index (or start at 1). */
  entries: readonly Entry[];
  /** Whether corruption was found, now or earlier, and has not been healed. */
  damaged: boolean;
  /** Describes the damage and where the copies are, for logs and the UI. */
  warnings: readonly ErrorReport[];
}>;

/**
 * A node's durable state. Writes resolve after fsync, except for partial snapshots. All rejections are
 * `StorageError`s. After a failed write, the store must be reopened before it accepts more, unless the
 * method says otherwise.
 */
export interface Storage {
  /** The state found on opening. */
  readonly opened: Opened;
  /**
   * Calls must not overlap. Each usually writes one document with one fdatasync. After `LogFullError`, the store
   * stays usable, and the next append must replace everything from this one's first index on.
   */
  append(append: Append): Promise<void>;
  /**
   * Starts a snapshot, which becomes the latest when `commit` resolves. If it does not fit, this call or the
   * writer rejects with `SnapshotTooLargeError` and the store stays usable.
   */
  createSnapshot(meta: SnapshotMeta): Promise<SnapshotWriter>;
  /** Yields the latest snapshot's records in order, in slices. */
  readSnapshot(): AsyncIterable<readonly string[]>;
  /**
   * Reads raw bytes of the latest snapshot for transfer, or returns null if `meta` is not the latest. Rejects
   * with `DamagedSnapshotError` if the file is missing, or is found corrupt on a repeated transfer.
   */
  readSnapshotChunk(meta: SnapshotMeta, offset: number): Promise<Chunk | null>;
  /**
   * Stores a received chunk; offset 0 restarts. With `done`, verifies, syncs and installs the snapshot.
   * `rejected` means that the transfer must restart, because the data was invalid or the reserve had to be
   * released. If it still does not fit, this rejects with `SnapshotTooLargeError` and the store stays usable.
   */
  storeSnapshotChunk(
    meta: SnapshotMeta,
    offset: number,
    data: Uint8Array,
    done: boolean,
  ): Promise<'stored' | 'installed' | 'rejected'>;
  /** Drops sealed log segments, oldest first, that the newest snapshot covers up to this index. */
  dropThrough(index: Index): Promise<void>;
  /** Removes the damage marker. */
  clearDamageMarker(): Promise<void>;
  close(): Promise<void>;
}

export interface SnapshotWriter {
  /**
   * Records must not contain newlines, and calls must not overlap. Writes are buffered, so an error may
   * surface only in a later call or in `commit`.
   */
  write(records: readonly string[]): Promise<void>;
  /** Adds the checksum, syncs, renames the file into place and removes older snapshots. */
  commit(): Promise<void>;
  /** Discards the partial file. */
  abort(): Promise<void>;
}
