/** Checks that a discount is no larger than the price that it is taken from. */
import type { Refusal } from '../results.ts';
import { discountableOf, isPriced, listPriceOf } from './price.ts';
import type { Order, OrderLine } from './schema.ts';

const excessOfLine = (line?: OrderLine) =>
  line && line.priceCents !== null ? Math.max(0, line.discountCents - listPriceOf(line)) : 0;

const excessOfOrder = (order?: Order) =>
  order && isPriced(order) ? Math.max(0, order.discountCents - discountableOf(order)) : 0;

/**
 * Refuses a discount above its price, such as 25.00 off an order or a line of 20.00.
 * @param before the order before an edit. A discount that was already too high is refused only if the edit makes the
 * excess larger.
 */
export function checkDiscounts(order: Order, before?: Order): Refusal | null {
  const oldLines = new Map(before?.lines.map((line) => [line.id, line]));
  const line = order.lines.find((edited) => excessOfLine(edited) > excessOfLine(oldLines.get(edited.id)));
  if (line) {
    const params = { askedCents: line.discountCents, mostCents: listPriceOf(line), name: line.name };
    return { code: 'discountTooHigh', params };
  }
  const params = { askedCents: order.discountCents, mostCents: discountableOf(order) };
  return excessOfOrder(order) > excessOfOrder(before) ? { code: 'discountTooHigh', params } : null;
}
