import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Translator } from '#shared/i18n/translator.ts';
import { actionsColumn, type Column, DataTable } from '../../../components/data-table.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Swatch } from '../../../components/swatch.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { formatSpoolLocation, freeMg } from '../selectors.ts';
import { SpoolActions } from '../spool-actions.tsx';
import { SpoolBar } from '../spool-bar.tsx';
import {
  type SpoolColumn,
  type SpoolEntry,
  type SpoolOrder,
  unusedColumns,
} from '../spool-list-selectors.ts';
import { sortBy, updateSelection, useSpoolList } from '../spool-list-store.ts';

const spoolId = ({ spool }: SpoolEntry) => spool.id;

type SpoolTableProps = Readonly<{ entries: readonly SpoolEntry[]; order: SpoolOrder }>;

export function SpoolTable({ entries, order }: SpoolTableProps) {
  const translator = useTranslator();
  const { t } = translator;
  const ids = useSpoolList(({ selection }) => selection.ids);
  const unused = useReplica(useShallow(({ tables }) => unusedColumns(tables.spools)));
  const columns = useMemo(
    () => spoolColumns(translator).filter(({ sortKey }) => !sortKey || !unused.includes(sortKey)),
    [translator, unused],
  );
  return (
    <DataTable
      label={t('filament.list.name')}
      className="spool-table"
      subject="spool"
      rows={entries}
      columns={columns}
      getKey={spoolId}
      rowLabel={({ spool }) => t('filament.spool.name', { id: spool.id })}
      rowHeight={46}
      stackAt={72}
      order={order}
      onSort={sortBy}
      selection={{
        ids,
        update: updateSelection,
        allLabel: t('filament.list.selectAll'),
        rowLabel: ({ spool }) => t('filament.list.select', { id: spool.id }),
      }}
    />
  );
}

function spoolColumns(translator: Translator): Column<SpoolEntry, SpoolColumn>[] {
  const { t, day, roundedWeight } = translator;
  const header = (id: SpoolColumn) => ({ id, sortKey: id, label: t(`filament.list.columns.${id}`) });
  return [
    {
      ...header('product'),
      width: 'minmax(8rem, 3fr)',
      isRowHeader: true,
      cell: (entry) => <Product {...entry} />,
    },
    {
      ...header('id'),
      width: 'minmax(4.6rem, 1.5fr)',
      cell: ({ spool }) => <span className="id">{spool.id}</span>,
    },
    {
      ...header('remaining'),
      width: 'minmax(11rem, 3fr)',
      cell: ({ spool }) => <SpoolBar spool={spool} />,
    },
    {
      ...header('free'),
      width: '5.4rem',
      align: 'end',
      labelStyle: 'repeated',
      cell: ({ spool }) => roundedWeight(Math.max(0, freeMg(spool))),
    },
    {
      ...header('place'),
      width: 'minmax(5.2rem, 3fr)',
      cell: ({ spool }) =>
        spool.retired ? <StatusBadge state="retired" /> : formatSpoolLocation(translator, spool),
    },
    {
      ...header('lot'),
      width: 'minmax(4.7rem, 1fr)',
      labelStyle: 'repeated',
      cell: ({ spool }) => spool.lot,
    },
    {
      ...header('opened'),
      width: '6.4rem',
      labelStyle: 'repeated',
      cell: ({ spool }) => spool.openedAt !== null && day(spool.openedAt),
    },
    {
      ...header('dried'),
      width: '6.8rem',
      labelStyle: 'repeated',
      cell: ({ spool }) => spool.driedAt !== null && day(spool.driedAt),
    },
    {
      ...header('note'),
      width: 'minmax(3.5rem, 3fr)',
      cell: ({ spool: { id, note } }) => (
        <>
          {note !== '' && (
            <p className="muted wrap" title={note}>
              {note}
            </p>
          )}
          <SavingIndicator subject="spool" id={id} />
        </>
      ),
    },
    actionsColumn(translator, 2, ({ spool }) => <SpoolActions spool={spool} />),
  ];
}

function Product({ spool, filament }: SpoolEntry) {
  const { t } = useTranslator();
  if (filament === undefined) return <>{t('filament.spool.unknownFilament')}</>;
  const { hex, moreHexes, maker, material, colour } = filament;
  return (
    <span className="product">
      <Swatch hex={hex} colour={colour} more={moreHexes} />
      <span className="product-text">
        <a href={routeHref('filament', spool.id)}>{colour}</a>
        <span className="muted wrap">
          <span className="material">{material}</span> {maker}
        </span>
      </span>
    </span>
  );
}
