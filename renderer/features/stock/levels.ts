/** Reads the figures of `stockLevels` from the replica. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import {
  allocatedParts,
  type StockLevel,
  stockLevels,
  type StockRecords,
} from '#shared/domain/inventory/levels.ts';
import type { Part, Shop } from '#shared/domain/model.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

export const useStockRecords = (): StockRecords =>
  useReplica(
    useShallow(({ tables: { parts, files, products, orders, jobs, prints, settings } }) => ({
      parts,
      files,
      products,
      orders,
      jobs,
      prints,
      settings,
    })),
  );

export function useLevels(part: Part): readonly StockLevel[] {
  const shop = useStockRecords();
  return useMemo(() => stockLevels(shop)(part), [shop, part]);
}

/** For lists that show only what is on hand, and so need not follow jobs and prints. */
export const allocatedIn = weakMemo((orders: Shop['orders']) => allocatedParts(orders.values()));
