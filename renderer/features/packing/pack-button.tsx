import { PackageOpen } from 'lucide-react';
import { MAX_PACKED_ORDERS } from '#shared/domain/orders/pick-list.ts';
import { idOf } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { findOrders } from '../orders/selectors.ts';

/** Renders nothing unless an order is ready. */
export function PackButton() {
  const { t } = useTranslator();
  const ids = findOrders(useTable('orders'), { state: 'ready', search: '' })
    .slice(0, MAX_PACKED_ORDERS)
    .map(idOf);
  if (ids.length === 0) return null;
  return (
    <button type="button" className="button" onClick={() => openDialog({ form: 'orders.pack', ids })}>
      <PackageOpen size={16} />
      {t('packing.pack', { count: ids.length })}
    </button>
  );
}
