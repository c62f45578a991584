/**
 * The bought parts of orders. They are no items: they have no jobs, an order is ready without them, and they stay in
 * stock until their units are shipped.
 */
import { addTo } from '../../lib/maps.ts';
import { edit } from '../handler.ts';
import type { Part, Shop } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { dueUnits, isActive, type Order, shippedUnits } from './schema.ts';
import { boughtPartsIn } from './shipment-schema.ts';

/** The bought parts that the order's cost leaves out, since they have no price. */
export function unpricedPartsOf({ parts }: Pick<Shop, 'parts'>, order: Order): Part[] {
  const used = [
    ...order.lines.flatMap(
      (line) => (line.cancelled + shippedUnits(order, line) < line.quantity && line.boughtParts) || [],
    ),
    ...order.shipments.flatMap(boughtPartsIn).filter(({ unitMillicents }) => unitMillicents === null),
  ];
  return [...new Set(used.map(({ part }) => part))]
    .flatMap((part) => parts.get(part) ?? [])
    .filter(({ bought }) => bought?.priceCents === null);
}

/** What the open and ready ones among the orders will still take from stock, by part. */
export function boughtPartsNeeded(orders: Iterable<Order>): ReadonlyMap<Id, number> {
  const needed = new Map<Id, number>();
  for (const order of orders)
    for (const line of isActive(order) ? order.lines : [])
      for (const { part, quantity } of dueUnits(order, line) > 0 ? (line.boughtParts ?? []) : [])
        addTo(needed, part, quantity * dueUnits(order, line));
  return needed;
}

export function retireIfBought(draft: Draft, id: Id): void {
  const bought = draft.get('parts', id)?.bought;
  if (bought) edit(draft, 'parts', id, { bought: { ...bought, retired: true } });
}
