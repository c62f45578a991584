/** Reports unconfirmed commands left by earlier windows. */
import type { Translator } from '#shared/i18n/translator.ts';
import { formatPending } from './format-pending.ts';
import { queueNotice } from '../ui-store.ts';
import type { UnconfirmedStorage } from './unconfirmed-commands.ts';

/** Queues the notices at page scope, because their records may not be on any screen. */
export async function reportOrphanedCommands(
  { claimOrphaned }: Pick<UnconfirmedStorage, 'claimOrphaned'>,
  translator: () => Translator,
): Promise<void> {
  for (const { command, unconfirmed } of await claimOrphaned()) {
    const { subject } = formatPending(translator(), [command]);
    queueNotice('page', { text: translator().t('shell.pending.left', { subject }), unconfirmed });
  }
}
