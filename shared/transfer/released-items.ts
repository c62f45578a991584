/** Converts an order's items from the form that data folders and exports had up to format 12. */
import { z } from 'zod';
import { Count } from '../domain/quantities.ts';

const BookedCost = z.object({ millicents: z.int(), gaps: z.int() });
type BookedCost = z.output<typeof BookedCost>;
const addCost = (a: BookedCost, b: BookedCost) => ({
  millicents: a.millicents + b.millicents,
  gaps: a.gaps + b.gaps,
});
const shareOf = ({ millicents, gaps }: BookedCost, count: number, of: number) =>
  count === 0 ? { millicents: 0, gaps: 0 } : { millicents: Math.round((millicents * count) / of), gaps };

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
