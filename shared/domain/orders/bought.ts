/**
 * The bought parts of orders. Unlike printed parts, they have no items and no jobs. An order is ready without them, and
 * they stay in stock until their units are shipped.
 */
import { edit } from '../handler.ts';
import type { Part, Shop } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { type Order, shippedUnits } from './schema.ts';
import { boughtPartsIn } from './shipment-schema.ts';

/** The bought parts that are missing from the order's cost because they have no price. */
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

export function retireIfBought(draft: Draft, id: Id): void {
  const bought = draft.get('parts', id)?.bought;
  if (bought) edit(draft, 'parts', id, { bought: { ...bought, retired: true } });
}
