/**
 * File helpers whose changes survive a power failure. While another program has a file locked, they wait, except for
 * `discardFile`.
 */
import {
  access,
  type FileHandle,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  unlink,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { retryWhileLocked } from './retry-locked-file.ts';
import { errorCode, isLocked } from './fs-errors.ts';
import { assertCreatable } from './paths.ts';

/** Makes creations, renames and removals in a directory durable. On Windows this is left to NTFS's journal. */
export async function fsyncDirectory(directory: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(directory, 'r');
  try {
    await handle.sync();
  } catch (error) {
    // Some network shares, where backups may go, cannot sync a directory. PostgreSQL ignores this too.
    if (errorCode(error) !== 'EINVAL' && errorCode(error) !== 'ENOTSUP') throw error;
  } finally {
    await handle.close();
  }
}

export const openFile = (path: string, flags: string, mode?: number): Promise<FileHandle> =>
  retryWhileLocked(() => open(path, flags, mode));

export const readBytes = (path: string): Promise<Buffer> => retryWhileLocked(() => readFile(path));

/** Makes a file's contents durable. Opened for writing, since FlushFileBuffers on Windows needs that. */
export async function fsyncFile(path: string): Promise<void> {
  const handle = await openFile(path, 'r+');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Owner-only permissions for the files in a data directory. Windows uses the folder's ACL instead. */
export const SECRET_MODE = 0o600;
export const PRIVATE_DIRECTORY_MODE = 0o700;

/**
 * Creates or replaces a file so that a crash leaves either the old or the new contents.
 * @param mode permissions set before any data is written
 */
export async function writeAtomically(
  path: string,
  data: string | Uint8Array | Generator<string>,
  mode = SECRET_MODE,
): Promise<void> {
  const temporary = `${path}.tmp`;
  const handle = await openFile(temporary, 'w', mode);
  try {
    // A temporary file left by a crash would keep its old permissions.
    await handle.chmod(mode);
    for (const part of typeof data === 'string' || data instanceof Uint8Array ? [data] : data)
      await handle.writeFile(part);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await renamePath(temporary, path);
  await fsyncDirectory(dirname(path));
}

/** Renames a file or directory. Durable only after `fsyncDirectory`. */
export const renamePath = (from: string, to: string): Promise<void> =>
  retryWhileLocked(() => rename(from, to));

/** Durably moves the file or directory `name` from one directory to another. */
export async function moveEntry(name: string, from: string, to: string): Promise<void> {
  await renamePath(join(from, name), join(to, name));
  await fsyncDirectory(to);
  await fsyncDirectory(from);
}

/** Durably truncates a file to `bytes`. */
export async function truncateFile(path: string, bytes: number): Promise<void> {
  const handle = await openFile(path, 'r+');
  try {
    await handle.truncate(bytes);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Removes a file that must be gone before the caller continues; false if there was none. Durable only after `fsyncDirectory`. */
export async function removeFile(path: string): Promise<boolean> {
  try {
    await retryWhileLocked(() => unlink(path));
    return true;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return false;
    throw error;
  }
}

/**
 * Removes a file that is merely no longer needed. Returns false if it is locked, and leaves it to the caller's next
 * clean-up. A timer would not do, because by then the name may belong to a new file.
 */
export async function discardFile(path: string): Promise<boolean> {
  try {
    await unlink(path);
  } catch (error) {
    if (isLocked(error)) return false;
    if (errorCode(error) !== 'ENOENT') throw error;
  }
  return true;
}

/** Removes a directory, if there is one, with its contents. */
export const removeDirectory = (directory: string): Promise<void> =>
  retryWhileLocked(() => rm(directory, { recursive: true, force: true }));

/** Durably creates a directory and any missing parents, for the owner only. */
export async function makeDirectory(directory: string): Promise<void> {
  assertCreatable(directory);
  const first = await mkdir(directory, { recursive: true, mode: PRIVATE_DIRECTORY_MODE });
  if (first === undefined) return;
  // `first` is the topmost new directory. Sync the parent of each new one.
  for (let created = directory; ; created = dirname(created)) {
    await fsyncDirectory(dirname(created));
    if (created === first || created === dirname(created)) return;
  }
}

/** The names in a directory; empty if there is no such directory. */
export async function listDirectory(directory: string): Promise<readonly string[]> {
  try {
    return await readdir(directory);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return [];
    throw error;
  }
}

/** A text file's contents; null if there is none. */
export async function readTextFile(path: string): Promise<string | null> {
  try {
    return await retryWhileLocked(() => readFile(path, 'utf8'));
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** A file's size in bytes; null if there is none. */
export async function fileSize(path: string): Promise<number | null> {
  try {
    return (await stat(path)).size;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** Also false if the path cannot be reached, for example for lack of permission. */
export const pathExists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );
