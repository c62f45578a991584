import { Boxes, FolderInput, ListPlus, PackagePlus, Tag, Trash2, X } from 'lucide-react';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { MAX_PRODUCT_PARTS } from '#shared/domain/orders/schema.ts';
import { Allowed } from '../../components/allowed.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { EMPTY_SELECTION, withAll } from '../../lib/selection.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog, showMessage } from '../../store/ui-store.ts';
import { updateSelection, useFileSelection } from './library-store.ts';
import { asOneCommand, isComplete, jobsFor } from './queue-plates.ts';

/** Bulk actions. They leave out selected files that are not among those `shown`. */
export function SelectionBar({ shown }: Readonly<{ shown: readonly LibraryFile[] }>) {
  const { t, number } = useTranslator();
  const runCommand = useRunCommand();
  const selected = useFileSelection(({ ids }) => ids);
  const files = shown.filter(({ id }) => selected.has(id));
  const ids = files.map(idOf);
  const chosen = t('files.bulk.chosen', { number: number(ids.length) });
  const queue = () => {
    const jobs = files.flatMap(({ id, plates }) => (isComplete(plates) ? jobsFor(id, plates) : []));
    const rest = files.filter(({ plates }) => !isComplete(plates)).map(idOf);
    if (jobs.length > 0) runCommand(asOneCommand(jobs), 'page');
    updateSelection(() => withAll(EMPTY_SELECTION, rest.length > 1 ? rest : []));
    const [only] = rest;
    if (rest.length > 1) showMessage('page', t('files.bulk.incomplete', { number: number(rest.length) }));
    else if (only !== undefined) openDialog({ form: 'file.queue', id: only });
  };
  return (
    <>
      <p role="status" className="sr-only">
        {ids.length > 0 && chosen}
      </p>
      {ids.length > 0 && (
        <div role="region" className="selected-bar" aria-label={t('files.bulk.bar')}>
          <strong className="selected-count">{chosen}</strong>
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('filament.bulk.clear')}
            title={t('filament.bulk.clear')}
            onClick={() => updateSelection(() => EMPTY_SELECTION)}
          >
            <X size={16} />
          </button>
          {ids.length > MAX_BATCH ? (
            <p className="selected-most">{t('files.bulk.tooMany', { most: number(MAX_BATCH) })}</p>
          ) : (
            <div className="selected-actions">
              <Allowed needs="job.create">
                <button type="button" className="button primary" onClick={queue}>
                  <ListPlus size={15} />
                  {t('files.queue')}
                </button>
              </Allowed>
              <Allowed needs="order.create">
                <button
                  type="button"
                  className="button"
                  onClick={() => openDialog({ form: 'order.create', files: ids })}
                >
                  <PackagePlus size={15} />
                  {t('orderScreens.new')}
                </button>
              </Allowed>
              {ids.length <= MAX_PRODUCT_PARTS && (
                <Allowed needs="product.create">
                  <button
                    type="button"
                    className="button"
                    onClick={() => openDialog({ form: 'product.create', files: ids })}
                  >
                    <Boxes size={15} />
                    {t('products.fromFiles')}
                  </button>
                </Allowed>
              )}
              <Allowed needs="file.edit">
                <button
                  type="button"
                  className="button"
                  onClick={() => openDialog({ form: 'files.move', ids })}
                >
                  <FolderInput size={15} />
                  {t('files.move.action')}
                </button>
                <button
                  type="button"
                  className="button"
                  onClick={() => openDialog({ form: 'files.tag', ids })}
                >
                  <Tag size={15} />
                  {t('files.bulk.tag')}
                </button>
                <button
                  type="button"
                  className="button"
                  onClick={() => openDialog({ form: 'files.delete', ids })}
                >
                  <Trash2 size={15} />
                  {t('files.bulk.delete')}
                </button>
              </Allowed>
            </div>
          )}
        </div>
      )}
    </>
  );
}
