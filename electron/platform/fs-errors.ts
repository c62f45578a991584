/** User-facing descriptions of file system errors. Pure. */
import type { Translator } from '../../shared/i18n/translator.ts';

const REASONS = {
  ENOENT: 'missing',
  ENOTDIR: 'throughFile',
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
  EIO: 'broken',
} as const;

const isKnown = (code: string): code is keyof typeof REASONS => Object.hasOwn(REASONS, code);

/** Returns a clause such as `the disk is full`, or null if `cause` is not a system error. */
export function describeFsError({ t }: Pick<Translator, 't'>, cause: unknown): string | null {
  const code = cause instanceof Error && 'code' in cause ? cause.code : null;
  // Node's own codes, such as ERR_INVALID_ARG_TYPE, indicate a bug in the caller.
  if (typeof code !== 'string' || code.startsWith('ERR_')) return null;
  return isKnown(code) ? t(`desktop.why.${REASONS[code]}`) : t('desktop.why.other', { code });
}
