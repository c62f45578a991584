import { memo, useCallback, useState } from 'react';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { handleArrowKeys, SelectAll, SelectRow, SortHeader } from '../../../components/table-controls.tsx';
import { useNow } from '../../../components/time.tsx';
import { EMPTY_SELECTION, selectRange, toggleRow } from '../../../lib/selection.ts';
import { routeHref } from '../../../shell/route.ts';
import { liveStateOf } from '../../../store/live/live-state.ts';
import { useLivePrinter, useLiveShop } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { toPrinterStatus } from '../../../store/replica/printer-selectors.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { FaultHold } from '../fault-hold.tsx';
import { ClearPlate } from '../clear-plate.tsx';
import { formatRunName } from '../live/format-live.ts';
import { LiveProgress } from '../live/live-progress.tsx';
import { PrintControls } from '../live/print-controls.tsx';
import { PrinterAlerts } from '../live/printer-alerts.tsx';
import { SimulatedMark, StaleMark, Temperatures } from '../live/readings.tsx';
import { PrintProgress } from '../print-progress.tsx';
import { PrinterActions } from '../printer-actions.tsx';
import { reportedProgressOf } from '../progress-selectors.ts';
import { BulkActions } from './bulk-actions.tsx';
import { type Column, sortPrinters } from './list-selectors.ts';
import { sortBy, usePrinterView } from './list-store.ts';
import { PrinterWait } from '../../dispatch/reasons.tsx';

/** One row per printer. Bulk actions apply only to rows that are shown, because they command machines. */
export function PrinterList({ ids }: Readonly<{ ids: readonly string[] }>) {
  const { t } = useTranslator();
  const now = useNow();
  const order = usePrinterView((view) => view.order);
  const shown = useLiveShop((shop) => sortPrinters(shop, ids, order, now));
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
            <th role="columnheader" className="list-temperatures">
              {t('live.chart.title')}
            </th>
            <th role="columnheader" colSpan={2}>
              <span className="sr-only">{t('filament.spool.actions')}</span>
            </th>
          </tr>
        </thead>
        <tbody role="rowgroup" onKeyDown={handleArrowKeys}>
          {shown.map((id) => (
            <tr
              key={id}
              role="row"
              aria-label={t('printers.card', { printer: id })}
              data-selected={selection.ids.has(id)}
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
  const translator = useTranslator();
  const row = useLivePrinter(id, (live, tables) => ({
    printer: toPrinterStatus(live.printer),
    group: live.printer.group,
    state: liveStateOf(live),
    file: formatRunName(translator, live, tables),
    isReported: reportedProgressOf(live) !== null,
  }));
  if (!row) return null;
  const { printer, group, state, file, isReported } = row;
  const isConnected = printer.connection !== null;
  return (
    <>
      <th role="rowheader" className="list-name">
        <a className="truncate" href={routeHref('printers', id)}>
          {translator.printerName(id)}
        </a>
        {isConnected && <SimulatedMark printer={id} />}
        <SavingIndicator subject="printer" id={id} />
      </th>
      <td role="cell" className="list-group muted truncate">
        {group}
      </td>
      <td role="cell" className="list-state">
        <StatusBadge state={state} />
      </td>
      <td role="cell" className="list-job truncate" title={file ?? undefined}>
        {file}
      </td>
      <td role="cell" className="list-left">
        {isReported ? <LiveProgress printer={id} /> : <Estimate print={printer.print} />}
      </td>
      <td role="cell" className="list-temperatures">
        {isConnected && <Temperatures printer={id} compact />}
        {isConnected && <StaleMark printer={id} />}
      </td>
      <td role="cell" className="list-actions">
        <ClearPlate printer={id} iconOnly asks />
        {isConnected && <PrintControls printer={id} iconsOnly />}
        <PrinterActions printer={printer} />
      </td>
      <td role="cell" className="list-messages">
        <FaultHold printer={id} />
        {isConnected && <PrinterAlerts printer={id} />}
        <PrinterWait printer={id} />
        <InlineNotice scope={`printer:${id}`} />
      </td>
    </>
  );
});

function Estimate({ print: id }: Readonly<{ print: string | null }>) {
  const print = useReplica(({ tables }) => tables.prints.get(id ?? ''));
  const job = useReplica(({ tables }) => tables.jobs.get(print?.job ?? ''));
  return job && print?.attempt === null ? <PrintProgress print={print} job={job} compact /> : null;
}
