import { Archive, ArchiveRestore, Magnet, Pencil, Plus } from 'lucide-react';
import { useMemo } from 'react';
import type { Bought } from '#shared/domain/parts/bought-schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useMoney } from '../orders/figures.tsx';
import { OrdersHeader } from '../orders/orders-header.tsx';
import { neededOf } from './line-parts.tsx';
import { ToBuyList } from './to-buy-list.tsx';

type Row = Bought & Readonly<{ id: string; name: string; needed: number }>;

export function BoughtScreen() {
  const translator = useTranslator();
  const { t } = translator;
  const money = useMoney();
  const parts = useTable('parts');
  const needed = neededOf(useTable('orders'));
  const rows = useMemo(
    () =>
      [...parts.values()]
        .flatMap(({ id, name, bought }) =>
          bought ? { ...bought, id, name, needed: needed.get(id) ?? 0 } : [],
        )
        .sort((a, b) => Number(a.retired) - Number(b.retired) || compareNatural(a.name, b.name)),
    [parts, needed],
  );
  return (
    <>
      <OrdersHeader summary={t('buying.summary', { count: rows.filter(({ retired }) => !retired).length })}>
        <DialogButton needs="part.receive" className="button primary" dialog={{ form: 'bought.create' }}>
          <Plus size={16} />
          {t('buying.new')}
        </DialogButton>
      </OrdersHeader>
      <ToBuyList />
      {rows.length > 0 ? (
        <DataTable
          label={t('shell.screens.bought')}
          className="product-table"
          subject="part"
          rows={rows}
          columns={columnsOf(translator, money)}
          getKey={idOf}
          rowLabel={({ name }) => name}
          rowHeight={39}
          stackAt={50}
        />
      ) : (
        <EmptyState icon={<Magnet size={32} />} title={t('buying.empty.title')}>
          {t('buying.empty.text')}
        </EmptyState>
      )}
    </>
  );
}

function columnsOf(translator: Translator, money: (cents: number) => string): Column<Row>[] {
  const { t, number } = translator;
  const figure = { width: '9rem', align: 'end', labelStyle: 'repeated' } as const;
  const priceOf = ({ priceCents, packSize }: Row) => {
    if (priceCents === null) return t('reports.unknown');
    const price = money(priceCents);
    return packSize === 1 ? price : t('buying.packPrice', { price, number: number(packSize) });
  };
  return [
    {
      id: 'name',
      label: t('products.columns.name'),
      width: '1fr',
      isRowHeader: true,
      cell: ({ name, retired }) => (
        <div className="product-line">
          <span className="wrap">{name}</span>
          {retired && <span className="tag">{t('products.retired')}</span>}
        </div>
      ),
    },
    { id: 'price', label: t('products.columns.price'), ...figure, width: '11rem', cell: priceOf },
    {
      id: 'stock',
      label: t('products.columns.stock'),
      ...figure,
      cell: ({ stock }) => number(Math.max(0, stock)),
    },
    { id: 'needed', label: t('buying.needed'), ...figure, cell: ({ needed }) => number(needed) },
    {
      id: 'minimum',
      label: t('buying.fields.reorderBelow'),
      ...figure,
      cell: (row) => number(row.reorderBelow),
    },
    actionsColumn(translator, 1, (row) => (
      <Allowed needs="part.receive">
        <Actions {...row} />
      </Allowed>
    )),
  ];
}

function Actions({ id, name, retired }: Row) {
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
          label: t(retired ? 'components.restore' : 'components.retire'),
          icon: retired ? <ArchiveRestore size={15} /> : <Archive size={15} />,
          danger: !retired,
          run: () => runCommand({ type: 'part.edit', id, bought: { retired: !retired } }, `part:${id}`),
        },
      ]}
    />
  );
}
