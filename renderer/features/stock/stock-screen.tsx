import { Plus, SearchX, Warehouse } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { CheckBox } from '../../components/check-box.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { ToBuyList } from '../buying/to-buy-list.tsx';
import { setFilter, useFilters } from '../filters-store.ts';
import { OrdersHeader } from '../orders/orders-header.tsx';
import { useStockRecords } from './levels.ts';
import { findStock, stockRows } from './selectors.ts';
import { StockTable } from './stock-table.tsx';

/** The printed and bought parts that the shop has, and those that are on their way. */
export function StockScreen() {
  const { t } = useTranslator();
  const shop = useDeferredValue(useStockRecords());
  const typed = useFilters((filters) => filters.stock);
  const filter = useDeferredValue(typed);
  const all = useMemo(() => stockRows(shop), [shop]);
  const rows = useMemo(() => findStock(shop, all, filter), [shop, all, filter]);
  const count = useMemo(() => new Set(rows.map(({ part }) => part)).size, [rows]);
  return (
    <>
      <OrdersHeader summary={t('stock.summary', { count })}>
        {all.some(({ isUsual }) => !isUsual) && (
          <CheckBox
            label={t('stock.showAll')}
            checked={typed.showsAll}
            onChange={(showsAll) => setFilter('stock', { showsAll })}
          />
        )}
        {(all.length > 0 || typed.search !== '') && (
          <SearchBox
            label={t('stock.search')}
            value={typed.search}
            onChange={(search) => setFilter('stock', { search })}
          />
        )}
        <DialogButton needs="part.receive" className="button primary" dialog={{ form: 'bought.create' }}>
          <Plus size={16} />
          {t('buying.new')}
        </DialogButton>
      </OrdersHeader>
      <ToBuyList of="parts" />
      {rows.length > 0 ? (
        <StockTable rows={rows} order={filter.order} />
      ) : filter.search === '' ? (
        <EmptyState icon={<Warehouse size={32} />} title={t('stock.empty.title')}>
          {t('stock.empty.text')}
        </EmptyState>
      ) : (
        <EmptyState icon={<SearchX size={32} />} title={t('stock.notFound')}>
          {null}
        </EmptyState>
      )}
    </>
  );
}
