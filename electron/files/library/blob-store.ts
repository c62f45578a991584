/**
 * A directory of blobs. A blob gets its name only once it is complete, verified and synced. Until then, a download is
 * `NAME.part` and an upload is `RANDOM.upload`.
 */
import { createHash, type Hash, randomUUID } from 'node:crypto';
import { type FileHandle, open, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { LibraryError } from '../../api/library-interface.ts';
import { errorCode, isLocked } from '../../platform/fs-errors.ts';
import {
  discardFile,
  fileSize,
  fsyncDirectory,
  listDirectory,
  makeDirectory,
  openFile,
  renamePath,
  SECRET_MODE,
} from '../../platform/files.ts';
import { BlobName, type BlobRef, fileIdOf, hashOf } from './blobs.ts';
import { KeyedLock } from './keyed-lock.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

const MIB = 1024 * 1024;
/** Bytes per read or write. Hashing this much takes about a millisecond. */
const BLOCK_BYTES = MIB;
/**
 * The bytes written between syncs. A sync of the log can wait for all unsynced data on the disk, so little may pile up.
 */
const SYNC_BYTES = 8 * MIB;
/** Space that is left for the log, because a workstation that cannot write its log stops. At most a quarter of the disk. */
const FLOOR_BYTES = 512 * MIB;
/** How long a reader waits for a locked blob. One blob must not hold up the transfers and backups of all others. */
const LOCKED_MS = 30_000;

export type DiskSpace = Readonly<{ freeBytes: number; floorBytes: number }>;
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Bytes in a temporary file. `keep` durably turns them into a blob. */
export type Upload = Readonly<{
  path: string;
  hash: string;
  sizeBytes: number;
  keep: (name: string) => Promise<void>;
}>;

async function measureDisk(directory: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(directory);
  return { freeBytes: bavail * bsize, floorBytes: Math.min(FLOOR_BYTES, (blocks * bsize) / 4) };
}

/** Methods reject with the system's error, or with LibraryError `diskFull`. Callers serialise changes to a blob. */
export class BlobStore {
  readonly #directory: string;
  readonly #measure: typeof measureDisk;
  readonly #uploads = new Set<string>();
  /** Concurrent syncs would occupy the threads that the log needs. */
  readonly #syncs = new KeyedLock();

  /** @param directory is created when it is first needed */
  constructor(directory: string, measure = measureDisk) {
    this.#directory = directory;
    this.#measure = measure;
  }

  /** The names of all blobs, partial downloads and usage profiles. */
  async list(): Promise<readonly string[]> {
    return (await listDirectory(this.#directory)).filter(
      (name) => BlobName.safeParse(name.replace(/\.(part|\d+\.usage)$/, '')).success,
    );
  }

  async has(name: string): Promise<boolean> {
    return (await fileSize(this.path(name))) !== null;
  }

  open(name: string): Promise<FileHandle> {
    return openBlob(this.path(name));
  }

  /** Reads up to `length` bytes, without verifying them. */
  async read(name: string, offset: number, length: number): Promise<Uint8Array> {
    const handle = await this.open(name);
    const { buffer, bytesRead } = await handle
      .read(Buffer.allocUnsafe(length), 0, length, offset)
      .finally(() => handle.close());
    return buffer.subarray(0, bytesRead);
  }

  /** Reads a whole blob and compares it with its hash. */
  async verify(name: string, signal: AbortSignal): Promise<'intact' | 'damaged' | 'missing'> {
    try {
      const hash = await hashFile(await openBlob(this.path(name), signal), signal);
      return hash.digest('hex') === hashOf(name) ? 'intact' : 'damaged';
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return 'missing';
      if (errorCode(error) === 'EIO') return 'damaged';
      throw error;
    }
  }

  /** Writes `source` to a temporary file, which is deleted after `use` unless it was kept. */
  async withUpload<T>(source: Chunks, use: (upload: Upload) => Promise<T>): Promise<T> {
    const temporary = `${randomUUID()}.upload`;
    const path = this.path(temporary);
    this.#uploads.add(temporary);
    try {
      const hash = createHash('sha256');
      const sizeBytes = await this.#append(path, source, hash);
      return await use({
        path,
        sizeBytes,
        hash: hash.digest('hex'),
        keep: async (name) =>
          (await this.#needsCopy(name)) ? this.#publish(path, name) : this.#syncDirectory(),
      });
    } finally {
      this.#uploads.delete(temporary);
      await discardFile(path);
    }
  }

  /** How much of a blob an interrupted download has left. */
  async partialBytes(name: string): Promise<number> {
    return (await fileSize(this.#partialPath(name))) ?? 0;
  }

  /**
   * Starts or resumes a download. If the source throws, the bytes so far are kept for the next attempt.
   * @returns false if the bytes did not match the hash and were discarded
   */
  async download(
    { name, sizeBytes }: BlobRef,
    readFrom: (offset: number) => Chunks,
    signal: AbortSignal,
  ): Promise<boolean> {
    const path = this.#partialPath(name);
    const offset = await this.partialBytes(name);
    const hash = offset === 0 ? createHash('sha256') : await hashFile(await openBlob(path, signal), signal);
    try {
      await this.requireSpace(sizeBytes - offset);
      await this.#append(path, readFrom(offset), hash);
    } catch (error) {
      const isDiskError = error instanceof LibraryError || errorCode(error) !== '';
      if (isDiskError || (await this.partialBytes(name)) === 0) await discardFile(path);
      throw error;
    }
    const isIntact = hash.digest('hex') === hashOf(name);
    await (isIntact ? this.#publish(path, name) : discardFile(path));
    return isIntact;
  }

  /** A locked blob stays until it is next found to be unneeded. */
  async remove(name: string): Promise<void> {
    await discardFile(this.path(name));
  }

  /** Removes a file's contents, thumbnails, partial downloads and usage profiles. */
  async removeAllOf(id: string): Promise<void> {
    for (const name of await this.list()) if (fileIdOf(name) === id) await this.remove(name);
  }

  /** Removes the uploads that a crash or a lock has left behind. */
  async removeAbandonedUploads(): Promise<void> {
    for (const name of await listDirectory(this.#directory))
      if (name.endsWith('.upload') && !this.#uploads.has(name)) await this.remove(name);
  }

  async space(): Promise<DiskSpace> {
    await makeDirectory(this.#directory);
    return this.#measure(this.#directory);
  }

  /** Rejects unless `bytes` fit above the floor. */
  async requireSpace(bytes: number): Promise<void> {
    assertFits(bytes, await this.space());
  }

  /** Durably appends `source` to a file and feeds it to `hash`. Returns the number of bytes. */
  async #append(path: string, source: Chunks, hash: Hash): Promise<number> {
    await makeDirectory(this.#directory);
    const handle = await openFile(path, 'a', SECRET_MODE);
    const sync = () => this.#syncs.run('sync', () => handle.datasync());
    try {
      let written = 0;
      let syncing = Promise.resolve();
      for await (const block of inBlocks(source)) {
        assertFits(block.length, await this.#measure(this.#directory));
        const writing = handle.writeFile(block);
        hash.update(block);
        await writing;
        written += block.length;
        if (written % SYNC_BYTES !== 0) continue;
        // Writing continues during one sync. Its error, if any, is thrown by the next `await syncing`.
        await syncing;
        syncing = sync();
        syncing.catch(() => undefined);
      }
      await syncing;
      await sync();
      return written;
    } finally {
      await handle.close();
    }
  }

  /** An intact blob is never replaced, which Windows would refuse while it is being sent to a printer. */
  async #needsCopy(name: string): Promise<boolean> {
    try {
      return (await hashFile(await open(this.path(name)))).digest('hex') !== hashOf(name);
    } catch (error) {
      // A locked one was intact when it got its name, and is verified before each use.
      return !isLocked(error);
    }
  }

  async #publish(path: string, name: string): Promise<void> {
    await renamePath(path, this.path(name));
    await discardFile(this.#partialPath(name));
    await this.#syncDirectory();
  }

  #syncDirectory(): Promise<void> {
    return this.#syncs.run('sync', () => fsyncDirectory(this.#directory));
  }

  path(name: string): string {
    return join(this.#directory, name);
  }

  #partialPath(name: string): string {
    return this.path(`${name}.part`);
  }
}

function assertFits(bytes: number, { freeBytes, floorBytes }: DiskSpace): void {
  if (freeBytes - bytes < floorBytes) throw new LibraryError('diskFull');
}

let spareBlock: Buffer | undefined;

/**
 * Lends a block, to be put back in `spareBlock`. A new one for each of many small files would cause a full garbage
 * collection every few dozen files.
 */
function borrowBlock(): Buffer {
  const block = spareBlock ?? Buffer.allocUnsafe(BLOCK_BYTES);
  spareBlock = undefined;
  return block;
}

/** Regroups chunks into blocks of `BLOCK_BYTES`. Each block is valid only until the next is requested. */
async function* inBlocks(source: Chunks): AsyncGenerator<Uint8Array> {
  const block = borrowBlock();
  let filled = 0;
  for await (let rest of source) {
    while (rest.length > 0) {
      const part = rest.subarray(0, BLOCK_BYTES - filled);
      block.set(part, filled);
      rest = rest.subarray(part.length);
      filled = (filled + part.length) % BLOCK_BYTES;
      if (filled === 0) yield block;
    }
  }
  if (filled > 0) yield block.subarray(0, filled);
  spareBlock = block;
}

const openBlob = (path: string, signal?: AbortSignal): Promise<FileHandle> =>
  retryWhileLocked(() => open(path), { limitMs: LOCKED_MS, signal });

/** Closes the file. */
async function hashFile(handle: FileHandle, signal?: AbortSignal): Promise<Hash> {
  const hash = createHash('sha256');
  const block = borrowBlock();
  try {
    for (;;) {
      signal?.throwIfAborted();
      const { bytesRead } = await handle.read(block, 0, BLOCK_BYTES);
      if (bytesRead === 0) return hash;
      hash.update(block.subarray(0, bytesRead));
    }
  } finally {
    spareBlock = block;
    await handle.close();
  }
}
