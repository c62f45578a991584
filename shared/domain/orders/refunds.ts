/** Pays money back. A refund counts on its own day, and refunding units that have not been shipped cancels them. */
import { sumBy } from '../../lib/arrays.ts';
import { ById, command, edit, notFound, refuse } from '../handler.ts';
import { Count, Parts, Price } from '../quantities.ts';
import type { CommandResult, Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { withLines } from './lines.ts';
import { isPriced, paidOf, refundableOf, splitCents } from './price.ts';
import { dueUnits, hasNothingLeft, type Order, refundedCentsOf } from './schema.ts';
import type { Refund } from './shipment-schema.ts';

export type NewRefund = Omit<Refund, 'at'>;

function checkUnits(order: Order, { line: id, units }: NewRefund): Refusal | null {
  const line = order.lines.find((listed) => listed.id === id);
  if (line === undefined) return id === null ? null : { code: 'noSuchLine', params: { line: id } };
  const most = dueUnits(order, line);
  return units > most ? { code: 'tooManyToCancel', params: { name: line.name, asked: units, most } } : null;
}

/** The order with further refunds, at most one for each line. The units that they name are cancelled. */
export function withRefunds(order: Order, refunds: readonly NewRefund[], at: number): Order {
  const cancelled = new Map(refunds.map(({ line, units }) => [line, units]));
  const lines = order.lines.map((line) => ({
    ...line,
    cancelled: line.cancelled + (cancelled.get(line.id) ?? 0),
  }));
  const cancelsOrder = refunds.some(({ units }) => units > 0) && hasNothingLeft({ ...order, lines });
  return {
    ...order,
    ...(cancelsOrder && { state: 'cancelled', cancelledAt: at }),
    ...withLines(order.items, lines),
    refunds: [...order.refunds, ...refunds.map((refund) => ({ at, ...refund }))],
  };
}

/**
 * Refuses to pay back more on some lines than was paid for them and for the order's charges: a line of 10.00 with 4.00
 * for shipping allows 14.00. The order's discount is not deducted, since a store may share it out differently.
 */
function checkLineRefunds(order: Order, refunds: readonly NewRefund[]): Refusal | null {
  const ids = new Set(refunds.filter(({ cents }) => cents > 0).map(({ line }) => line));
  const lines = order.lines.filter(({ id }) => ids.has(id));
  const [first] = lines;
  if (first === undefined || lines.some(({ priceCents }) => priceCents === null)) return null;
  const centsIn = (rows: readonly NewRefund[]) =>
    sumBy(rows, ({ line, cents }) => (line !== null && ids.has(line) ? cents : 0));
  const undiscounted = { ...order, discountCents: Math.min(0, order.discountCents) };
  const askedCents = centsIn(refunds);
  const mostCents = paidOf(undiscounted, lines) - centsIn(order.refunds);
  const params = { askedCents, mostCents, ...(lines.length === 1 && { name: first.name }) };
  return askedCents > mostCents ? { code: 'refundTooHigh', params } : null;
}

/** Stores refunds, at most one for each line, unless that would pay back more than was paid. */
export function addRefunds(draft: Draft, order: Order, given: readonly NewRefund[]): CommandResult {
  const refunds = given.filter(({ units, cents }) => units > 0 || cents !== 0);
  const refusal = refunds.map((refund) => checkUnits(order, refund)).find(Boolean);
  if (refusal) return refuse(refusal);
  const refunded = withRefunds(order, refunds, draft.at);
  const mostCents = refundableOf(order);
  const askedCents = mostCents - refundableOf(refunded);
  // Cancelling the last units is like cancelling the order, which no earlier refund prevents.
  const isCancelling = hasNothingLeft(refunded) && sumBy(refunds, 'cents') <= 0;
  if (askedCents > Math.max(0, mostCents) && isPriced(order) && !isCancelling)
    return refuse({ code: 'refundTooHigh', params: { askedCents, mostCents } });
  const tooHigh = checkLineRefunds({ ...refunded, refunds: order.refunds }, refunds);
  return tooHigh ? refuse(tooHigh) : edit(draft, 'orders', order.id, refunded);
}

/**
 * Cancels what the order has not shipped. If it had been refunded beyond the price of what was shipped, that refund was
 * for the cancelled units, and is corrected: ship 1 of 4 at 10.00, refund 30.00 and cancel, and the sale is 10.00, not
 * -20.00.
 */
export function asCancelled(order: Order, at: number): Order {
  const cancelled: Order = { ...order, state: 'cancelled', cancelledAt: at };
  const cents = Math.min(refundedCentsOf(order), paidOf(order) - paidOf(cancelled));
  if (cents <= 0 || refundableOf(cancelled) >= 0 || !isPriced(order)) return cancelled;
  const byLine = [...Map.groupBy(order.refunds, ({ line }) => line)];
  const shares = splitCents(
    cents,
    byLine.map(([, refunds]) => Math.max(0, sumBy(refunds, 'cents'))),
  );
  const corrections = byLine
    .map(([line], position) => ({ line, units: 0, cents: -(shares[position] ?? 0) }))
    .filter((correction) => correction.cents < 0);
  return withRefunds(cancelled, corrections, at);
}

/** Refuses an accepted edit that has taken the order's price below its refunds: with 40.00 refunded, it cannot be 30.00. */
export function unlessBelowRefunded(draft: Draft, before: Order, result: CommandResult): CommandResult {
  const order = result.ok ? draft.get('orders', before.id) : undefined;
  if (order === undefined || !isPriced(order) || hasNothingLeft(order)) return result;
  const params = { priceCents: paidOf(order), refundedCents: refundedCentsOf(order) };
  const isBelow = params.refundedCents > 0 && refundableOf(order) < Math.min(0, refundableOf(before));
  return isBelow ? refuse({ code: 'belowRefunded', params }) : result;
}

/**
 * Refuses imported refunds that exceed the price of everything that was ordered. Cancelled units count too,
 * so the refunds may exceed the price that a cancellation has left.
 */
export function checkImportedRefunds(order: Order): Refusal | null {
  const lines = order.lines.map((line) => ({ ...line, cancelled: 0 }));
  const params = {
    priceCents: paidOf({ ...order, state: 'open', lines }),
    refundedCents: refundedCentsOf(order),
  };
  return isPriced(order) && params.refundedCents > params.priceCents
    ? { code: 'belowRefunded', params }
    : null;
}

/** Makes an order's refunds add up to a total, by adding the difference today. */
export const setRefunded = (draft: Draft, order: Order, cents: number): CommandResult =>
  addRefunds(draft, order, [{ line: null, units: 0, cents: cents - refundedCentsOf(order) }]);

export const refundOrder = command(
  {
    permission: 'jobs.manage',
    summary: 'Record money that was paid back, or cancel units of a line that have not been shipped.',
    sets: ['orders.refunds'],
  },
  ById.extend({
    line: Count.optional().meta({ description: "The line's `id`. Without it, all lines share the refund." }),
    units: Parts.optional().meta({
      description: 'How many unshipped units of the line to cancel. Their price is taken off the order.',
    }),
    cents: Price.default(0).meta({ description: 'Paid back beyond the price of `units`, without tax.' }),
  }),
  (draft, { id, line = null, units = 0, cents }) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    if (order.state === 'quote')
      return refuse({ code: 'orderState', params: { order: id, state: order.state } });
    if (units === 0 ? cents === 0 : line === null) return refuse({ code: 'emptyRefund', params: {} });
    return addRefunds(draft, order, [{ line, units, cents }]);
  },
);
