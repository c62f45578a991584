/**
 * The bought parts of products and orders. They are no items: they have no jobs, an order is ready without them, and they
 * stay in stock until it is delivered.
 */
import { addTo } from '../../lib/maps.ts';
import { edit } from '../handler.ts';
import type { Part, Shop } from '../model.ts';
import type { BoughtQuantity } from '../parts/bought-schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { totalsOf } from '../catalogue/bought-parts.ts';
import { unitMillicentsOf } from './cost.ts';
import { isActive, type Order, type OrderLine } from './schema.ts';

/** The bought parts that the lines take in all. */
const boughtPartsOf = (lines: readonly OrderLine[]): BoughtQuantity[] =>
  totalsOf(
    lines.flatMap(({ boughtParts = [], quantity: units }) =>
      boughtParts.map(({ part, quantity }) => ({ part, quantity: quantity * units })),
    ),
  );

const deliveredOf = ({ deliveredParts }: Order, id: Id) => deliveredParts.find(({ part }) => part === id);

/** The bought parts that the order's cost leaves out, since they have no price. */
export const unpricedPartsOf = ({ parts }: Pick<Shop, 'parts'>, order: Order): Part[] =>
  boughtPartsOf(order.lines)
    .flatMap(({ part }) => parts.get(part) ?? [])
    .filter((part) => (deliveredOf(order, part.id)?.unitMillicents ?? unitMillicentsOf(part)) === null);

/** What the open and ready ones among the orders will still take from stock, by part. */
export function boughtPartsNeeded(orders: Iterable<Order>): ReadonlyMap<Id, number> {
  const needed = new Map<Id, number>();
  for (const order of orders)
    for (const { part, quantity } of isActive(order) ? boughtPartsOf(order.lines) : []) {
      const rest = quantity - (deliveredOf(order, part)?.quantity ?? 0);
      if (rest > 0) addTo(needed, part, rest);
    }
  return needed;
}

/**
 * Takes a delivered order's bought parts from stock and fixes their price, or puts them back if its delivery was undone.
 * The customer keeps them while printed parts are replaced.
 */
export function bookBoughtParts(draft: Draft, id: Id): void {
  const order = draft.get('orders', id) as Order;
  const isDelivered = order.state === 'delivered';
  if (!isDelivered && order.deliveredAt !== null) return;
  const deliveredParts = (isDelivered ? boughtPartsOf(order.lines) : []).map(({ part, quantity }) => ({
    part,
    quantity,
    unitMillicents: deliveredOf(order, part)?.unitMillicents ?? unitMillicentsOf(draft.get('parts', part)),
  }));
  const taken = deliveredParts.map(({ part, quantity }) => ({ part, quantity: -quantity }));
  for (const { part, quantity } of totalsOf([...order.deliveredParts, ...taken])) {
    const bought = draft.get('parts', part)?.bought;
    if (bought) edit(draft, 'parts', part, { bought: { ...bought, stock: bought.stock + quantity } });
  }
  edit(draft, 'orders', id, { deliveredParts });
}

export function retireIfBought(draft: Draft, id: Id): void {
  const bought = draft.get('parts', id)?.bought;
  if (bought) edit(draft, 'parts', id, { bought: { ...bought, retired: true } });
}
