import type { Words } from '../../shared/words/words.ts';
import type { Draft } from '../store/desk.ts';
import { outcomeWords } from '../view/outcome.ts';

/** Returns a warning if the restored draft was submitted and its outcome is unknown. */
export function saidAtFirst(words: Words, draft: Draft | null): string | null {
  if (draft?.doubt) return outcomeWords(words, { kind: 'unknown' });
  return draft?.lost ? words.t('forms.unfinished.lost') : null;
}
