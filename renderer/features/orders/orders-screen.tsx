import { Package, PackagePlus, SearchX } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { LoadMore } from '../../components/load-more.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { ImportExportMenu } from '../imports/import-export-menu.tsx';
import { PackButton } from '../packing/pack-button.tsx';
import { useOlderOrders, withOlder } from './older-orders.ts';
import { OrderTable } from './order-table.tsx';
import { OrdersHeader } from './orders-header.tsx';
import { OrderPage } from './page/order-page.tsx';
import { countOrders, findOrders, ORDER_FILTERS } from './selectors.ts';

/** All orders, or a single order's page. */
export function OrdersScreen() {
  const { t, number } = useTranslator();
  const orders = useTable('orders');
  const { item } = useRoute();
  if (item !== null) return <OrderPage key={item} id={item} />;
  const open = number(countOrders(orders, 'open'));
  const ready = number(countOrders(orders, 'ready'));
  return (
    <>
      <OrdersHeader summary={t('orderScreens.summary', { open, ready })}>
        <PackButton />
        <DialogButton needs="order.create" className="button primary" dialog={{ form: 'order.create' }}>
          <PackagePlus size={16} />
          {t('orderScreens.new')}
        </DialogButton>
        <ImportExportMenu exports={{ orders: t('jobs.export') }} />
      </OrdersHeader>
      {orders.size > 0 ? (
        <Orders orders={orders} />
      ) : (
        <EmptyState icon={<Package size={32} />} title={t('orderScreens.empty.title')}>
          {t('orderScreens.empty.text')}
        </EmptyState>
      )}
    </>
  );
}

function Orders({ orders }: Readonly<{ orders: Shop['orders'] }>) {
  const { t, number } = useTranslator();
  const filter = useFilters((filters) => filters.orders);
  const applied = useDeferredValue(filter);
  const { found, searching, failed, progress, loadMore } = useOlderOrders(applied);
  const shown = useMemo(() => findOrders(withOlder(orders, found), applied), [orders, found, applied]);
  return (
    <>
      <div className="orders-bar filter-row">
        <div role="group" aria-label={t('jobs.show')} className="segments">
          {ORDER_FILTERS.filter(
            (state) => state !== 'quote' || filter.state === state || countOrders(orders, state) > 0,
          ).map((state) => (
            <button
              key={state}
              type="button"
              aria-pressed={state === filter.state}
              onClick={() => setFilter('orders', { state })}
            >
              {state === 'all' ? t('jobs.filters.All') : t(`orderScreens.states.${state}`)}
              {(state === 'open' || state === 'ready') && (
                <span className="segment-count">{number(countOrders(orders, state))}</span>
              )}
            </button>
          ))}
        </div>
        <SearchBox
          label={t('orderScreens.search')}
          value={filter.search}
          onChange={(search) => setFilter('orders', { search })}
        />
      </div>
      {shown.length > 0 && <OrderTable orders={shown} />}
      {shown.length === 0 && !searching && !failed && (
        <EmptyState icon={<SearchX size={32} />} title={t('orderScreens.empty.found')}>
          {t('orderScreens.empty.filtered')}
        </EmptyState>
      )}
      <LoadMore
        hasMore={failed || progress?.scanned !== progress?.total}
        loading={searching}
        failed={failed}
        onLoad={loadMore}
      />
    </>
  );
}
