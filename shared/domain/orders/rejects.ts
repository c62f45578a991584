/** Takes bad parts back from one order, whichever prints made them. */
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { countOf, negated, take, withEntries } from '../parts/stock.ts';
import { RejectReason } from '../prints/rejects.ts';
import { Count, Parts } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { asDelivered } from '../inventory/booking.ts';
import { countPrinted, withHeld } from './cost.ts';
import { goodPartsOf, type Order } from './schema.ts';

export const rejectOrderParts = command(
  {
    permission: 'prints.control',
    summary: 'Write off bad parts of an order, and replace them. This reopens an order that was delivered.',
    sets: ['orders.rejects'],
  },
  ById.extend({
    item: Count.default(0).meta({ description: "A position in the order's `items`, from 0." }),
    parts: Parts,
    reason: RejectReason,
  }),
  (draft, { id, item, parts, reason }) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    const found = order.items[item];
    const held = found ? goodPartsOf(found) : 0;
    if (found === undefined || parts > held) return refuse({ code: 'notHeld', params: { order: id, held } });
    return setRejects(draft, order, [
      ...order.rejects,
      { item, parts: take(found.held, parts).taken, reason },
    ]);
  },
);

/** Stores a list of rejections that is one longer or shorter than the order's, and moves the parts of that one. */
export function setRejects(draft: Draft, order: Order, rejects: Order['rejects']): CommandResult {
  const isAdded = rejects.length > order.rejects.length;
  const { item: position = 0, parts = [] } = (isAdded ? rejects : order.rejects).at(-1) ?? {};
  const item = order.items[position];
  const count = countOf(parts);
  const held = withEntries(item?.held ?? [], isAdded ? negated(parts) : parts);
  if (item === undefined || (isAdded && countOf(held) !== goodPartsOf(item) - count))
    return refuse({ code: 'changedSince', params: { kind: 'order', id: order.id } });
  countPrinted(draft, item.part, isAdded ? -count : count);
  const next = { ...order, rejects, items: order.items.with(position, withHeld(item, held)) };
  draft.put('orders', isAdded ? next : asDelivered(next));
  return accept(order.id);
}
