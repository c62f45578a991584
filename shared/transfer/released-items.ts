/** Converts an order's items from the form that data folders and exports had up to format 12. */
import { z } from 'zod';
import { shareOf } from '../domain/orders/cost.ts';
import { addCost, BookedCost } from '../domain/prints/usage-schema.ts';
import { Count } from '../domain/quantities.ts';

const CountedItem = z.looseObject({
  wanted: Count,
  fromStock: Count,
  printed: Count,
  spare: Count,
  coming: Count,
  printCost: BookedCost,
  stockCost: BookedCost,
  toSlice: z.literal(true).optional(),
});

/** The item keeps its cost so far. Anything that has no counters is returned as it is. */
export function withoutCounters(given: unknown): unknown {
  const { data } = CountedItem.safeParse(given);
  if (data === undefined) return given;
  const { fromStock, printed, spare, coming, printCost, stockCost, toSlice, ...item } = data;
  const parts = fromStock + printed;
  const own = spare === 0 ? printCost : shareOf(printCost, printed, printed + spare);
  return {
    ...item,
    ...(toSlice && { toSlice: Math.max(0, item.wanted - parts - coming) }),
    fixedCost: { ...addCost(own, stockCost), parts },
  };
}
