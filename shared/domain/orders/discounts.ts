/** Keeps a discount within the price that it is taken from. */
import type { Refusal } from '../results.ts';
import { discountableOf, isPriced, listPriceOf } from './price.ts';
import type { Order, OrderLine } from './schema.ts';

const excessOfLine = (line?: OrderLine) =>
  line && line.priceCents !== null ? Math.max(0, line.discountCents - listPriceOf(line)) : 0;

const excessOfOrder = (order?: Order) =>
  order && isPriced(order) ? Math.max(0, order.discountCents - discountableOf(order)) : 0;

/**
 * Refuses 25.00 off an order or a line of 20.00.
 * @param before the order before an edit. What it had too much already does not stand in the way.
 */
export function checkDiscounts(order: Order, before?: Order): Refusal | null {
  const old = new Map(before?.lines.map((line) => [line.id, line]));
  const line = order.lines.find((edited) => excessOfLine(edited) > excessOfLine(old.get(edited.id)));
  if (line) {
    const params = { askedCents: line.discountCents, mostCents: listPriceOf(line), name: line.name };
    return { code: 'discountTooHigh', params };
  }
  const params = { askedCents: order.discountCents, mostCents: discountableOf(order) };
  return excessOfOrder(order) > excessOfOrder(before) ? { code: 'discountTooHigh', params } : null;
}
