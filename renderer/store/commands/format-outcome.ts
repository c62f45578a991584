/** Formats an unsuccessful command outcome. */
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Outcome } from './command-client.ts';

export function formatOutcome(
  translator: Translator,
  outcome: Exclude<Outcome, { kind: 'accepted' }>,
): string {
  switch (outcome.kind) {
    case 'refused':
      return formatRefusal(translator, outcome.refusal);
    case 'unavailable':
      return translator.t('jobs.outcome.unavailable');
    case 'unknown':
      return translator.t('jobs.outcome.unknown');
    case 'failed':
      return translator.t('jobs.outcome.failed', {
        message: outcome.internal === true ? translator.t('imports.checkFailures.internal') : outcome.message,
      });
  }
}
