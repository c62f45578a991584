/** Implements `Storage` for an open data directory, and rejects further use after a failed write. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { isDiskFull } from '../../platform/fs-errors.ts';
import type { Index, SnapshotMeta } from '../raft/types.ts';
import { removeDamageMarker } from './repair.ts';
import {
  LogFullError,
  NewerFormatError,
  SnapshotTooLargeError,
  StorageError,
  toStorageError,
} from './errors.ts';
import type { Log } from './log.ts';
import type { Snapshots } from './snapshots.ts';
import type { Append, Chunk, Opened, SnapshotWriter, Storage } from './types.ts';

/** The errors that leave the state intact, or are undone by the next write. */
const RECOVERABLE = [NewerFormatError, SnapshotTooLargeError, LogFullError];

export class Store implements Storage {
  readonly opened: Opened;
  readonly #directory: string;
  readonly #log: Log;
  readonly #snapshots: Snapshots;
  readonly #pending = new Set<Promise<unknown>>();
  #failure: StorageError | null = null;
  #closed = false;

  constructor(directory: string, opened: Opened, log: Log, snapshots: Snapshots) {
    this.#directory = directory;
    this.opened = opened;
    this.#log = log;
    this.#snapshots = snapshots;
  }

  append(append: Append): Promise<void> {
    return this.#write(() =>
      this.#log.append(append, this.#snapshots.newest).catch((cause: unknown) => {
        throw isDiskFull(cause)
          ? new LogFullError(errorDetail('diskFull', { directory: this.#directory }), { cause })
          : cause;
      }),
    );
  }

  async createSnapshot(meta: SnapshotMeta): Promise<SnapshotWriter> {
    const writer = await this.#write(() => this.#snapshots.create(meta));
    return {
      write: (records) => this.#write(() => writer.write(records)),
      commit: () => this.#write(() => writer.commit()),
      // Abort must not fail; the next open removes any leftovers.
      abort: () => writer.abort().catch(() => undefined),
    };
  }

  async *readSnapshot(): AsyncGenerator<readonly string[]> {
    this.#assertUsable();
    try {
      yield* this.#snapshots.read();
    } catch (error) {
      throw toStorageError(this.#directory, error);
    }
  }

  async readSnapshotChunk(meta: SnapshotMeta, offset: number): Promise<Chunk | null> {
    this.#assertUsable();
    try {
      return await this.#snapshots.chunk(meta, offset);
    } catch (error) {
      throw toStorageError(this.#directory, error);
    }
  }

  storeSnapshotChunk(
    meta: SnapshotMeta,
    offset: number,
    data: Uint8Array,
    done: boolean,
  ): Promise<'stored' | 'installed' | 'rejected'> {
    return this.#write(() => this.#snapshots.store(meta, offset, data, done));
  }

  dropThrough(index: Index): Promise<void> {
    return this.#write(() => this.#log.dropThrough(Math.min(index, this.#snapshots.newest?.index ?? 0)));
  }

  clearDamageMarker(): Promise<void> {
    return this.#write(() => removeDamageMarker(this.#directory));
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await Promise.allSettled(this.#pending);
    try {
      await this.#snapshots.close();
      await this.#log.close();
    } catch (error) {
      throw toStorageError(this.#directory, error);
    }
  }

  /**
   * A failed write leaves the disk in an unknown state: it may be partial, and a failed fsync may drop data.
   * All further writes are rejected until the store is reopened.
   */
  async #write<T>(work: () => Promise<T>): Promise<T> {
    this.#assertUsable();
    const promise = work();
    this.#pending.add(promise);
    try {
      return await promise;
    } catch (cause) {
      const error = toStorageError(this.#directory, cause);
      if (!RECOVERABLE.some((type) => error instanceof type)) this.#failure ??= error;
      throw error;
    } finally {
      this.#pending.delete(promise);
    }
  }

  #assertUsable(): void {
    if (this.#closed) throw new StorageError(errorDetail('folderClosed', { directory: this.#directory }));
    if (this.#failure === null) return;
    throw new StorageError(errorDetail('earlierWriteFailed', { directory: this.#directory }), {
      cause: this.#failure,
    });
  }
}
