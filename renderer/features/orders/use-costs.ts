/** What the orders on screen have cost. Only the workstation knows, and they all share one request. */
import { useCallback, useSyncExternalStore } from 'react';
import { MAX_COSTED_ORDERS, type OrderCost } from '#shared/contract/orders.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { createAskedStore } from '../../lib/asked-store.ts';
import { useClients } from '../../store/clients.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

export type OrderCosts = ReadonlyMap<string, OrderCost>;

const NO_COSTS: OrderCosts = new Map();

const storeFor = weakMemo((request: ReturnType<typeof useClients>['request']) => {
  const wanted = new Set<Readonly<{ ids: readonly string[] }>>();
  let askAgain: (() => void) | undefined;
  const store = createAskedStore<OrderCosts>(
    async (last) => {
      // A row that is scrolled back into view shows its last cost until the new one arrives.
      const costs = new Map(last);
      const ids = [...new Set([...wanted].flatMap((reader) => reader.ids))];
      for (let start = 0; start < ids.length; start += MAX_COSTED_ORDERS)
        for (const cost of await request('orderCosts', { ids: ids.slice(start, start + MAX_COSTED_ORDERS) }))
          costs.set(cost.id, cost);
      return costs;
    },
    (listener) => {
      askAgain = listener;
      return useReplica.subscribe((state, before) => state.tables !== before.tables && listener());
    },
  );
  return {
    get: store.get,
    subscribe(ids: readonly string[], listener: () => void) {
      if (ids.length === 0) return () => undefined;
      const reader = { ids };
      wanted.add(reader);
      const unsubscribe = store.subscribe(listener);
      askAgain?.();
      return () => {
        wanted.delete(reader);
        unsubscribe();
      };
    },
  };
});

/** An order's cost is missing until the workstation has answered. */
export function useCosts(ids: readonly string[]): OrderCosts {
  const store = storeFor(useClients().request);
  const key = JSON.stringify(ids);
  const subscribe = useCallback(
    (listener: () => void) => store.subscribe(JSON.parse(key) as string[], listener),
    [store, key],
  );
  return useSyncExternalStore(subscribe, store.get) ?? NO_COSTS;
}

export const useCost = (id: string): OrderCost | undefined => useCosts([id]).get(id);
