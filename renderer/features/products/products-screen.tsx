import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { OrdersHeader } from '../orders/orders-header.tsx';

export function ProductsScreen() {
  const { number } = useTranslator();
  return <OrdersHeader summary={number(useReplica(({ tables }) => tables.products.size))} />;
}
