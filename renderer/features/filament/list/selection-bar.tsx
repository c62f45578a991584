import { Archive, ArchiveRestore, ArrowRightLeft, Pencil, QrCode, Scale, X } from 'lucide-react';
import { useMemo } from 'react';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { BusyButton } from '../../../components/busy-button.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { openDialog } from '../../../store/ui-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { updateSelection, useSpoolList } from '../spool-list-store.ts';
import { EMPTY_SELECTION, withAll } from '../../../lib/selection.ts';
import { selectedIds } from '../spool-list-selectors.ts';
import { RESTORE_SCOPE, useRestore } from './use-restore.ts';
import { Allowed } from '../../../components/allowed.tsx';

/**
 * Bulk actions for the selected spools, including any hidden by filters. `shown` lists the visible ids in
 * order.
 */
export function SelectionBar({ shown }: Readonly<{ shown: readonly string[] }>) {
  const { t, number } = useTranslator();
  const ids = useSpoolList(({ selection }) => selection.ids);
  const spools = useReplica(({ tables }) => tables.spools);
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
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('filament.bulk.clear')}
            title={t('filament.bulk.clear')}
            onClick={() => updateSelection(() => EMPTY_SELECTION)}
          >
            <X aria-hidden size={16} />
          </button>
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
                    <ArrowRightLeft aria-hidden size={15} />
                    {t('filament.bulk.move')}
                  </button>
                )}
                <button type="button" className="button" onClick={() => open('spools.edit', all)}>
                  <Pencil aria-hidden size={15} />
                  {t('filament.bulk.edit')}
                </button>
                {usable.length > 0 && (
                  <>
                    <button type="button" className="button" onClick={() => open('spools.weigh', usable)}>
                      <Scale aria-hidden size={15} />
                      {t('filament.bulk.weigh')}
                    </button>
                    <button type="button" className="button" onClick={() => open('spools.label', usable)}>
                      <QrCode aria-hidden size={15} />
                      {t('labels.many')}
                    </button>
                    <button type="button" className="button" onClick={() => open('spools.retire', usable)}>
                      <Archive aria-hidden size={15} />
                      {t('filament.bulk.retire')}
                    </button>
                  </>
                )}
                {retired.length > 0 && (
                  <BusyButton
                    busy={restoring}
                    icon={<ArchiveRestore aria-hidden size={15} />}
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
