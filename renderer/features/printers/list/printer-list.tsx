import { useMemo, useState } from 'react';
import type { Translator } from '#shared/i18n/translator.ts';
import { actionsColumn, type Column, DataTable, type RowProps } from '../../../components/data-table.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { useNow } from '../../../components/time.tsx';
import { EMPTY_SELECTION } from '../../../lib/selection.ts';
import { useLiveShop } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { PrinterActions } from '../printer-actions.tsx';
import { openOnClick, PrinterLink } from '../printer-link.tsx';
import { Filaments, Lines, ProgressFigures, ProgressLine, StateBand } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';
import { useSteadyOrder } from '../use-steady-order.ts';
import { BulkActions } from './bulk-actions.tsx';
import { type PrinterColumn, sortPrinters } from './list-selectors.ts';
import { sortBy, usePrinterView } from './list-store.ts';

const STACKED_GRID = `
  'select name actions'
  '. state filament'
  '. job job'
  '. left left' / auto 1fr auto`;

type PrinterListProps = Readonly<{ ids: readonly string[]; filter: unknown }>;

/** One row per printer. Bulk actions apply only to rows that are shown, because they command machines. */
export function PrinterList({ ids, filter }: PrinterListProps) {
  const translator = useTranslator();
  const { t } = translator;
  const now = useNow();
  const order = usePrinterView((view) => view.order);
  const sorted = useLiveShop((shop) => sortPrinters(shop, ids, order, now));
  const [shown, handlers] = useSteadyOrder(sorted, JSON.stringify([filter, order]));
  const [selection, setSelection] = useState(EMPTY_SELECTION);
  const columns = useMemo(() => printerColumns(translator), [translator]);
  return (
    <div>
      <div {...handlers}>
        <DataTable
          label={t('printers.title')}
          className="printer-table"
          subject="printer"
          rows={shown}
          columns={columns}
          getKey={String}
          rowLabel={(printer) => t('printers.card', { printer })}
          rowHeight={40}
          rowComponent={PrinterRow}
          stackAt={62}
          stackedGrid={STACKED_GRID}
          order={order}
          onSort={sortBy}
          selection={{
            ids: selection.ids,
            update: setSelection,
            allLabel: t('live.list.selectAll'),
            rowLabel: (printer) => t('live.list.select', { printer }),
          }}
        />
      </div>
      <BulkActions
        ids={shown.filter((id) => selection.ids.has(id))}
        onDeselect={() => setSelection(EMPTY_SELECTION)}
      />
    </div>
  );
}

/** A row opens its printer when it is clicked, and takes dropped files. */
function PrinterRow({ row: id, ...attributes }: RowProps<string>) {
  return <tr {...attributes} data-drop={id} onClick={openOnClick(id)} />;
}

function printerColumns(translator: Translator): Column<string, PrinterColumn>[] {
  const { t } = translator;
  const header = (id: PrinterColumn) => ({ id, sortKey: id, label: t(`live.list.columns.${id}`) });
  return [
    {
      ...header('name'),
      width: '2fr',
      isRowHeader: true,
      cell: (id) => (
        <>
          <PrinterLink printer={id} />
          <SavingIndicator subject="printer" id={id} />
        </>
      ),
    },
    { ...header('group'), width: '1.3fr', priority: 'medium', cell: (id) => <Group id={id} /> },
    { ...header('state'), width: '13rem', cell: (id) => <State id={id} /> },
    { id: 'job', label: t('live.list.columns.job'), width: '4fr', cell: (id) => <Job id={id} /> },
    {
      ...header('left'),
      width: '11.5rem',
      cell: (id) => (
        <>
          <ProgressFigures printer={id} />
          <ProgressLine printer={id} />
        </>
      ),
    },
    {
      id: 'filament',
      label: t('printers.page.filament'),
      width: '2.3fr',
      cell: (id) => <Filaments printer={id} named />,
    },
    actionsColumn(translator, 1, (id) => <PrinterActions id={id} />),
  ];
}

type CellProps = Readonly<{ id: string }>;

function Group({ id }: CellProps) {
  const group = useReplica(({ tables }) => tables.printers.get(id)?.group);
  return <p className="muted wrap">{group}</p>;
}

function State({ id }: CellProps) {
  const condition = useCondition(id);
  return condition && <StateBand condition={condition} />;
}

function Job({ id }: CellProps) {
  const condition = useCondition(id);
  return condition && <Lines printer={id} condition={condition} />;
}
