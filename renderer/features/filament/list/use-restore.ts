import { useState } from 'react';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { newKey } from '../../../store/commands/command-client.ts';
import { createShopNotifier } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { dismissNotice } from '../../../store/commands/dismiss-notice.ts';
import { batchFor } from '../spool-batch.ts';
import { formatOutcome } from '../../../store/commands/format-outcome.ts';
import { useClients } from '../../../store/clients.ts';

/** Notice scope for restore errors. */
export const RESTORE_SCOPE = 'spools';

/** Restores retired spools atomically. Returns `[busy, restore]`. */
export function useRestore(): readonly [boolean, (ids: readonly string[]) => void] {
  const { commandClient } = useClients();
  const translator = useTranslator();
  const [busy, setBusy] = useState(false);
  const restore = async (ids: readonly string[]) => {
    const attempt = { key: newKey(), command: batchFor(ids, (id) => ({ type: 'spool.restore', id })) };
    setBusy(true);
    dismissNotice(RESTORE_SCOPE);
    const notify = createShopNotifier();
    const outcome = await commandClient.send(attempt.command, attempt.key);
    setBusy(false);
    if (outcome.kind === 'accepted') return;
    const { refusal } = outcome.kind === 'refused' ? outcome : { refusal: null };
    const text =
      // The refusal may only name a retired filament, so add the spool's id.
      refusal?.code === 'inBatch'
        ? translator.t('filament.bulk.refusedFor', {
            id: ids[refusal.params.at] ?? '',
            reason: formatRefusal(translator, refusal.params.refusal),
          })
        : formatOutcome(translator, outcome);
    notify(RESTORE_SCOPE, { text, unconfirmed: outcome.kind === 'unknown' ? attempt : null });
  };
  return [busy, (ids) => void restore(ids)];
}
