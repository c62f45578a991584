/** Storage errors. Each message is one sentence suitable for showing to users. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import { errorCode, isDiskFull } from '../../platform/fs-errors.ts';

/** Any failure of the data directory. `cause` is the underlying system or NeDB error. */
export class StorageError extends SystemError {
  override name = 'StorageError';
}

/** A file was written by a newer version of PrintRaft. Nothing was modified. */
export class NewerFormatError extends StorageError {
  override name = 'NewerFormatError';
}

/** The term and vote are unrecoverable, so this node must not rejoin under the same id. */
export class VoteLostError extends StorageError {
  override name = 'VoteLostError';
}

/** The data directory is not writable. */
class ReadOnlyError extends StorageError {
  override name = 'ReadOnlyError';
}

/** The disk that holds the data directory is full. */
export class FullError extends StorageError {
  override name = 'FullError';
}

/** An append did not fit on the disk. Nothing of it counts as written, and it can be repeated. */
export class LogFullError extends FullError {
  override name = 'LogFullError';
}

/** A snapshot did not fit on the disk and was aborted. The log is still usable. */
export class SnapshotTooLargeError extends FullError {
  override name = 'SnapshotTooLargeError';
}

/** A snapshot file is corrupt. The message names the file and the problem. */
export class DamagedSnapshotError extends StorageError {
  override name = 'DamagedSnapshotError';
}

/** Another process is using the data directory. */
export class LockedError extends StorageError {
  override name = 'LockedError';
}

/** Wraps an error from an operation on `directory` in a `StorageError`. */
export function toStorageError(directory: string, cause: unknown): StorageError {
  if (cause instanceof StorageError) return cause;
  if (isDiskFull(cause)) return new FullError(errorDetail('diskFull', { directory }), { cause });
  switch (errorCode(cause)) {
    case 'EROFS':
    case 'EACCES':
    case 'EPERM':
      return new ReadOnlyError(errorDetail('notWritable', { directory }), { cause });
    case 'ENOTDIR':
    case 'EEXIST':
      return new StorageError(errorDetail('notADirectory', { directory }), { cause });
    default: {
      const detail = errorMessage(cause);
      return new StorageError(errorDetail('folderAccessFailed', { directory, detail }), { cause });
    }
  }
}
