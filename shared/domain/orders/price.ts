/** What a customer pays for an order, and for each of its units. All amounts are whole cents, without tax. */
import { sum, sumBy } from '../../lib/arrays.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import { type Order, type OrderLine, refundedCentsOf, shippedUnits } from './schema.ts';

/**
 * The share of `cents` for units `from` + 1 to `to`, out of `total` units. Rounding the running total makes
 * the shares add up: 1.00 over 3 units is 0.33, 0.34 and 0.33.
 */
export const shareOf = (cents: number, from: number, to: number, total: number): number =>
  Math.round((cents * to) / total) - Math.round((cents * from) / total);

/** Splits an amount in proportion to the weights, or equally if none is above 0. 1.00 by 1:1:1 is 0.33, 0.34 and 0.33. */
export function splitCents(cents: number, given: readonly number[]): number[] {
  const weights = given.some((weight) => weight > 0) ? given : given.map(() => 1);
  const total = sumBy(weights, (weight) => weight);
  let weighed = 0;
  return weights.map((weight) => shareOf(cents, weighed, (weighed += weight), total));
}

export const listPriceOf = ({ priceCents, quantity }: OrderLine): number => (priceCents ?? 0) * quantity;

/** A line's list price less its own discount. */
export const linePriceOf = (line: OrderLine): number => Math.max(0, listPriceOf(line) - line.discountCents);

/** The set-up fee and the order's `work`, such as design or finishing. */
export const workCentsOf = ({ setupCents, work }: Order): number => setupCents + sumBy(work, 'priceCents');

/** What the customer pays on top of the order's lines: set-up, work and shipping. */
export const chargesOf = (order: Order): number => workCentsOf(order) + order.shippingCents;

/** What the order's discount is taken from: everything but shipping. */
export const discountableOf = (order: Order): number => sumBy(order.lines, linePriceOf) + workCentsOf(order);

/**
 * What all units of each line bring in, by line id. A line keeps its own discount, and the order's is split by list price:
 * with 5.00 off the order, lines of 10.00 and 40.00 bring in 9.00 and 36.00.
 */
export const netPricesOf = weakMemo((order: Order): ReadonlyMap<number, number> => {
  const { lines } = order;
  const discount = Math.min(order.discountCents, discountableOf(order));
  const shares = splitCents(discount, lines.map(listPriceOf));
  return new Map(lines.map((line, position) => [line.id, linePriceOf(line) - (shares[position] ?? 0)]));
});

/**
 * Moves the order's discount onto its lines, so that editing one line does not change what a shipped one has earned.
 * With 5.00 off lines of 10.00 and 40.00, the first keeps its 1.00 off when the second is removed.
 */
export function withDiscountOnLines(before: Order, after: Order): Order {
  const shares = new Map(
    before.lines.map((line) => [
      line.id,
      linePriceOf(line) - Math.max(0, netPricesOf(before).get(line.id) ?? 0),
    ]),
  );
  return {
    ...after,
    lines: after.lines.map((line) => ({
      ...line,
      discountCents: line.discountCents + (shares.get(line.id) ?? 0),
    })),
    discountCents: after.discountCents - sum(shares.values()),
  };
}

/** What units `from` + 1 to `to` of a line bring in, after discounts. */
export const priceOfUnits = (order: Order, line: OrderLine, from: number, to: number): number =>
  shareOf(netPricesOf(order).get(line.id) ?? 0, from, to, line.quantity);

/** What the customer pays for a line. If an order is cancelled after 4 of 10 were shipped, that is the price of 4. */
export function paidFor(order: Order, line: OrderLine): number {
  const isCutShort = order.state === 'cancelled' && order.shipments.length > 0;
  return priceOfUnits(
    order,
    line,
    0,
    isCutShort ? shippedUnits(order, line) : line.quantity - line.cancelled,
  );
}

/** What the customer pays before refunds, with work and shipping. */
export const paidOf = (order: Order, lines = order.lines): number =>
  sumBy(lines, (line) => paidFor(order, line)) + chargesOf(order);

/** What was paid and has not been paid back. */
export const refundableOf = (order: Order): number => paidOf(order) - refundedCentsOf(order);

export const isPriced = ({ lines }: Order): boolean => lines.every(({ priceCents }) => priceCents !== null);

/** What was paid, after discounts and refunds. If a line has no price, `cents` is what is known. */
export function priceOf(order: Order) {
  const cents = refundableOf(order);
  const complete = isPriced(order);
  return { cents: complete || cents > 0 ? cents : null, complete };
}

/** The tax that is added to a quote's price, in cents. */
export const taxOf = (order: Order): number =>
  Math.round(((priceOf(order).cents ?? 0) * (order.taxPercent ?? 0)) / 100);

/**
 * Adjusts the discounts of an edited store order so that it still earns what the buyer paid. If a third hook
 * is added to an order that paid 20.00 for two, the line gets a discount of 10.00. The total changes only if
 * a person types a discount or fills in a missing price.
 */
export function withSamePayment(before: Order, after: Order): Order {
  const oldLines = new Map(before.lines.map((line) => [line.id, line]));
  const keptIds = new Set(after.lines.map(({ id }) => id));
  const added = after.lines.filter(({ id }) => !oldLines.has(id));
  const dropped = before.lines.filter(({ id }) => !keptIds.has(id));
  // A line that is split keeps its prices: 3 tags for 30.00 that get a line each still bring in 10.00 each.
  const priceOfSku = (lines: readonly OrderLine[], sku: string | null) =>
    sumBy(lines, (line) => (line.sku === sku ? linePriceOf(line) : 0));
  const isSplit = ({ sku }: OrderLine) => sku !== null && priceOfSku(dropped, sku) === priceOfSku(added, sku);
  const removed = dropped.filter((line) => !isSplit(line));
  const lines = after.lines.map((line) => {
    if (!oldLines.has(line.id) && isSplit(line) && line.priceCents !== null) return line;
    // Changing a line's colour replaces the line, so an added line takes over the payment of a removed one.
    const earlier = oldLines.get(line.id) ?? removed.shift();
    const isDiscountTyped =
      line.discountCents !== (oldLines.get(line.id)?.discountCents ?? 0) &&
      line.discountCents !== earlier?.discountCents;
    if (isDiscountTyped || earlier?.priceCents === null) return line;
    const priceCents = line.priceCents ?? earlier?.priceCents ?? 0;
    return {
      ...line,
      priceCents,
      discountCents: priceCents * line.quantity - (earlier ? linePriceOf(earlier) : 0),
    };
  });
  return { ...after, lines, discountCents: after.discountCents - sumBy(removed, linePriceOf) };
}
