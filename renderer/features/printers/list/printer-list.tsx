import { memo, useCallback, useState } from 'react';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { handleArrowKeys, SelectAll, SelectRow, SortHeader } from '../../../components/table-controls.tsx';
import { useNow } from '../../../components/time.tsx';
import { EMPTY_SELECTION, selectRange, toggleRow } from '../../../lib/selection.ts';
import { useLiveShop } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { PrinterActions } from '../printer-actions.tsx';
import { openOnClick, PrinterLink } from '../printer-link.tsx';
import { Filaments, Lines, ProgressFigures, ProgressLine, StateBand } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';
import { useSteadyOrder } from '../use-steady-order.ts';
import { BulkActions } from './bulk-actions.tsx';
import { type Column, sortPrinters } from './list-selectors.ts';
import { sortBy, usePrinterView } from './list-store.ts';

type PrinterListProps = Readonly<{ ids: readonly string[]; filter: unknown }>;

/** One row per printer. Bulk actions apply only to rows that are shown, because they command machines. */
export function PrinterList({ ids, filter }: PrinterListProps) {
  const { t } = useTranslator();
  const now = useNow();
  const order = usePrinterView((view) => view.order);
  const sorted = useLiveShop((shop) => sortPrinters(shop, ids, order, now));
  const [shown, handlers] = useSteadyOrder(sorted, JSON.stringify([filter, order]));
  const [selection, setSelection] = useState(EMPTY_SELECTION);
  const toggle = useCallback(
    (id: string, range: boolean) =>
      setSelection((current) => (range ? selectRange(current, id, shown) : toggleRow(current, id))),
    [shown],
  );
  const header = (column: Column) => (
    <SortHeader column={column} order={order} onSort={sortBy}>
      {t(`live.list.columns.${column}`)}
    </SortHeader>
  );
  return (
    <div className="printer-list">
      <table role="table" className="card printer-table" aria-label={t('printers.title')}>
        <thead role="rowgroup">
          <tr role="row">
            <th role="columnheader" className="list-check">
              <SelectAll
                label={t('live.list.selectAll')}
                shown={shown}
                selected={selection.ids}
                update={setSelection}
              />
            </th>
            {header('name')}
            {header('group')}
            {header('state')}
            <th role="columnheader" className="list-job">
              {t('live.list.columns.job')}
            </th>
            {header('left')}
            <th role="columnheader" className="list-filament">
              {t('printers.page.filament')}
            </th>
            <th role="columnheader" colSpan={2}>
              <span className="sr-only">{t('filament.spool.actions')}</span>
            </th>
          </tr>
        </thead>
        <tbody role="rowgroup" onKeyDown={handleArrowKeys} {...handlers}>
          {shown.map((id) => (
            <tr
              key={id}
              role="row"
              aria-label={t('printers.card', { printer: id })}
              data-selected={selection.ids.has(id)}
              data-drop={id}
              onClick={openOnClick(id)}
            >
              <td role="cell" className="list-check">
                <SelectRow
                  label={t('live.list.select', { printer: id })}
                  checked={selection.ids.has(id)}
                  onToggle={(range) => toggle(id, range)}
                />
              </td>
              <Cells id={id} />
            </tr>
          ))}
        </tbody>
      </table>
      <BulkActions
        ids={shown.filter((id) => selection.ids.has(id))}
        onDeselect={() => setSelection(EMPTY_SELECTION)}
      />
    </div>
  );
}

const Cells = memo(function Cells({ id }: Readonly<{ id: string }>) {
  const condition = useCondition(id);
  const group = useReplica(({ tables }) => tables.printers.get(id)?.group);
  if (!condition) return null;
  return (
    <>
      <th role="rowheader" className="list-name">
        <PrinterLink printer={id} />
        <SavingIndicator subject="printer" id={id} />
      </th>
      <td role="cell" className="list-group muted truncate">
        {group}
      </td>
      <td role="cell" className="list-state">
        <StateBand condition={condition} />
      </td>
      <td role="cell" className="list-job printer-lines">
        <Lines printer={id} condition={condition} />
      </td>
      <td role="cell" className="list-left">
        <ProgressFigures printer={id} />
        <ProgressLine printer={id} />
      </td>
      <td role="cell" className="list-filament">
        <Filaments printer={id} />
      </td>
      <td role="cell" className="list-actions">
        <PrinterActions id={id} />
      </td>
      <td role="cell" className="list-messages">
        <InlineNotice scope={`printer:${id}`} />
      </td>
    </>
  );
});
