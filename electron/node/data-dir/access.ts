/** Wraps data directory operations with user-facing errors. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from '../../platform/logging/logger.ts';
import { restrictDirectory } from '../../cluster/membership/identity/permissions.ts';
import { IdentityError } from '../../cluster/membership/identity/key-store.ts';
import { FullError, toStorageError } from '../../cluster/storage/errors.ts';
import { errorCode } from '../../platform/fs-errors.ts';
import { releaseReserve } from '../../cluster/storage/reserve.ts';

/** If the disk is full, releases the reserved space and retries once. Even taking the lock needs space. */
export async function retryWithReserve<T>(directory: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    const released = cause instanceof FullError && (await releaseReserve(recordsDir(directory)));
    if (!released) throw cause;
    return work();
  }
}

/** Rejects with a StorageError or IdentityError whose message is shown to the user. */
export async function withStorageErrors<T>(directory: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    // System errors on a key file are reported against the directory. Content errors keep their own message.
    if (!(cause instanceof IdentityError)) throw toStorageError(directory, cause);
    throw errorCode(cause.cause) === '' ? cause : toStorageError(directory, cause.cause);
  }
}

const STICKY_BIT = 0o1000;

/** Closes the data directory, and so everything in it, to other OS users. Rejects with a StorageError. */
export function restrictDataDir(directory: string, log: Logger): Promise<void> {
  return withStorageErrors(directory, async () => {
    // Closing a shared directory such as /tmp would break other programs.
    if (((await stat(directory)).mode & STICKY_BIT) === 0) await restrictDirectory(directory);
    else log.warn(`Other users can write to ${directory}. Give PrintRaft a data folder of its own.`);
  });
}

export const pidFilePath = (directory: string): string => join(directory, 'printraft.pid');
export const recordsDir = (directory: string): string => join(directory, 'records');
export const filesDir = (directory: string): string => join(directory, 'files');
export const photosDir = (directory: string): string => join(directory, 'photos');
export const slicingDir = (directory: string): string => join(directory, 'slicing');
export const shopKeysDir = (directory: string): string => join(directory, 'identity', 'shop-keys');

/** OpenSCAD's working folder. */
export const renderingDir = (directory: string): string => join(directory, 'rendering');
