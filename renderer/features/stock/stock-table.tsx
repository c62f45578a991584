import { Archive, ArchiveRestore, ClipboardList, PackagePlus, Pencil, ShoppingCart } from 'lucide-react';
import { useMemo } from 'react';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import type { Part } from '#shared/domain/model.ts';
import type { Bought } from '#shared/domain/parts/bought-schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { toggleSort } from '../../lib/sorting.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { partHref } from '../files/parts.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { setFilter } from '../filters-store.ts';
import { useMoney } from '../orders/figures.tsx';
import { Available, formatComing, MadeOfName } from './figures.tsx';
import type { StockColumn, StockFilter, StockRow } from './selectors.ts';

const keyOf = ({ key }: StockRow) => key;

type StockTableProps = Readonly<{ rows: readonly StockRow[]; order: StockFilter['order'] }>;

export function StockTable({ rows, order }: StockTableProps) {
  const translator = useTranslator();
  const columns = useMemo(() => stockColumns(translator), [translator]);
  return (
    <DataTable
      label={translator.t('shell.screens.stock')}
      className="product-table stock-table"
      subject="part"
      rows={rows}
      columns={columns}
      getKey={keyOf}
      rowLabel={({ part, level }) => joinFacts(part.name, formatMadeOf(translator, level))}
      rowHeight={39}
      stackAt={56}
      order={order}
      onSort={(column) => setFilter('stock', { order: toggleSort(order, column) })}
    />
  );
}

function stockColumns(translator: Translator): Column<StockRow, StockColumn>[] {
  const { t, number } = translator;
  const header = (id: StockColumn) => ({ id, sortKey: id, label: t(`stock.columns.${id}`) });
  const count = { width: '6rem', align: 'end', labelStyle: 'repeated' } as const;
  return [
    { ...header('name'), width: '1fr', isRowHeader: true, cell: (row) => <Name row={row} /> },
    { ...header('onHand'), ...count, cell: ({ level }) => <strong>{number(level.onHand)}</strong> },
    {
      ...header('allocated'),
      ...count,
      width: '7.4rem',
      cell: ({ level }) => level.allocated > 0 && number(level.allocated),
    },
    {
      ...header('available'),
      ...count,
      width: '5rem',
      cell: ({ level }) => <Available count={level.available} isLow={level.isLow} />,
    },
    { ...header('minimum'), ...count, cell: ({ level }) => level.minimum > 0 && number(level.minimum) },
    { ...header('coming'), width: '12.5rem', cell: ({ level }) => formatComing(translator, level) },
    actionsColumn(translator, 2, ({ part }) => (
      <Allowed needs="part.count">
        {part.bought && <BoughtMenu part={part} bought={part.bought} />}
        <button
          type="button"
          className="button icon quiet"
          aria-label={t('stock.count.title', { name: part.name })}
          title={t('stock.count.action')}
          onClick={() => openDialog({ form: 'part.count', id: part.id })}
        >
          <ClipboardList aria-hidden size={15} />
        </button>
      </Allowed>
    )),
  ];
}

function Name({ row: { part, level } }: Readonly<{ row: StockRow }>) {
  const { t } = useTranslator();
  const { id, name, bought } = part;
  return (
    <div className="product-line">
      <PartThumbnail part={id} />
      {bought ? (
        <span className="wrap">{name}</span>
      ) : (
        <a className="wrap" href={partHref(id)}>
          {name}
        </a>
      )}
      <span className="order-line-facts">{bought ? <Price {...bought} /> : <MadeOfName made={level} />}</span>
      {bought?.retired && <span className="tag">{t('products.retired')}</span>}
    </div>
  );
}

function Price({ priceCents, packSize }: Bought) {
  const { t, number } = useTranslator();
  const money = useMoney();
  const price = priceCents === null ? null : money(priceCents);
  const forPack = price && packSize > 1 && t('buying.packPrice', { price, number: number(packSize) });
  return joinFacts(t('stock.bought'), forPack || price);
}

function BoughtMenu({ part: { id, name }, bought: { retired } }: Readonly<{ part: Part; bought: Bought }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  return (
    <ActionMenu
      label={t('files.more', { name })}
      actions={[
        {
          label: t('components.edit'),
          icon: <Pencil size={15} />,
          run: () => openDialog({ form: 'bought.edit', id }),
        },
        {
          label: t('stock.order.action'),
          icon: <ShoppingCart size={15} />,
          run: () => openDialog({ form: 'bought.order', id }),
        },
        {
          label: t('stock.receive.action'),
          icon: <PackagePlus size={15} />,
          run: () => openDialog({ form: 'bought.receive', id }),
        },
        {
          label: t(retired ? 'components.restore' : 'components.retire'),
          icon: retired ? <ArchiveRestore size={15} /> : <Archive size={15} />,
          danger: !retired,
          run: () => runCommand({ type: 'part.edit', id, bought: { retired: !retired } }, `part:${id}`),
        },
      ]}
    />
  );
}
