/** Turns file system errors into messages about a backup's file or folder. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { errorDetail, SystemError } from '#shared/contract/system-errors.ts';
import { BackupError } from '../../api/backups-interface.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { errorCode, isDiskFull } from '../../platform/fs-errors.ts';

export const isOutOfSpace = (cause: unknown): boolean =>
  isDiskFull(cause) || (cause instanceof LibraryError && cause.code === 'diskFull');

/** Rejects only with BackupError. */
export async function withBackupErrors<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw new BackupError(describe(path, cause), { cause });
  }
}

function describe(path: string, cause: unknown) {
  if (cause instanceof SystemError && cause.detail !== null) return cause.detail;
  if (isOutOfSpace(cause)) return errorDetail('backupDiskLow', { path });
  const code = errorCode(cause);
  if (['ENOENT', 'ENOTDIR'].includes(code)) return errorDetail('backupNotFound', { path });
  if (['EACCES', 'EPERM', 'EROFS'].includes(code)) return errorDetail('backupNotAllowed', { path });
  return errorDetail('backupFailed', { path, reason: code || errorMessage(cause) });
}
