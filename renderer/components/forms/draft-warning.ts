import type { Translator } from '#shared/i18n/translator.ts';
import type { Draft } from '../../store/ui-store.ts';
import { formatOutcome } from '../../store/commands/format-outcome.ts';

/** Returns a warning if the restored draft was submitted and its outcome is unknown. */
export function formatDraftWarning(translator: Translator, draft: Draft | null): string | null {
  if (draft?.unconfirmed) return formatOutcome(translator, { kind: 'unknown' });
  return draft?.lost ? translator.t('forms.draft.lost') : null;
}
