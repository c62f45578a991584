/** Reports unconfirmed commands left by earlier windows. */
import type { Words } from '../../shared/words/words.ts';
import { pendingWords } from '../view/pending-words.ts';
import { queueNotice } from './desk.ts';
import type { Unanswered } from './unanswered.ts';

/** Queues the notices at page scope, because their records may not be on any screen. */
export async function tellLeft({ left }: Pick<Unanswered, 'left'>, words: () => Words): Promise<void> {
  for (const { command, doubt } of await left()) {
    const { what } = pendingWords(words(), [command]);
    queueNotice('page', { text: words().t('shell.pending.left', { what }), doubt });
  }
}
