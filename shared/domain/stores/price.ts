/**
 * Keeps an order's revenue equal to what its buyer paid in the store. Until its first shipment, its prices
 * follow the store's. After that they are fixed, and any difference is recorded as a refund on the day that
 * it becomes known, so that reports for earlier days do not change.
 */
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import { edit } from '../handler.ts';
import { linePriceOf, paidFor, paidOf, splitCents } from '../orders/price.ts';
import { type NewRefund, withRefunds } from '../orders/refunds.ts';
import { type Order, type OrderLine, refundedCentsOf, soldUnits } from '../orders/schema.ts';
import { undecidedOf } from '../orders/undecided.ts';
import type { Draft } from '../state/draft.ts';
import { fnv1a } from '../state/fnv.ts';
import { chargesEarned, earnedOf, goodsEarned, refundsIn, withOnlyUnits } from './payment.ts';
import type { PaidLine, Payment } from './schema.ts';

const linesByKey = ({ lines }: Order) => Map.groupBy(lines, ({ storeKey }) => storeKey);

/**
 * What a line was sold for. If 1 of 3 units at 10.00 was refunded and has left the order, that is 20.00, with no refund
 * left to record.
 */
function saleOf(
  { quantity, refundedUnits, cents, refundedCents }: PaidLine,
  ourLines: readonly OrderLine[],
): number {
  const removedUnits = clamp(quantity - sumBy(ourLines, soldUnits), 0, refundedUnits);
  return cents - Math.min(refundedCents, Math.round((cents * removedUnits) / Math.max(1, quantity)));
}

/** Sets a line's discount so that its units which are not cancelled bring in `cents`. */
function withSale(line: OrderLine, cents: number): OrderLine {
  if (soldUnits(line) === 0) return line;
  const whole = Math.round((cents * line.quantity) / soldUnits(line));
  const priceCents = line.priceCents ?? Math.round(whole / line.quantity);
  return { ...line, priceCents, discountCents: priceCents * line.quantity - whole };
}

/**
 * Gives the order the store's prices. Its discount offsets any work or lines that a person has added or removed, so
 * that it earns what was paid.
 */
function withPrices(order: Order, payment: Payment): Order {
  const byKey = linesByKey(order);
  const priced = new Map<OrderLine, OrderLine>();
  let salesCents = 0;
  for (const paid of payment.lines) {
    const ourLines = byKey.get(paid.key) ?? [];
    const sale = saleOf(paid, ourLines);
    const shares = splitCents(sale, ourLines.map(soldUnits));
    for (const [position, line] of ourLines.entries())
      priced.set(line, withSale(line, shares[position] ?? 0));
    salesCents += sale;
  }
  const { currency, shippingCents, setupCents } = payment;
  const lines = order.lines.map((line) => priced.get(line) ?? line);
  const undiscounted = { ...order, lines, currency, shippingCents, setupCents, discountCents: 0 };
  const surplus = sumBy(lines, (line) => paidFor(undiscounted, line)) - salesCents;
  return {
    ...undiscounted,
    discountCents: payment.discountCents + surplus + sumBy(order.work, 'priceCents'),
  };
}

/**
 * The price of the units that the store has refunded and a person has yet to cancel. See
 * `orders/undecided.ts`.
 */
const undecidedCents = (order: Order, key?: string) =>
  sumBy(undecidedOf(order), ({ key: undecidedKey, units, lines }) =>
    (key ?? undecidedKey) === undecidedKey
      ? Math.round((units * sumBy(lines, linePriceOf)) / sumBy(lines, 'quantity'))
      : 0,
  );

/**
 * Splits a refund among the lines that earn more here than in the store. Any remainder is a refund on the
 * whole order.
 */
function placeRefund(order: Order, payment: Payment, cents: number): NewRefund[] {
  const undiscounted = { ...order, discountCents: 0 };
  const earned = new Map(payment.lines.map((paid) => [paid.key, paid.cents - paid.refundedCents]));
  const refunds = Map.groupBy(order.refunds, ({ line }) => line);
  const earnedOn = (line: OrderLine) =>
    paidFor(undiscounted, line) - sumBy(refunds.get(line.id) ?? [], 'cents');
  const gaps = [...linesByKey(order)].flatMap(([key, ourLines]) => {
    if (key === undefined) return [];
    const gap = sumBy(ourLines, earnedOn) - undecidedCents(order, key) - (earned.get(key) ?? 0);
    const shares = splitCents(gap, ourLines.map(soldUnits));
    return ourLines.map(({ id }, position) => ({ line: id, gap: shares[position] ?? 0 }));
  });
  const places = [...gaps, { line: null, gap: cents - sumBy(gaps, 'gap') }].filter(
    ({ gap }) => gap * cents > 0,
  );
  const weights = places.map(({ gap }) => Math.abs(gap));
  const shares = splitCents(cents, weights);
  return places
    .map(({ line }, position) => ({ line, units: 0, cents: shares[position] ?? 0 }))
    .filter((refund) => refund.cents !== 0);
}

/**
 * The refunds to add to an order whose prices may differ from the store's. They never exceed what the store
 * has paid back, so tax that was included in an old price is not mistaken for a refund. They never reverse an
 * earlier refund.
 */
export function missingRefunds(order: Order, payment: Payment): NewRefund[] {
  const paid = paidOf(order) - undecidedCents(order);
  const charges = order.shippingCents + order.setupCents;
  const excess =
    Math.max(0, paid - charges - goodsEarned(payment)) + Math.max(0, charges - chargesEarned(payment));
  const isFullyRefunded = earnedOf(payment) === 0 && (payment.lines.length === 0 || refundsIn(payment) > 0);
  const refunded = isFullyRefunded ? paid : Math.min(paid, excess, refundsIn(payment));
  return placeRefund(order, payment, Math.max(0, refunded - refundedCentsOf(order)));
}

/**
 * The refunds that make an order earn exactly what the store says was paid and not refunded. They are
 * negative if that amount has risen.
 */
function balancingRefunds(order: Order, payment: Payment): NewRefund[] {
  const kept = paidOf(order) - undecidedCents(order) - refundedCentsOf(order);
  return placeRefund(order, payment, kept - Math.max(0, earnedOf(payment)));
}

/** Leaves out the items that are not printed, and the units that were shipped before PrintRaft heard of them. */
function paymentForOurUnits({ source }: Order, payment: Payment): Payment {
  if (!source?.lines.length) return payment;
  const seen = new Map(source.lines.map(({ key, shipped }) => [key, shipped]));
  return withOnlyUnits(payment, ({ key, quantity }) => quantity - (seen.get(key) ?? quantity));
}

/**
 * Brings an order's prices and refunds in line with the store's payment. Amounts that a person has typed stay until
 * that payment changes.
 */
export function followPayment(draft: Draft, order: Order, given: Payment, modifiedAt: number): void {
  const { id, source, shipments, state } = order;
  if (state === 'cancelled' && shipments.length === 0) return;
  const payment = paymentForOurUnits(order, given);
  const undecidedUnits = sumBy(undecidedOf(order), 'units');
  const paymentChecksum = fnv1a(JSON.stringify([payment, undecidedUnits])).toString(36);
  if (source?.paymentChecksum === paymentChecksum) return;
  const isRepriced = shipments.length === 0 && Boolean(source?.lines.length);
  const priced = isRepriced ? withPrices(order, payment) : order;
  const hasStorePrices = isRepriced || source?.hasStorePrices === true;
  // A cancelled order does not earn the units that it will not ship, even if the store has yet to refund
  // them.
  const refunds = (hasStorePrices && state !== 'cancelled' ? balancingRefunds : missingRefunds)(
    priced,
    payment,
  );
  edit(draft, 'orders', id, {
    ...withRefunds(priced, refunds, draft.at),
    source: source && {
      ...source,
      paymentChecksum,
      hasStorePrices,
      modifiedAt: Math.min(modifiedAt, draft.at),
    },
  });
}
