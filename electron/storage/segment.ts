/**
 * The segment that is being appended to: a datafile of NeDB's, and the handle that lines are added to and synced by.
 *
 * NeDB creates the file, and reads and lays out anew what it is to go on with. It is not asked to append: its `insert`
 * opens, writes and closes the file for every document, keeps a copy of each in memory, and never syncs, and it takes no
 * other way of writing. Its datafile is documented, though (README, *Persistence*): one document a line, the newest at
 * the end. `segment.test.ts` holds that NeDB would write the same bytes and reads these.
 */
import { trouble } from '../../shared/contract/troubles.ts';
import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import Datastore from 'nedb-promises';
import { escapeLineEnds } from './document.ts';
import { errorCode, StorageError } from './errors.ts';
import { retryWhileHeld } from './held.ts';
import { fsyncDirectory } from './files.ts';

/**
 * Whether each write is to be on disk when it ends (`O_DSYNC`), instead of being followed by an fdatasync. That is the same to
 * the disk, and one request to the system less, which another thread has to be woken for. Only Linux has it: on macOS such a
 * write leaves the disk's own cache alone.
 */
export const WRITES_SYNC = process.platform === 'linux';
const { O_APPEND, O_CREAT, O_WRONLY, O_DSYNC } = constants;
const TO_APPEND = WRITES_SYNC ? O_APPEND | O_CREAT | O_WRONLY | O_DSYNC : 'a';

export class Segment {
  readonly #handle: FileHandle;

  private constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  /**
   * Creates a segment file, or goes on with one that has been scanned: NeDB rewrites what it loads.
   * The handle is opened afterwards, since loading replaces the file.
   */
  static async open(path: string): Promise<Segment> {
    await load(path);
    const handle = await open(path, TO_APPEND);
    try {
      await fsyncDirectory(dirname(path));
    } catch (cause) {
      await handle.close();
      throw cause;
    }
    return new Segment(handle);
  }

  /**
   * Adds lines, each with its end. Resolves when all of them are on disk. There is one but for who catches up: hundreds of
   * kilobytes each, which may well be synced one by one.
   */
  async append(lines: Iterable<Uint8Array>): Promise<void> {
    for (const line of lines) await this.#handle.writeFile(line);
    if (!WRITES_SYNC) await this.#handle.datasync();
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }
}

/** Where a sync fails NeDB stumbles over its own report of that, and the system's answer is lost. */
function toLoadError(path: string, cause: unknown): unknown {
  if (errorCode(cause) !== '') return cause;
  return new StorageError(trouble('logNotKept', { path }), { cause });
}

/** Loading renames over the file. */
async function load(path: string): Promise<void> {
  const loadAnew = () =>
    Datastore.create({
      filename: path,
      // Not one bad line is tolerated: the scan before this found none.
      corruptAlertThreshold: 0,
      afterSerialization: escapeLineEnds,
      beforeDeserialization: (line) => line,
    }).load();
  try {
    await retryWhileHeld(loadAnew);
  } catch (error) {
    throw toLoadError(path, error);
  }
}
