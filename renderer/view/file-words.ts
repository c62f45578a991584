/** Formats import preview and export errors. */
import { MAX_FILE_BYTES } from '../../shared/contract/limits.ts';
import type { Words } from '../../shared/words/words.ts';
import type { NotLooked, NotSaved } from '../store/files.ts';

export function notLookedWords({ t, megabytes }: Words, why: NotLooked): string {
  switch (why.code) {
    case 'tooLarge':
      return t('imports.tooLarge', { size: megabytes(why.bytes), most: megabytes(MAX_FILE_BYTES) });
    case 'unreadable':
      return t('imports.unreadable');
    case 'unavailable':
    case 'internal':
    case 'unknown':
      return t('imports.notLooked', { why: t(`imports.whyNot.${why.code}`) });
    case 'failed':
      return t('imports.notLooked', { why: why.message });
  }
}

export function notSavedWords({ t }: Words, why: NotSaved): string {
  switch (why.code) {
    case 'answered':
      return t('imports.notExported.answered', { status: why.status });
    case 'said':
      return why.sentence;
    default:
      return t(`imports.notExported.${why.code}`);
  }
}
