/** The snapshot directory: the newest durable snapshot, one being written, one being received. */
import { type ErrorDetail, errorDetail } from '#shared/contract/system-errors.ts';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { isSameSnapshot } from '../raft/provisional.ts';
import type { SnapshotMeta } from '../raft/types.ts';
import { DamagedSnapshotError, SnapshotTooLargeError } from './errors.ts';
import { errorCode, isDiskFull } from '../../platform/fs-errors.ts';
import {
  discardFile,
  fsyncDirectory,
  listDirectory,
  openFile,
  renamePath,
  SECRET_MODE,
} from '../../platform/files.ts';
import { storagePaths } from './paths.ts';
import { isOvertaken } from './replay.ts';
import { type FreeBytes, releaseReserve } from './reserve.ts';
import {
  createSnapshotFile,
  readFileChunk,
  readSnapshotFile,
  type VerifiedSnapshot,
  verifySnapshotFile,
} from './snapshot-file.ts';
import type { Chunk, SnapshotWriter } from './types.ts';

/** The newest valid snapshot, and any damaged ones that are newer. */
export type SnapshotScan = Readonly<{
  newest: VerifiedSnapshot | null;
  damaged: readonly Readonly<{ path: string; reason: ErrorDetail }>[];
}>;

const NAME = /^(\d{1,16})-(\d{1,16})\.snap$/;
/**
 * A transfer does not survive a crash, so only the final sync is required. Syncing periodically keeps it
 * short, so that it does not delay log writes.
 */
const SYNC_BYTES = 1024 * 1024;

/**
 * Provisional snapshots share one name that sorts below all others. One may be replaced by a snapshot with a lower
 * index, and must not come back if a crash or a lock keeps it from being deleted.
 */
const fileNameOf = ({ index, term, provisional }: SnapshotMeta): string =>
  provisional === undefined ? `${index}-${term}.snap` : '0-0.snap';

/**
 * Finds the newest valid snapshot without modifying anything.
 * @throws NewerFormatError
 */
export async function scanSnapshots(directory: string): Promise<SnapshotScan> {
  const found = (await listDirectory(directory))
    .flatMap((name) => {
      const match = NAME.exec(name);
      return match === null ? [] : [{ name, index: Number(match[1]), term: Number(match[2]) }];
    })
    .sort((a, b) => b.index - a.index || b.term - a.term);
  const damaged: { path: string; reason: ErrorDetail }[] = [];
  for (const { name } of found) {
    const path = join(directory, name);
    try {
      const newest = await verifySnapshotFile(path);
      if (fileNameOf(newest.meta) === name) return { newest, damaged };
      damaged.push({
        path,
        reason: errorDetail('snapshotDamaged', { path, detail: errorDetail('nameMismatch') }),
      });
    } catch (error) {
      if (!(error instanceof DamagedSnapshotError)) throw error;
      damaged.push({ path, reason: error.detail ?? errorDetail('damaged', { path }) });
    }
  }
  return { newest: null, damaged };
}

/** Deletes older snapshots and temporary files left by a crash. A locked one stays until the next time. */
export async function cleanUpSnapshots(directory: string, newest: SnapshotMeta | null): Promise<void> {
  const keep = newest === null ? null : fileNameOf(newest);
  for (const name of await listDirectory(directory)) {
    if (name !== keep && (NAME.test(name) || name.endsWith('.tmp'))) await discardFile(join(directory, name));
  }
}

type StoredSnapshot = {
  readonly meta: SnapshotMeta;
  /** The file's CRC-32 from an earlier verification. Absent if this process wrote the snapshot. */
  readonly crc?: number;
  /** Whether the snapshot has been sent in full since the last verification. */
  wasSent?: boolean;
  /** The latest verification. Rejects if the file is corrupt. */
  verification?: Promise<unknown>;
};
type Incoming = { readonly meta: SnapshotMeta; readonly handle: FileHandle; size: number; synced: number };

export class Snapshots {
  readonly #dataDirectory: string;
  readonly #directory: string;
  readonly #free: FreeBytes;
  readonly #onInstalled: (meta: SnapshotMeta) => void;
  #newest: StoredSnapshot | null;
  #incoming: Incoming | null = null;
  #writing = 0;
  /** The free space when a snapshot last failed to fit. */
  #lastDiskFull: Readonly<{ bytes: number; error: SnapshotTooLargeError }> | null = null;
  readonly #writers = new Set<SnapshotWriter>();
  #publishQueue: Promise<void> = Promise.resolve();

  /**
   * @param data the data directory
   * @param onInstalled called after a received snapshot is installed
   */
  constructor(
    data: string,
    newest: VerifiedSnapshot | null,
    free: FreeBytes,
    onInstalled: (meta: SnapshotMeta) => void,
  ) {
    this.#dataDirectory = data;
    this.#directory = storagePaths(data).snapshots;
    this.#newest = newest;
    this.#free = free;
    this.#onInstalled = onInstalled;
  }

  get newest(): SnapshotMeta | null {
    return this.#newest?.meta ?? null;
  }

  async create(meta: SnapshotMeta): Promise<SnapshotWriter> {
    // A failed attempt briefly fills the disk, which could make a log write fail.
    if (this.#lastDiskFull !== null && (await this.#free(this.#dataDirectory)) <= this.#lastDiskFull.bytes)
      throw this.#lastDiskFull.error;
    this.#lastDiskFull = null;
    this.#writing += 1;
    const path = join(this.#directory, `writing-${this.#writing}.tmp`);
    const onCommit = async () => {
      this.#writers.delete(writer);
      await this.#publish(path, { meta }, 'written');
    };
    const onAbort = async () => {
      this.#writers.delete(writer);
      await discardFile(path);
    };
    const writer: SnapshotWriter = await createSnapshotFile(path, meta, onCommit, onAbort).catch(
      async (cause: unknown) => {
        throw isDiskFull(cause) ? await this.#recordDiskFull(cause) : cause;
      },
    );
    this.#writers.add(writer);
    const onError = async (cause: unknown) => {
      // A failure during installation leaves the state unknown, so it is not recoverable.
      if (!isDiskFull(cause) || !this.#writers.has(writer)) throw cause;
      await writer.abort();
      throw await this.#recordDiskFull(cause);
    };
    return {
      write: (records) => writer.write(records).catch(onError),
      commit: () => writer.commit().catch(onError),
      abort: () => writer.abort(),
    };
  }

  async *read(): AsyncGenerator<readonly string[]> {
    if (this.#newest !== null) yield* readSnapshotFile(this.#path(this.#newest.meta), this.#newest.crc);
  }

  async chunk(meta: SnapshotMeta, offset: number): Promise<Chunk | null> {
    const stored = this.#newest;
    if (stored === null || !isSameSnapshot(stored.meta, meta)) return null;
    const path = this.#path(meta);
    try {
      if (offset === 0) {
        // A restart after a complete transfer suggests corruption. Verify the file to avoid resending it
        // forever.
        if (stored.wasSent === true) stored.verification = verifySnapshotFile(path);
        stored.wasSent = false;
        await stored.verification;
      }
      const chunk = await readFileChunk(path, offset);
      if (chunk?.done === true) stored.wasSent = true;
      return chunk;
    } catch (cause) {
      // A newer snapshot has just replaced it.
      if (this.#newest !== stored) return null;
      if (errorCode(cause) !== 'ENOENT') throw cause;
      throw new DamagedSnapshotError(errorDetail('damaged', { path }), { cause });
    }
  }

  async store(
    meta: SnapshotMeta,
    offset: number,
    data: Uint8Array,
    done: boolean,
  ): Promise<'stored' | 'installed' | 'rejected'> {
    try {
      if (!(await this.#receive(meta, offset, data, done))) return 'rejected';
    } catch (cause) {
      if (!isDiskFull(cause)) throw cause;
      await this.#stopReceiving();
      await discardFile(this.#incomingPath());
      if (await releaseReserve(this.#dataDirectory)) return 'rejected';
      throw await this.#recordDiskFull(cause);
    }
    return done ? await this.#install(meta) : 'stored';
  }

  /** Aborts all snapshots being written or received. */
  async close(): Promise<void> {
    for (const writer of this.#writers) await writer.abort();
    await this.#stopReceiving();
  }

  async #recordDiskFull(cause: unknown): Promise<SnapshotTooLargeError> {
    const error = new SnapshotTooLargeError(errorDetail('diskFull', { directory: this.#dataDirectory }), {
      cause,
    });
    this.#lastDiskFull = { bytes: await this.#free(this.#dataDirectory), error };
    return error;
  }

  /** Returns false if the chunk does not continue the current transfer. */
  async #receive(meta: SnapshotMeta, offset: number, data: Uint8Array, done: boolean): Promise<boolean> {
    if (offset === 0) await this.#begin(meta);
    const incoming = this.#incoming;
    if (incoming === null || !isSame(incoming.meta, meta) || incoming.size !== offset) {
      await this.#stopReceiving();
      return false;
    }
    await incoming.handle.writeFile(data);
    incoming.size += data.length;
    if (done || incoming.size - incoming.synced >= SYNC_BYTES) {
      await incoming.handle.datasync();
      incoming.synced = incoming.size;
    }
    return true;
  }

  async #stopReceiving(): Promise<void> {
    const incoming = this.#incoming;
    this.#incoming = null;
    await incoming?.handle.close();
  }

  async #begin(meta: SnapshotMeta): Promise<void> {
    await this.#stopReceiving();
    this.#incoming = {
      meta,
      handle: await openFile(this.#incomingPath(), 'w', SECRET_MODE),
      size: 0,
      synced: 0,
    };
  }

  async #install(meta: SnapshotMeta): Promise<'installed' | 'rejected'> {
    await this.#stopReceiving();
    let verified: VerifiedSnapshot;
    try {
      verified = await verifySnapshotFile(this.#incomingPath());
    } catch (error) {
      if (error instanceof DamagedSnapshotError) return 'rejected';
      throw error;
    }
    if (!isSame(verified.meta, meta)) return 'rejected';
    await this.#publish(this.#incomingPath(), verified, 'received');
    this.#onInstalled(meta);
    return 'installed';
  }

  /**
   * Moves a finished file into place. Serialised, since a local and a received snapshot can finish together.
   */
  #publish(path: string, stored: StoredSnapshot, origin: 'written' | 'received'): Promise<void> {
    const published = this.#publishQueue.then(() => this.#replace(path, stored, origin));
    this.#publishQueue = published.catch(() => undefined);
    return published;
  }

  /** Discards the file if a newer snapshot has been installed meanwhile. */
  async #replace(path: string, stored: StoredSnapshot, origin: 'written' | 'received'): Promise<void> {
    const { meta } = stored;
    if (isOvertaken(meta, origin, this.newest)) {
      await discardFile(path);
      return;
    }
    await renamePath(path, this.#path(meta)).catch(async (cause: unknown) => {
      if (!isDiskFull(cause)) throw cause;
      await discardFile(path);
      throw await this.#recordDiskFull(cause);
    });
    await fsyncDirectory(this.#directory);
    this.#newest = stored;
    // Includes any that were locked the last time.
    for (const name of await listDirectory(this.#directory))
      if (NAME.test(name) && name !== fileNameOf(meta)) await discardFile(join(this.#directory, name));
  }

  #path(meta: SnapshotMeta): string {
    return join(this.#directory, fileNameOf(meta));
  }

  #incomingPath(): string {
    return join(this.#directory, 'incoming.tmp');
  }
}

const configurationText = ({ configuration: { voters, outgoing, learners } }: SnapshotMeta): string =>
  JSON.stringify([voters, outgoing, learners]);

const isSame = (a: SnapshotMeta, b: SnapshotMeta): boolean =>
  isSameSnapshot(a, b) && configurationText(a) === configurationText(b);
