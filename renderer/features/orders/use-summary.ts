import type { Order } from '#shared/domain/orders/schema.ts';
import type { OrderSummary } from '#shared/domain/costing/summary.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { summariesOf } from './selectors.ts';

export function useSummary(order: Order): OrderSummary {
  return useReplica(({ tables }) => summariesOf(tables)(order));
}
