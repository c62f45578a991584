/** What can go wrong with a node's files. Every message is one sentence a shop's user can read. */
import { messageOf } from '../../shared/contract/message-of.ts';
import { Troubled, trouble } from '../../shared/contract/troubles.ts';

/** Any failure of the data folder; `cause` is what the system or NeDB said. */
export class StorageError extends Troubled {
  override name = 'StorageError';
}

/** Something on disk was written by a newer PrintRaft; nothing was touched. */
export class NewerFormatError extends StorageError {
  override name = 'NewerFormatError';
}

/** Term and vote cannot be known any more, so this node must not come back under its id. */
export class VoteLostError extends StorageError {
  override name = 'VoteLostError';
}

/** The system refuses writing to the data folder. */
export class ReadOnlyError extends StorageError {
  override name = 'ReadOnlyError';
}

/** No room is left where the data folder lies. */
export class FullError extends StorageError {
  override name = 'FullError';
}

/** A snapshot did not fit and was given up. Nothing is in doubt: the log goes on. */
export class SnapshotTooLargeError extends FullError {
  override name = 'SnapshotTooLargeError';
}

/** A snapshot's file is not what was written; the message says which one and what is wrong. */
export class DamagedSnapshotError extends StorageError {
  override name = 'DamagedSnapshotError';
}

/** Another process uses the data folder. */
export class LockedError extends StorageError {
  override name = 'LockedError';
}

/** The system's code of an error (`ENOENT`, …), or '' if it has none. */
export function errorCode(error: unknown): string {
  if (!(error instanceof Error) || !('code' in error)) return '';
  return typeof error.code === 'string' ? error.code : '';
}

/** Whether the system said that no room is left. */
export const isFull = (error: unknown): boolean => ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(errorCode(error));

/** Turns whatever was thrown while doing something in `directory` into a `StorageError`. */
export function toStorageError(directory: string, cause: unknown): StorageError {
  if (cause instanceof StorageError) return cause;
  if (isFull(cause)) return new FullError(trouble('full', { directory }), { cause });
  switch (errorCode(cause)) {
    case 'EROFS':
    case 'EACCES':
    case 'EPERM':
      return new ReadOnlyError(trouble('notWritable', { directory }), { cause });
    case 'ENOTDIR':
    case 'EEXIST':
      return new StorageError(trouble('fileInPlace', { directory }), { cause });
    default: {
      const detail = messageOf(cause);
      return new StorageError(trouble('failed', { directory, detail }), { cause });
    }
  }
}
