/** Formats the failures of an undo. */
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { UndoSummary } from './undo-activities.ts';
import { formatOutcome } from '../commands/format-outcome.ts';

/**
 * Describes the activities that were not undone or are unconfirmed. Returns null if all `total` were undone.
 */
export function formatUndoFailure(
  translator: Translator,
  summary: UndoSummary,
  total: number,
): string | null {
  const { undone, refused, unknown, stopped } = summary;
  const { t, number } = translator;
  const left = total - undone.length - unknown.length;
  const [first] = refused;
  const reason =
    stopped !== null
      ? formatOutcome(translator, stopped)
      : first === undefined
        ? ''
        : formatRefusal(translator, first);
  const messages = [
    ...(left > 0 ? [t('shell.toasts.left', { left: number(left), all: number(total), reason }).trim()] : []),
    ...(unknown.length > 0
      ? [
          t('shell.toasts.unsure', {
            count: unknown.length,
            unsure: number(unknown.length),
            all: number(total),
          }),
        ]
      : []),
  ];
  return messages.length === 0 ? null : messages.join(' ');
}
