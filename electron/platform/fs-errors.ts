/** Classifies file system errors and describes them for users. Pure. */
import type { Translator } from '#shared/i18n/translator.ts';

/** Returns the system error code, such as `ENOENT`, or '' if there is none. */
export function errorCode(error: unknown): string {
  if (!(error instanceof Error) || !('code' in error)) return '';
  return typeof error.code === 'string' ? error.code : '';
}

export const isDiskFull = (error: unknown): boolean =>
  ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(errorCode(error));

/**
 * Whether a handle on the file made Windows refuse. `EPERM` means that only when renaming or deleting, which we do in
 * folders that we have just written to.
 */
export function isLocked(error: unknown): boolean {
  if (process.platform !== 'win32') return false;
  if (errorCode(error) !== 'EPERM') return errorCode(error) === 'EBUSY';
  return ['rename', 'unlink', 'rmdir'].includes((error as NodeJS.ErrnoException).syscall ?? '');
}

const REASONS = {
  ENOENT: 'missing',
  ENOTDIR: 'notADirectory',
  EISDIR: 'folder',
  // From `atomic-write.ts`: the target exists and is not a regular file.
  NOFILE: 'noFile',
  ENAMETOOLONG: 'longName',
  EINVAL: 'badName',
  EACCES: 'forbidden',
  EPERM: 'forbidden',
  EROFS: 'readOnly',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EFBIG: 'tooLarge',
  EBUSY: 'inUse',
  ETXTBSY: 'inUse',
  EIO: 'ioError',
} as const;

const isKnown = (code: string): code is keyof typeof REASONS => Object.hasOwn(REASONS, code);

/** Returns a clause such as `the disk is full`, or null if `cause` is not a system error. */
export function describeFsError({ t }: Pick<Translator, 't'>, cause: unknown): string | null {
  const code = errorCode(cause);
  // Node's own codes, such as ERR_INVALID_ARG_TYPE, indicate a bug in the caller.
  if (code === '' || code.startsWith('ERR_')) return null;
  return isKnown(code) ? t(`desktop.reason.${REASONS[code]}`) : t('desktop.reason.other', { code });
}
