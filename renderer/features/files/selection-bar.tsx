import { Boxes, FolderInput, ListPlus, Merge, PackagePlus, Tag, Trash2 } from 'lucide-react';
import { MAX_BATCH } from '#shared/domain/commands.ts';
import { MAX_PRODUCT_PARTS } from '#shared/domain/catalogue/schema.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { ClearSelection } from '../../components/table-controls.tsx';
import { EMPTY_SELECTION, withAll } from '../../lib/selection.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog, showMessage } from '../../store/ui-store.ts';
import { updateSelection, useFileSelection } from './library-store.ts';
import { asOneCommand, isComplete, jobsFor } from './queue-plates.ts';
import type { PartRow } from './selectors.ts';
import { orderModels } from './uploads/upload-context.ts';

/** Bulk actions. They leave out selected parts that are not among those `shown`. */
export function SelectionBar({ shown }: Readonly<{ shown: readonly PartRow[] }>) {
  const { t, number } = useTranslator();
  const runCommand = useRunCommand();
  const selected = useFileSelection(({ ids }) => ids);
  const rows = shown.filter(({ id }) => selected.has(id));
  const ids = distinct(rows.flatMap(({ files }) => files.map(idOf)));
  const chosen = t('files.bulk.chosen', { number: number(rows.length) });
  const parts = rows.map(({ part }) => part);
  const canMerge = useAllows()('part.edit') && parts.length > 1;
  const queue = () => {
    const firsts = rows.flatMap(({ id, plates: [first] }) => (first ? { ...first, id } : []));
    const jobs = firsts.flatMap(({ id, fileId, plate }) =>
      isComplete([plate]) ? jobsFor(fileId, [plate], {}, undefined, id) : [],
    );
    const rest = firsts.filter(({ plate }) => !isComplete([plate]));
    if (jobs.length > 0) runCommand(asOneCommand(jobs), 'page');
    const models = rows.filter(({ part, plates }) => part.model !== null && plates.length === 0);
    // Only one dialog can open.
    const isLeft = rest.length > (models.length > 0 ? 0 : 1);
    updateSelection(() => withAll(EMPTY_SELECTION, isLeft ? rest.map(idOf) : []));
    const [only] = rest;
    if (models.length > 0) orderModels(models.map(idOf));
    if (isLeft) showMessage('page', t('files.bulk.incomplete', { number: number(rest.length) }));
    else if (only)
      openDialog({ form: 'file.queue', id: only.fileId, plateIndex: only.plateIndex, part: only.id });
  };
  const merge = () => {
    const [id = '', ...others] = parts.toSorted((a, b) => a.createdAt - b.createdAt).map(idOf);
    runCommand({ type: 'part.merge', id, parts: others }, 'page');
  };
  return (
    <>
      <p role="status" className="sr-only">
        {rows.length > 0 && chosen}
      </p>
      {rows.length > 0 && (
        <div role="region" className="selected-bar" aria-label={t('files.bulk.bar')}>
          <strong className="selected-count">{chosen}</strong>
          <ClearSelection onClick={() => updateSelection(() => EMPTY_SELECTION)} />
          {Math.max(rows.length, ids.length) > MAX_BATCH ? (
            <p className="selected-most">{t('files.bulk.tooMany', { most: number(MAX_BATCH) })}</p>
          ) : (
            <div className="selected-actions">
              <Allowed needs="job.create">
                <button type="button" className="button primary" onClick={queue}>
                  <ListPlus size={15} />
                  {t('files.queue')}
                </button>
              </Allowed>
              <DialogButton needs="order.create" dialog={{ form: 'order.create', parts: rows.map(idOf) }}>
                <PackagePlus size={15} />
                {t('orderScreens.new')}
              </DialogButton>
              {rows.length <= MAX_PRODUCT_PARTS && (
                <DialogButton
                  needs="product.create"
                  dialog={{ form: 'product.create', parts: rows.map(idOf) }}
                >
                  <Boxes size={15} />
                  {t('products.fromFiles')}
                </DialogButton>
              )}
              {canMerge && (
                <button type="button" className="button" onClick={merge}>
                  <Merge size={15} />
                  {t('files.merge.submit')}
                </button>
              )}
              <DialogButton needs="file.edit" dialog={{ form: 'files.move', ids }}>
                <FolderInput size={15} />
                {t('files.move.action')}
              </DialogButton>
              <DialogButton needs="file.edit" dialog={{ form: 'files.tag', ids }}>
                <Tag size={15} />
                {t('files.bulk.tag')}
              </DialogButton>
              <DialogButton needs="file.edit" dialog={{ form: 'files.delete', ids, parts: parts.map(idOf) }}>
                <Trash2 size={15} />
                {t('files.bulk.delete')}
              </DialogButton>
            </div>
          )}
        </div>
      )}
    </>
  );
}
