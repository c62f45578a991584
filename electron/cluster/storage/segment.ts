/**
 * A log segment is a NeDB datastore. Only give NeDB a file that has passed the integrity scan (`log-scan.ts`):
 * it has no checksums, and cannot tell a torn last line from corruption.
 */
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Readable } from 'node:stream';
import Datastore from 'nedb-promises';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { escapeLineEnds, type LogDocument } from './document.ts';
import { StorageError } from './errors.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import {
  discardFile,
  fsyncDirectory,
  openFile,
  PRIVATE_DIRECTORY_MODE,
  readBytes,
  SECRET_MODE,
  writeAtomically,
} from '../../platform/files.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

/** The segment being appended to. NeDB never syncs an insert, so this holds its own file handle for fdatasync. */
export class Segment {
  readonly #store: Datastore<LogDocument>;
  readonly #handle: FileHandle;

  private constructor(store: Datastore<LogDocument>, handle: FileHandle) {
    this.#store = store;
    this.#handle = handle;
  }

  /** Creates a segment or reopens an existing one, which NeDB rewrites atomically. */
  static async open(path: string): Promise<Segment> {
    const store = await loadForAppending(path);
    // Opened after loading, which replaces the inode. Windows needs write access to flush a file.
    const handle = await openFile(path, 'r+');
    try {
      await fsyncDirectory(dirname(path));
    } catch (cause) {
      await handle.close();
      throw cause;
    }
    return new Segment(store, handle);
  }

  /**
   * Replaces a segment, if it exists, with a new file that holds its first `documents` documents. A failed write may
   * leave a torn line, and a failed sync may drop data that a second sync then reports as durable, so the old file
   * is never written or synced again.
   */
  static async rewrite(path: string, documents: number): Promise<Segment> {
    const data = documents === 0 ? Buffer.alloc(0) : await readBytes(path);
    let end = 0;
    for (let line = 0; line < documents; line++) {
      end = data.indexOf('\n', end) + 1;
      if (end === 0) throw new StorageError(errorDetail('logWriteLost', { path }));
    }
    try {
      await writeAtomically(path, data.subarray(0, end));
    } catch (cause) {
      await discardFile(`${path}.tmp`);
      throw cause;
    }
    return new Segment(await loadUnchanged(path), await openFile(path, 'r+'));
  }

  /**
   * Resolves once the document is durable. After a failure the segment must not be used again: NeDB would
   * append the next document to the torn line.
   */
  async append(document: LogDocument): Promise<void> {
    await this.#store.insert(document);
    await this.#handle.datasync();
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }
}

/** Returns a segment's documents in write order, without modifying the file. */
export async function readSegment(path: string): Promise<readonly LogDocument[]> {
  return await (await loadUnchanged(path)).find({}).sort({ _id: 1 });
}

function loadUnchanged(path: string): Promise<Datastore<LogDocument>> {
  return retryWhileLocked(async () => {
    const store = createDatastore(path);
    // NeDB compacts every file it loads and has no option to skip that. A log has nothing to compact, and the
    // rewrite would keep a node from starting on a full disk.
    Object.assign(store.persistence, { persistCachedDatabaseAsync: () => Promise.resolve() });
    await store.load();
    return store;
  });
}

/** A NeDB option that the types of nedb-promises omit. */
const PERMISSIONS = { modes: { fileMode: SECRET_MODE, dirMode: PRIVATE_DIRECTORY_MODE } };

type StreamParser = { treatRawStreamAsync: (stream: Readable) => Promise<unknown> };

function createDatastore(path: string): Datastore<LogDocument> {
  const store: Datastore<LogDocument> = Datastore.create({
    filename: path,
    ...PERMISSIONS,
    // By default NeDB silently drops up to 10% of the lines if it cannot parse them.
    corruptAlertThreshold: 0,
    afterSerialization: escapeLineEnds,
    beforeDeserialization: (line) => line,
  });
  // NeDB does not listen for errors while it reads a file, so a locked one would end the process.
  const persistence = store.persistence as unknown as StreamParser;
  const parse = persistence.treatRawStreamAsync.bind(persistence);
  persistence.treatRawStreamAsync = (stream) =>
    new Promise((resolve, reject) => void parse(stream.on('error', reject)).then(resolve, reject));
  return store;
}

async function loadForAppending(path: string): Promise<Datastore<LogDocument>> {
  try {
    return await retryWhileLocked(async () => {
      // A datastore caches a failed load, so each attempt needs a new one.
      const store = createDatastore(path);
      await store.load();
      return store;
    });
  } catch (cause) {
    if (errorCode(cause) !== '') throw cause;
    // When a sync fails, NeDB throws an error without the system's error code.
    throw new StorageError(errorDetail('logWriteLost', { path }), { cause });
  }
}
