import { Archive, ArchiveRestore, ArrowRightLeft, Pencil, QrCode, Scale } from 'lucide-react';
import { useMemo, useState } from 'react';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { newKey } from '../../../store/commands/command-client.ts';
import { dismissNotice } from '../../../store/commands/dismiss-notice.ts';
import { formatOutcome } from '../../../store/commands/format-outcome.ts';
import { useClients } from '../../../store/clients.ts';
import { createShopNotifier, openDialog } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { batchFor } from '../spool-batch.ts';
import { updateSelection, useSpoolList } from '../spool-list-store.ts';
import { EMPTY_SELECTION, withAll } from '../../../lib/selection.ts';
import { selectedIds } from '../spool-list-selectors.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { ClearSelection } from '../../../components/table-controls.tsx';

/**
 * Bulk actions for the selected spools, including any hidden by filters. `shown` lists the visible ids in
 * order.
 */
export function SelectionBar({ shown }: Readonly<{ shown: readonly string[] }>) {
  const { t, number } = useTranslator();
  const ids = useSpoolList(({ selection }) => selection.ids);
  const spools = useTable('spools');
  const { all, usable, retired, hidden } = useMemo(
    () => selectedIds(ids, spools, shown),
    [ids, spools, shown],
  );
  const [restoring, restore] = useRestore();
  const countParams = (count: number) => ({ count, spools: number(count) });
  const open = (
    form: 'spools.move' | 'spools.edit' | 'spools.retire' | 'spools.weigh' | 'spools.label',
    targetIds: typeof all,
  ) => openDialog({ form, ids: targetIds });
  const tooMany = all.length > MAX_BATCH;
  return (
    <>
      <p role="status" className="sr-only">
        {all.length > 0 && t('filament.bulk.chosen', countParams(all.length))}
      </p>
      {all.length > 0 && (
        <div role="region" className="selected-bar" aria-label={t('filament.bulk.bar')}>
          <p className="selected-count">
            <strong>{t('filament.bulk.chosen', countParams(all.length))}</strong>
            {hidden > 0 && (
              <span className="muted">{t('filament.bulk.hidden', { spools: number(hidden) })}</span>
            )}
          </p>
          <ClearSelection onClick={() => updateSelection(() => EMPTY_SELECTION)} />
          {all.length - hidden < shown.length && (
            <button
              type="button"
              className="button small quiet"
              onClick={() => updateSelection((selection) => withAll(selection, shown))}
            >
              {t('filament.bulk.all', { spools: number(shown.length) })}
            </button>
          )}
          {tooMany ? (
            <p className="selected-most">{t('filament.bulk.tooMany', { most: number(MAX_BATCH) })}</p>
          ) : (
            <Allowed needs="spool.edit">
              <div className="selected-actions">
                {usable.length > 0 && (
                  <button type="button" className="button" onClick={() => open('spools.move', usable)}>
                    <ArrowRightLeft size={15} />
                    {t('filament.bulk.move')}
                  </button>
                )}
                <button type="button" className="button" onClick={() => open('spools.edit', all)}>
                  <Pencil size={15} />
                  {t('filament.bulk.edit')}
                </button>
                {usable.length > 0 && (
                  <>
                    <button type="button" className="button" onClick={() => open('spools.weigh', usable)}>
                      <Scale size={15} />
                      {t('filament.bulk.weigh')}
                    </button>
                    <button type="button" className="button" onClick={() => open('spools.label', usable)}>
                      <QrCode size={15} />
                      {t('labels.many')}
                    </button>
                    <button type="button" className="button" onClick={() => open('spools.retire', usable)}>
                      <Archive size={15} />
                      {t('filament.bulk.retire')}
                    </button>
                  </>
                )}
                {retired.length > 0 && (
                  <BusyButton
                    busy={restoring}
                    icon={<ArchiveRestore size={15} />}
                    onClick={() => restore(retired)}
                  >
                    {t('filament.bulk.restore')}
                  </BusyButton>
                )}
              </div>
            </Allowed>
          )}
          <InlineNotice scope={RESTORE_SCOPE} />
        </div>
      )}
    </>
  );
}

/** Notice scope for restore errors. */
const RESTORE_SCOPE = 'spools';

/** Restores retired spools atomically. Returns `[busy, restore]`. */
function useRestore(): readonly [boolean, (ids: readonly string[]) => void] {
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
      // The refusal may only name a retired filament, so name the spool.
      refusal?.code === 'inBatch'
        ? translator.t('filament.bulk.refusedFor', {
            spool: ids[refusal.params.at] ?? '',
            reason: formatRefusal(translator, refusal.params.refusal),
          })
        : formatOutcome(translator, outcome);
    notify(RESTORE_SCOPE, { text, unconfirmed: outcome.kind === 'unknown' ? attempt : null });
  };
  return [busy, (ids) => void restore(ids)];
}
