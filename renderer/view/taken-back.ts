/** Formats undo hints and failures. */
import { sentence } from '../../shared/contract/words.ts';
import type { Words } from '../../shared/words/words.ts';
import type { TakenBack } from '../store/take-back.ts';
import { outcomeWords } from './outcome.ts';

/**
 * Describes the activities that were not undone or are unconfirmed. Returns null if all `total` were undone.
 */
export function leftWords(words: Words, taken: TakenBack, all: number): string | null {
  const { back, refused, unknown, stopped } = taken;
  const { t, number } = words;
  const left = all - back.length - unknown.length;
  const [first] = refused;
  const why =
    stopped !== null ? outcomeWords(words, stopped) : first === undefined ? '' : sentence(words, first);
  const said = [
    ...(left > 0 ? [t('shell.toasts.left', { left: number(left), all: number(all), why }).trim()] : []),
    ...(unknown.length > 0
      ? [
          t('shell.toasts.unsure', {
            count: unknown.length,
            unsure: number(unknown.length),
            all: number(all),
          }),
        ]
      : []),
  ];
  return said.length === 0 ? null : said.join(' ');
}

/**
 * Explains what undo does to a new record, since records are never deleted. Returns null if the action
 * created nothing.
 */
export function removalWords({ t }: Words, action: string): string | null {
  if (action === 'member.admit') return t('shell.toasts.removes');
  if (action === 'job.create' || action === 'job.repeat') return t('shell.toasts.cancels');
  return action.endsWith('.create') ? t('shell.toasts.retires') : null;
}
