/** Formats an unsuccessful command outcome. */
import { sentence } from '../../shared/contract/words.ts';
import type { Words } from '../../shared/words/words.ts';
import type { Outcome } from '../store/commander.ts';

export function outcomeWords(words: Words, outcome: Exclude<Outcome, { kind: 'accepted' }>): string {
  switch (outcome.kind) {
    case 'refused':
      return sentence(words, outcome.refusal);
    case 'unavailable':
      return words.t('jobs.outcome.unavailable');
    case 'unknown':
      return words.t('jobs.outcome.unknown');
    case 'failed':
      return words.t('jobs.outcome.failed', {
        message: outcome.internal === true ? words.t('imports.whyNot.internal') : outcome.message,
      });
  }
}
