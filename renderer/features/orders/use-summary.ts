import { useMemo } from 'react';
import type { Order } from '#shared/domain/orders/schema.ts';
import { type OrderSummary, summariseOrder } from '#shared/domain/orders/summary.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

export function useSummary(order: Order): OrderSummary {
  const tables = useReplica((replica) => replica.tables);
  return useMemo(() => summariseOrder(tables, order), [tables, order]);
}
