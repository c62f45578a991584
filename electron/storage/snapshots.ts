/** The snapshot directory: the newest durable snapshot, one being written, one being received. */
import { type Trouble, trouble } from '../../shared/contract/troubles.ts';
import { open, rename } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import type { SnapshotMeta } from '../raft/types.ts';
import { DamagedSnapshotError, errorCode, isFull, SnapshotTooLargeError } from './errors.ts';
import { fsyncDirectory, layout, listDirectory, removeFile } from './files.ts';
import { type FreeBytes, releaseReserve } from './reserve.ts';
import {
  createSnapshotFile,
  readFileChunk,
  readSnapshotFile,
  type Verified,
  verifySnapshotFile,
} from './snapshot-file.ts';
import type { Chunk, SnapshotWriter } from './types.ts';

/** The newest valid snapshot, and any damaged ones that are newer. */
export type SnapshotScan = Readonly<{
  newest: Verified | null;
  damaged: readonly Readonly<{ path: string; why: Trouble }>[];
}>;

const NAME = /^(\d{1,16})-(\d{1,16})\.snap$/;
/**
 * A transfer does not survive a crash, so only the final sync is required. Syncing periodically keeps it
 * short, so that it does not delay log writes.
 */
const SYNC_BYTES = 1024 * 1024;

const nameOf = (meta: SnapshotMeta): string => `${meta.index}-${meta.term}.snap`;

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
  const damaged: { path: string; why: Trouble }[] = [];
  for (const { name } of found) {
    const path = join(directory, name);
    try {
      const newest = await verifySnapshotFile(path);
      if (nameOf(newest.meta) === name) return { newest, damaged };
      damaged.push({ path, why: trouble('snapshotDamaged', { path, what: trouble('otherName') }) });
    } catch (error) {
      if (!(error instanceof DamagedSnapshotError)) throw error;
      damaged.push({ path, why: error.trouble ?? trouble('damaged', { path }) });
    }
  }
  return { newest: null, damaged };
}

/** Deletes older snapshots and temporary files left by a crash. */
export async function tidySnapshots(directory: string, newest: SnapshotMeta | null): Promise<void> {
  const keep = newest === null ? null : nameOf(newest);
  for (const name of await listDirectory(directory)) {
    if (name !== keep && (NAME.test(name) || name.endsWith('.tmp'))) await removeFile(join(directory, name));
  }
}

type Kept = {
  readonly meta: SnapshotMeta;
  /** Absent if this process wrote the snapshot. */
  readonly crc?: number;
  /** Whether it has been sent in full since the last verification. */
  wasSent?: boolean;
  /** The latest verification. Rejects if the file is corrupt. */
  looked?: Promise<unknown>;
};
type Incoming = { readonly meta: SnapshotMeta; readonly handle: FileHandle; size: number; synced: number };

export class Snapshots {
  readonly #data: string;
  readonly #directory: string;
  readonly #free: FreeBytes;
  readonly #installed: (meta: SnapshotMeta) => void;
  #newest: Kept | null;
  #incoming: Incoming | null = null;
  #writing = 0;
  /** The free space when a snapshot last failed to fit. */
  #tooLittle: Readonly<{ bytes: number; error: SnapshotTooLargeError }> | null = null;
  readonly #writers = new Set<SnapshotWriter>();
  #settling: Promise<void> = Promise.resolve();

  /**
   * @param data the data directory
   * @param onInstalled called after a received snapshot is installed
   */
  constructor(
    data: string,
    newest: Verified | null,
    free: FreeBytes,
    installed: (meta: SnapshotMeta) => void,
  ) {
    this.#data = data;
    this.#directory = layout(data).snapshots;
    this.#newest = newest;
    this.#free = free;
    this.#installed = installed;
  }

  get newest(): SnapshotMeta | null {
    return this.#newest?.meta ?? null;
  }

  async create(meta: SnapshotMeta): Promise<SnapshotWriter> {
    // A failed attempt briefly fills the disk, which could make a log write fail.
    if (this.#tooLittle !== null && (await this.#free(this.#data)) <= this.#tooLittle.bytes)
      throw this.#tooLittle.error;
    this.#tooLittle = null;
    this.#writing += 1;
    const path = join(this.#directory, `writing-${this.#writing}.tmp`);
    const settle = async () => {
      this.#writers.delete(writer);
      await this.#settle(path, { meta });
    };
    const discard = async () => {
      this.#writers.delete(writer);
      await removeFile(path);
    };
    const writer: SnapshotWriter = await createSnapshotFile(path, meta, settle, discard).catch(
      async (cause: unknown) => {
        throw isFull(cause) ? await this.#foundNoRoom(cause) : cause;
      },
    );
    this.#writers.add(writer);
    const failed = async (cause: unknown) => {
      // A failure during installation leaves the state unknown, so it is not recoverable.
      if (!isFull(cause) || !this.#writers.has(writer)) throw cause;
      await writer.abort();
      throw await this.#foundNoRoom(cause);
    };
    return {
      write: (records) => writer.write(records).catch(failed),
      commit: () => writer.commit().catch(failed),
      abort: () => writer.abort(),
    };
  }

  async *read(): AsyncGenerator<readonly string[]> {
    if (this.#newest !== null) yield* readSnapshotFile(this.#path(this.#newest.meta), this.#newest.crc);
  }

  async chunk(meta: SnapshotMeta, offset: number): Promise<Chunk | null> {
    const kept = this.#newest;
    if (kept?.meta.index !== meta.index || kept.meta.term !== meta.term) return null;
    const path = this.#path(meta);
    try {
      if (offset === 0) {
        // A restart after a complete transfer suggests corruption. Verify the file to avoid resending it
        // forever.
        if (kept.wasSent === true) kept.looked = verifySnapshotFile(path);
        kept.wasSent = false;
        await kept.looked;
      }
      const chunk = await readFileChunk(path, offset);
      if (chunk?.done === true) kept.wasSent = true;
      return chunk;
    } catch (cause) {
      // A newer snapshot has just replaced it.
      if (this.#newest !== kept) return null;
      if (errorCode(cause) !== 'ENOENT') throw cause;
      throw new DamagedSnapshotError(trouble('damaged', { path }), { cause });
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
      if (!isFull(cause)) throw cause;
      await this.#stopReceiving();
      await removeFile(this.#incomingPath());
      if (await releaseReserve(this.#data)) return 'rejected';
      throw cause;
    }
    return done ? await this.#install(meta) : 'stored';
  }

  /** Aborts all snapshots being written or received. */
  async close(): Promise<void> {
    for (const writer of this.#writers) await writer.abort();
    await this.#stopReceiving();
  }

  async #foundNoRoom(cause: unknown): Promise<SnapshotTooLargeError> {
    const error = new SnapshotTooLargeError(trouble('full', { directory: this.#data }), { cause });
    this.#tooLittle = { bytes: await this.#free(this.#data), error };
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
    this.#incoming = { meta, handle: await open(this.#incomingPath(), 'w'), size: 0, synced: 0 };
  }

  async #install(meta: SnapshotMeta): Promise<'installed' | 'rejected'> {
    await this.#stopReceiving();
    let verified: Verified;
    try {
      verified = await verifySnapshotFile(this.#incomingPath());
    } catch (error) {
      if (error instanceof DamagedSnapshotError) return 'rejected';
      throw error;
    }
    if (!isSame(verified.meta, meta)) return 'rejected';
    await this.#settle(this.#incomingPath(), verified);
    this.#installed(meta);
    return 'installed';
  }

  /**
   * Moves a finished file into place. Serialised, since a local and a received snapshot can finish together.
   */
  #settle(path: string, kept: Kept): Promise<void> {
    const settled = this.#settling.then(() => this.#replace(path, kept));
    this.#settling = settled.catch(() => undefined);
    return settled;
  }

  /** Discards the file if a newer snapshot has been installed meanwhile. */
  async #replace(path: string, kept: Kept): Promise<void> {
    const { meta } = kept;
    const before = this.newest;
    if (before !== null && before.index > meta.index) {
      await removeFile(path);
      return;
    }
    await rename(path, this.#path(meta));
    await fsyncDirectory(this.#directory);
    this.#newest = kept;
    if (before !== null && nameOf(before) !== nameOf(meta)) await removeFile(this.#path(before));
  }

  #path(meta: SnapshotMeta): string {
    return join(this.#directory, nameOf(meta));
  }

  #incomingPath(): string {
    return join(this.#directory, 'incoming.tmp');
  }
}

const configurationText = ({ configuration: { voters, outgoing, learners } }: SnapshotMeta): string =>
  JSON.stringify([voters, outgoing, learners]);

const isSame = (a: SnapshotMeta, b: SnapshotMeta): boolean =>
  a.index === b.index && a.term === b.term && configurationText(a) === configurationText(b);
