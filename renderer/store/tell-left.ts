/** Reports unconfirmed commands left by earlier windows. */
import type { Translator } from '../../shared/words/words.ts';
import { formatPending } from '../view/pending-words.ts';
import { queueNotice } from './desk.ts';
import type { UnconfirmedStorage } from './unanswered.ts';

/** Queues the notices at page scope, because their records may not be on any screen. */
export async function reportOrphanedCommands({ left }: Pick<UnconfirmedStorage, 'left'>, translator: () => Translator): Promise<void> {
  for (const { command, doubt } of await left()) {
    const { what } = formatPending(translator(), [command]);
    queueNotice('page', { text: translator().t('shell.pending.left', { what }), doubt });
  }
}
