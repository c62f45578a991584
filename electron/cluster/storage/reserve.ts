/**
 * A file that reserves one segment's worth of disk space. It is deleted when the disk is full, so that the
 * workstation can still start, receive a snapshot and compact its log.
 */
import { randomBytes } from 'node:crypto';
import { statfs } from 'node:fs/promises';
import { FullError, toStorageError } from './errors.ts';
import {
  discardFile,
  fileSize,
  fsyncDirectory,
  openFile,
  removeFile,
  renamePath,
} from '../../platform/files.ts';
import { storagePaths } from './paths.ts';

/** Returns the free bytes on a directory's file system. */
export type FreeBytes = (directory: string) => Promise<number>;

export const freeBytes: FreeBytes = async (directory) => {
  const { bavail, bsize } = await statfs(directory);
  return bavail * bsize;
};

/** Deletes the reserve. Returns false if there was none. */
export async function releaseReserve(directory: string): Promise<boolean> {
  const released = await removeFile(storagePaths(directory).reserve);
  if (released) await fsyncDirectory(directory);
  return released;
}

/** Creates the reserve if it is missing and at least twice its size is free. */
export async function ensureReserve(directory: string, bytes: number, free: FreeBytes): Promise<void> {
  const path = storagePaths(directory).reserve;
  if ((await fileSize(path)) === bytes || (await free(directory)) < 2 * bytes) return;
  const temporary = `${path}.tmp`;
  try {
    const handle = await openFile(temporary, 'w');
    try {
      // Random bytes, so that the file system cannot compress them.
      const block = randomBytes(64 * 1024);
      for (let left = bytes; left > 0; left -= block.length) await handle.writeFile(block.subarray(0, left));
      await handle.sync();
    } finally {
      await handle.close();
    }
    await renamePath(temporary, path);
    await fsyncDirectory(directory);
  } catch (error) {
    // If the disk has filled up meanwhile, continue without a reserve.
    await discardFile(temporary);
    if (!(toStorageError(directory, error) instanceof FullError)) throw error;
  }
}
