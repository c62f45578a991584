/** Shares out the lots of an export's parts. An import adds a part's stock first, and each order's parts later. */
import { takeLots } from '../domain/inventory/lots.ts';
import type { State } from '../domain/model.ts';
import type { Lots } from '../domain/parts/lot-schema.ts';
import { countOf, type Stock } from '../domain/parts/stock.ts';

/** The lots of a part's `stock`, or of an item's `allocated`. */
export type DealtLots = ReadonlyMap<object, Lots>;

/** Deals alike each time, since a large file is imported in several goes. */
export function dealLots({ parts, orders }: State): DealtLots {
  const left = new Map([...parts.values()].map(({ id, lots }) => [id, lots]));
  const dealt = new Map<object, Lots>();
  function deal(owner: object, part: string, stock: Stock): void {
    const { taken, rest } = takeLots(left.get(part) ?? [], countOf(stock));
    dealt.set(owner, taken);
    left.set(part, rest);
  }
  for (const part of parts.values()) deal(part, part.id, part.stock);
  for (const { items } of orders.values())
    for (const item of items) if (item.allocated.length > 0) deal(item, item.part, item.allocated);
  return dealt;
}
