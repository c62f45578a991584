import { useRef, useSyncExternalStore } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import type { OptionalId } from '#shared/domain/text.ts';
import { shareStructure } from '../../lib/structural-sharing.ts';
import { useReplica } from '../replica/replica-store.ts';
import { type LivePrinter, livePrinter, type LiveShop } from './live-state.ts';
import { useLive } from './live-store.ts';

export const getLiveShop = (): LiveShop => ({
  tables: useReplica.getState().tables,
  statuses: useLive.getState().statuses,
});

export function subscribeToLiveShop(listener: () => void): () => void {
  const subscriptions = [useReplica.subscribe(listener), useLive.subscribe(listener)];
  return () => subscriptions.forEach((unsubscribe) => unsubscribe());
}

/** Selects plain data from the records and statuses. Re-renders only if the result is structurally different. */
export function useLiveShop<T>(select: (shop: LiveShop) => T): T {
  const last = useRef<T>(undefined);
  return useSyncExternalStore(
    subscribeToLiveShop,
    () => (last.current = shareStructure(last.current, select(getLiveShop()))),
  );
}

/** Like `useLiveShop`, but other printers' reports do not even run `select`. Undefined if there is no such printer. */
export function useLivePrinter<T>(
  id: OptionalId,
  select: (live: LivePrinter, tables: Shop) => T,
): T | undefined {
  const last = useRef<Readonly<{ inputs: readonly unknown[]; value: T | undefined }>>(undefined);
  return useSyncExternalStore(subscribeToLiveShop, () => {
    const shop = getLiveShop();
    const inputs = [id, select, shop.tables, id && shop.statuses.get(id)];
    if (last.current?.inputs.every((input, index) => input === inputs[index])) return last.current.value;
    const printer = shop.tables.printers.get(id);
    const value = shareStructure(
      last.current?.value,
      printer && select(livePrinter(shop, printer), shop.tables),
    );
    last.current = { inputs, value };
    return value;
  });
}
