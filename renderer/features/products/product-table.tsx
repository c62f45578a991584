import { Archive, ArchiveRestore, ClipboardList, FileSymlink, Pencil } from 'lucide-react';
import type { Product } from '#shared/domain/orders/schema.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { ActionMenu, type MenuAction } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SortHeader } from '../../components/table-controls.tsx';
import { type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { Thumbnail } from '../files/thumbnail.tsx';
import { setFilter } from '../filters-store.ts';
import { useReportFormats } from '../reports/formats.ts';
import { PRODUCT_COLUMNS, type ProductColumn, type ProductFilter, type ProductRow } from './selectors.ts';

const ROW_HEIGHT = 39;
const keyOf = ({ product }: ProductRow) => product.id;

type ProductTableProps = Readonly<{ rows: readonly ProductRow[]; order: ProductFilter['order'] }>;

export function ProductTable({ rows, order }: ProductTableProps) {
  const { t } = useTranslator();
  const { money } = useReportFormats(useReplica(({ tables }) => settingsOf(tables).currency));
  const sortBy = (column: ProductColumn) =>
    setFilter('products', { order: { column, descending: column === order.column && !order.descending } });
  return (
    <div className="product-list">
      <table
        role="table"
        className="product-table"
        aria-label={t('shell.screens.products')}
        aria-rowcount={rows.length + 1}
      >
        <thead role="rowgroup">
          <tr role="row">
            {PRODUCT_COLUMNS.map((column) => (
              <SortHeader key={column} column={column} order={order} onSort={sortBy}>
                {t(`products.columns.${column}`)}
              </SortHeader>
            ))}
            <th role="columnheader" scope="col" className="row-actions">
              <span className="sr-only">{t('filament.spool.actions')}</span>
            </th>
          </tr>
        </thead>
        <VirtualList as="tbody" items={rows} getKey={keyOf} rowHeight={ROW_HEIGHT}>
          {(row, position) => <Row row={row} money={money} {...position} />}
        </VirtualList>
      </table>
    </div>
  );
}

type RowProps = RowPosition & Readonly<{ row: ProductRow; money: (cents: number) => string }>;

function Row({ row: { product, parts, stock, coming }, money, ...position }: RowProps) {
  const { t, number } = useTranslator();
  const { id, sku, aliases, name, priceCents, minimumStock, retired } = product;
  const [first] = parts;
  const file = useReplica(({ tables }) => tables.files.get(first?.fileId ?? ''));
  const partCount = sumBy(parts, 'quantity');
  const byPart = parts.map((part) => `${part.name}: ${number(part.stock)}`).join('\n');
  const isLow = !retired && stock < minimumStock;
  return (
    <tr {...position} role="row" aria-label={name}>
      <td role="cell" className="list-sku truncate" title={joinFacts(sku, ...aliases)}>
        {sku}
      </td>
      <th role="rowheader" scope="row" className="list-name">
        <div className="product-line">
          {file && <Thumbnail file={file} plateIndex={first?.plateIndex} />}
          <span className="truncate" title={name}>
            {name}
          </span>
          {partCount > 1 && <span className="muted nowrap">{t('products.parts', { count: partCount })}</span>}
          {retired && <span className="tag">{t('products.retired')}</span>}
        </div>
        <InlineNotice scope={`product:${id}`} />
      </th>
      <td role="cell" className="list-price">
        {priceCents !== null && money(priceCents)}
      </td>
      <td role="cell" className="list-stock" data-label={t('products.columns.stock')} title={byPart}>
        <span className="job-tone" data-tone={isLow ? 'task' : undefined}>
          {number(stock)}
          {isLow && <span className="sr-only"> {t('products.low')}</span>}
        </span>
      </td>
      <td role="cell" className="list-minimum" data-label={t('products.columns.minimum')}>
        {minimumStock > 0 && number(minimumStock)}
      </td>
      <td role="cell" className="list-coming" data-label={t('products.columns.coming')}>
        {coming > 0 && number(coming)}
      </td>
      <td role="cell" className="row-actions">
        <Allowed needs="product.edit">
          <ProductActions product={product} />
        </Allowed>
      </td>
    </tr>
  );
}

function ProductActions({ product: { id, name, retired } }: Readonly<{ product: Product }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const actions = (): readonly MenuAction[] => [
    {
      label: t('components.edit'),
      icon: <Pencil aria-hidden size={15} />,
      run: () => openDialog({ form: 'product.edit', id }),
    },
    {
      label: t('products.replace.action'),
      icon: <FileSymlink aria-hidden size={15} />,
      run: () => openDialog({ form: 'product.replaceFile', id }),
    },
    {
      label: t(retired ? 'components.restore' : 'components.retire'),
      icon: retired ? <ArchiveRestore aria-hidden size={15} /> : <Archive aria-hidden size={15} />,
      danger: !retired,
      run: () => runCommand({ type: retired ? 'product.restore' : 'product.retire', id }, `product:${id}`),
    },
  ];
  return (
    <>
      <button
        type="button"
        className="button icon quiet"
        aria-label={t('products.count.title', { name })}
        title={t('products.count.action')}
        onClick={() => openDialog({ form: 'product.count', id })}
      >
        <ClipboardList aria-hidden size={15} />
      </button>
      <ActionMenu label={t('files.more', { name })} actions={actions} />
    </>
  );
}
