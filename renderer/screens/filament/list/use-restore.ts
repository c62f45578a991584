import { useState } from 'react';
import { sentence } from '../../../../shared/contract/words.ts';
import { newKey } from '../../../store/commander.ts';
import { useCommander } from '../../../store/commander-context.ts';
import { noticesFromNow } from '../../../store/desk.ts';
import { useWords } from '../../../store/language.ts';
import { dismissNotice } from '../../../store/notices.ts';
import { forEach } from '../../../view/many-spools.ts';
import { outcomeWords } from '../../../view/outcome.ts';

/** Notice scope for restore errors. */
export const RESTORE_SCOPE = 'spools';

/** Restores retired spools atomically. Returns `[busy, restore]`. */
export function useRestore(): readonly [boolean, (ids: readonly string[]) => void] {
  const commander = useCommander();
  const words = useWords();
  const [busy, setBusy] = useState(false);
  const restore = async (ids: readonly string[]) => {
    const tried = { key: newKey(), command: forEach(ids, (id) => ({ type: 'spool.restore', id })) };
    setBusy(true);
    dismissNotice(RESTORE_SCOPE);
    const say = noticesFromNow();
    const outcome = await commander.send(tried.command, tried.key);
    setBusy(false);
    if (outcome.kind === 'accepted') return;
    const { refusal } = outcome.kind === 'refused' ? outcome : { refusal: null };
    const text =
      // The refusal may only name a retired filament, so add the spool's id.
      refusal?.code === 'inBatch'
        ? words.t('filament.many.refusedFor', {
            id: ids[refusal.params.at] ?? '',
            why: sentence(words, refusal.params.refusal),
          })
        : outcomeWords(words, outcome);
    say(RESTORE_SCOPE, { text, doubt: outcome.kind === 'unknown' ? tried : null });
  };
  return [busy, (ids) => void restore(ids)];
}
