/**
 * Reads a watched folder, and never writes to it. Anyone may have put anything there.
 *
 * On Windows, a link that replaces a file between listing and opening it is followed.
 */
import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { lstat, open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import type { FolderProblem } from '#shared/domain/folder/schema.ts';
import { errorCode } from '../../platform/fs-errors.ts';

/** Leaves out hidden files and lock files. Temporary files end in something else, such as `.tmp` or `.part`. */
const WANTED_NAME = /^[^.~].*\.(?:b?gcode|gco|3mf|ufp|stl|obj|ste?p)$/is;
const CHUNK_BYTES = 1024 * 1024;

export type Entry = Readonly<{
  name: string;
  path: string;
  sizeBytes: number;
  /** The modification time in ms, by the file server's clock. It is only compared with others in the folder. */
  modifiedAt: number;
  /** A string that changes when the file is written, replaced or given other permissions. */
  stamp: string;
}>;

export const toFolderProblem = (error: unknown): FolderProblem =>
  ['EACCES', 'EPERM'].includes(errorCode(error)) ? 'unreadable' : 'missing';

/**
 * Lists the regular files that are named like a sliced file or a model, oldest first. It makes one call at a time, because a share that
 * hangs keeps a thread that the log also needs. Rejects with the system's error.
 */
export async function listFolder(folder: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (const name of (await readdir(folder)).filter((candidate) => WANTED_NAME.test(candidate)).sort()) {
    const path = join(folder, name);
    // If `lstat` fails, reading will too, and that failure is reported unless the file is gone by then.
    const stats = await lstat(path).catch(() => null);
    if (stats?.isFile() === false) continue;
    const { size = 0, mtimeMs = 0, ctimeMs = 0 } = stats ?? {};
    entries.push({
      name,
      path,
      sizeBytes: size,
      modifiedAt: mtimeMs,
      stamp: `${size}/${mtimeMs}/${ctimeMs}`,
    });
  }
  return entries.sort((a, b) => a.modifiedAt - b.modifiedAt);
}

/**
 * Streams a file. Throws the system's error, or another if it has become a link, pipe or device since it was listed.
 */
export async function* readEntry({ path }: Entry, signal: AbortSignal): AsyncGenerator<Buffer> {
  // Windows lacks the last two flags, which then count as 0.
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    if (!(await file.stat()).isFile()) throw new Error(`${path} is not a regular file.`);
    const options = { autoClose: false, highWaterMark: CHUNK_BYTES, end: MAX_LIBRARY_FILE_BYTES };
    for await (const chunk of file.createReadStream(options) as AsyncIterable<Buffer>) {
      signal.throwIfAborted();
      yield chunk;
    }
  } finally {
    await file.close();
  }
}

/** The SHA-256 hash of the contents, or null if they cannot be read or are too large for the library. */
export async function hashEntry(entry: Entry, signal: AbortSignal): Promise<string | null> {
  if (entry.sizeBytes > MAX_LIBRARY_FILE_BYTES) return null;
  const hash = createHash('sha256');
  try {
    for await (const chunk of readEntry(entry, signal)) hash.update(chunk);
    return hash.digest('hex');
  } catch {
    signal.throwIfAborted();
    return null;
  }
}

/** Stands in for the hash of a file that cannot be read. */
export const fallbackId = ({ name, sizeBytes, modifiedAt }: Entry): string =>
  createHash('sha256').update(`${name}/${sizeBytes}/${modifiedAt}`).digest('hex');
