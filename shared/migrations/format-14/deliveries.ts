/** Splits what an item of format 13 held into what its customer has, and what is set aside. */
import { sumBy } from '../../lib/arrays.ts';
import { countOf, type OldItem, type OldOrder, type Stock } from './old-records.ts';

/** `shipped` includes `returned`, which is to be replaced. */
export type ItemParts = Readonly<{ shipped: Stock; returned: Stock; allocated: Stock }>;

/** The parts from `from` up to `to`. */
function slice(stock: Stock, from: number, to: number): Stock {
  let end = 0;
  return stock.flatMap((entry) => {
    const start = end;
    end += entry.quantity;
    const quantity = Math.min(to, end) - Math.max(from, start);
    return quantity > 0 ? { ...entry, quantity } : [];
  });
}

/** Parts whose colour is no longer recorded are taken to be like the item's others. */
function alike({ held, material }: OldItem, quantity: number): Stock {
  return quantity > 0 ? [{ ...(held[0] ?? { material, colours: [] }), quantity }] : [];
}

function withMore(stock: Stock, item: OldItem, quantity: number): Stock {
  const [first, ...others] = stock;
  return first ? [{ ...first, quantity: first.quantity + quantity }, ...others] : alike(item, quantity);
}

/**
 * How many parts the customer of a reopened order has. Those kept their fixed cost, if they had one. Otherwise it is all but
 * the latest rejection.
 */
function keptOf({ rejects }: OldOrder, item: OldItem, position: number): number {
  const latest = rejects.at(-1);
  const rejected = latest?.item === position ? countOf(latest.parts) : 0;
  const kept = item.fixedCost?.parts || item.wanted - rejected;
  return Math.max(0, Math.min(kept, countOf(item.held)));
}

const isReopened = ({ state, deliveredAt }: OldOrder) =>
  deliveredAt !== null && (state === 'open' || state === 'ready');

/** Format 13 did not record what the customer of a reopened order has, even if it was then cancelled. */
export const needsCheck = ({ state, deliveredAt }: OldOrder) => deliveredAt !== null && state !== 'delivered';

export function partsOfItems(order: OldOrder): ItemParts[] {
  const { items } = order;
  if (order.deliveredAt === null)
    return items.map(({ held }) => ({ shipped: [], returned: [], allocated: held }));
  if (!isReopened(order))
    return items.map((item) => ({
      shipped: withMore(item.held, item, Math.max(0, item.wanted - countOf(item.held))),
      returned: [],
      allocated: [],
    }));
  const kept = items.map((item, position) => keptOf(order, item, position));
  // The order was reopened, so something came back. A rejection through its job has left no record of what.
  const first = items.findIndex(({ wanted }) => wanted > 0);
  if (first >= 0 && sumBy(kept, Number) === sumBy(items, 'wanted')) kept[first] = (kept[first] ?? 1) - 1;
  return items.map((item, position) => {
    const count = kept[position] ?? 0;
    return {
      shipped: withMore(slice(item.held, 0, count), item, item.wanted - count),
      returned: alike(item, item.wanted - count),
      allocated: slice(item.held, count, Infinity),
    };
  });
}
