import { Boxes, Plus, SearchX, ShoppingCart } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { CheckBox } from '../../components/check-box.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { SearchBox } from '../../components/search-box.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { ImportExportMenu } from '../imports/import-export-menu.tsx';
import { useCatalogue } from '../orders/line-name.tsx';
import { OrdersHeader } from '../orders/orders-header.tsx';
import { ProductTable } from './product-table.tsx';
import { findProducts } from './selectors.ts';

export function ProductsScreen() {
  const { t } = useTranslator();
  const products = useTable('products');
  const shop = useCatalogue();
  const orders = useTable('orders');
  const typed = useFilters((filters) => filters.products);
  const filter = useDeferredValue(typed);
  const rows = useMemo(() => findProducts({ ...shop, orders }, filter), [shop, orders, filter]);
  if (products.size === 0)
    return (
      <>
        <OrdersHeader summary={t('products.none')}>
          <ImportExportMenu exports={{}} />
        </OrdersHeader>
        <EmptyState
          icon={<Boxes size={32} />}
          title={t('products.empty.title')}
          action={
            <>
              <ListingsButton />
              <NewProductButton />
            </>
          }
        >
          {t('products.empty.text')}
        </EmptyState>
      </>
    );
  return (
    <>
      <OrdersHeader summary={t('products.summary', { count: rows.length })}>
        {[...products.values()].some(({ retired }) => retired) && (
          <CheckBox
            label={t('products.showRetired')}
            checked={typed.retired}
            onChange={(retired) => setFilter('products', { retired })}
          />
        )}
        <SearchBox
          label={t('products.search')}
          value={typed.search}
          onChange={(search) => setFilter('products', { search })}
        />
        <ListingsButton />
        <NewProductButton />
        <ImportExportMenu exports={{ products: t('jobs.export') }} />
      </OrdersHeader>
      {rows.length > 0 ? (
        <ProductTable rows={rows} order={filter.order} />
      ) : (
        <EmptyState icon={<SearchX size={32} />} title={t('products.notFound')}>
          {null}
        </EmptyState>
      )}
    </>
  );
}

function NewProductButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="product.create" className="button primary" dialog={{ form: 'product.create' }}>
      <Plus size={16} />
      {t('products.new')}
    </DialogButton>
  );
}

function ListingsButton() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="data.import" dialog={{ form: 'product.listings' }}>
      <ShoppingCart size={16} />
      {t('listings.open')}
    </DialogButton>
  );
}
