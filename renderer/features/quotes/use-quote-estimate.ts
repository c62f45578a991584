import type { Order } from '#shared/domain/orders/schema.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useEstimate } from '../orders/use-estimate.ts';

/** What accepting it now would mean. Null for someone who may not, and once it has been accepted. */
export function useQuoteEstimate({ id, state }: Order) {
  const isWanted = useAllows()('order.accept') && state === 'quote';
  return useEstimate(isWanted ? { type: 'order.edit', id } : null);
}
