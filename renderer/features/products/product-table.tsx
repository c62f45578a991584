import { Archive, ArchiveRestore, Box, Pencil, Warehouse } from 'lucide-react';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { isMainColour } from '#shared/domain/catalogue/configure.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { actionsColumn, type Column, DataTable } from '../../components/data-table.tsx';
import { toggleSort } from '../../lib/sorting.ts';
import { routeHref } from '../../shell/route.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { partHref } from '../files/parts.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { setFilter } from '../filters-store.ts';
import { useMoney } from '../orders/figures.tsx';
import { NamedSwatch } from '../orders/line-name.tsx';
import { Available } from '../stock/figures.tsx';
import type { ProductColumn, ProductFilter, ProductRow } from './selectors.ts';

const keyOf = ({ product }: ProductRow) => product.id;

const formatRange = (amounts: readonly number[], format: (amount: number) => string) =>
  amounts.length > 0 &&
  distinct([Math.min(...amounts), Math.max(...amounts)])
    .map(format)
    .join('–');

type ProductTableProps = Readonly<{ rows: readonly ProductRow[]; order: ProductFilter['order'] }>;

export function ProductTable({ rows, order }: ProductTableProps) {
  const translator = useTranslator();
  const money = useMoney();
  return (
    <DataTable
      label={translator.t('shell.screens.products')}
      className="product-table"
      subject="product"
      rows={rows}
      columns={productColumns(translator, money)}
      getKey={keyOf}
      rowLabel={({ product }) => product.name}
      rowHeight={39}
      stackAt={58}
      order={order}
      onSort={(column) => setFilter('products', { order: toggleSort(order, column) })}
    />
  );
}

function productColumns(
  translator: Translator,
  money: (cents: number) => string,
): Column<ProductRow, ProductColumn>[] {
  const { t, number } = translator;
  const header = (id: ProductColumn) => ({ id, sortKey: id, label: t(`products.columns.${id}`) });
  const count = { width: '6.7rem', align: 'end', labelStyle: 'repeated' } as const;
  return [
    {
      ...header('sku'),
      width: '10rem',
      cell: ({ product: { sku, aliases } }) => (
        <p className="wrap" title={joinFacts(sku, ...aliases)}>
          {sku}
        </p>
      ),
    },
    { ...header('name'), width: '1fr', isRowHeader: true, cell: (row) => <Name {...row} /> },
    {
      ...header('price'),
      width: '8.5rem',
      align: 'end',
      cell: ({ product }) =>
        formatRange(
          [product, ...product.variants].flatMap(({ priceCents }) => priceCents ?? []),
          money,
        ),
    },
    { ...header('stock'), ...count, cell: (row) => !row.isMadeToOrder && number(row.stock) },
    {
      ...header('available'),
      ...count,
      cell: (row) => !row.isMadeToOrder && <Available count={row.available} isLow={row.isLow} />,
    },
    {
      ...header('minimum'),
      ...count,
      cell: ({ minimums, isMadeToOrder }) => {
        const range = formatRange(isMadeToOrder ? [] : minimums, (minimum) => number(minimum));
        return range && minimums.length > 1 ? t('products.each', { number: range }) : range;
      },
    },
    actionsColumn(translator, 2, ({ product }) => (
      <Allowed needs="product.edit">
        <ProductActions product={product} />
      </Allowed>
    )),
  ];
}

function Name({ product, colours, isMadeToOrder }: ProductRow) {
  const translator = useTranslator();
  const { t, number } = translator;
  const { name, retired, parts, options } = product;
  const partCount = options.some(({ kind }) => kind === 'parts') ? 0 : sumBy(parts, 'quantity');
  const offered = options
    .filter((option) => option.kind !== 'nothing' && !(isMainColour(option) && colours.length > 0))
    .map((option) => option.name);
  return (
    <>
      <div className="product-line">
        <PartThumbnail part={parts[0]?.part} />
        <span className="wrap" title={name}>
          {name}
        </span>
        {partCount > 1 && <span className="muted nowrap">{t('products.parts', { count: partCount })}</span>}
        {retired && <span className="tag">{t('products.retired')}</span>}
      </div>
      {offered.length > 0 && <p className="order-line-facts">{joinFacts(...offered)}</p>}
      {colours.length > 0 && (
        <p className="order-line-facts">
          {colours.map(({ colour, stock, available, isLow }) => (
            <span key={colour} className="colour-name">
              <NamedSwatch colour={colour} />
              {formatMaterial(translator, { colour })}{' '}
              {!isMadeToOrder && <Available count={stock} isLow={isLow} />}
              {available < stock && ` ${t('products.available', { number: number(available) })}`}
            </span>
          ))}
        </p>
      )}
    </>
  );
}

function ProductActions({ product: { id, sku, name, retired, parts } }: Readonly<{ product: Product }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const actions = (): readonly MenuAction[] => [
    {
      label: t('components.edit'),
      icon: <Pencil aria-hidden size={15} />,
      run: () => openDialog({ form: 'product.edit', id }),
    },
    ...distinct(parts.map(({ part }) => part)).map((part) => ({
      label: t('products.openPart', { name: useReplica.getState().tables.parts.get(part)?.name ?? part }),
      icon: <Box aria-hidden size={15} />,
      run: () => location.assign(partHref(part)),
    })),
    {
      label: t(retired ? 'components.restore' : 'components.retire'),
      icon: retired ? <ArchiveRestore aria-hidden size={15} /> : <Archive aria-hidden size={15} />,
      danger: !retired,
      run: () => runCommand({ type: retired ? 'product.restore' : 'product.retire', id }, `product:${id}`),
    },
  ];
  return (
    <>
      <a
        className="button icon quiet"
        href={routeHref('stock')}
        aria-label={t('stock.show', { name })}
        title={t('shell.screens.stock')}
        onClick={() => setFilter('stock', { search: sku })}
      >
        <Warehouse aria-hidden size={15} />
      </a>
      <ActionMenu label={t('files.more', { name })} actions={actions} />
    </>
  );
}
