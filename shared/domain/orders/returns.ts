/** Takes shipped parts back from a customer. */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { clamp } from '../../lib/numbers.ts';
import { ById, command, edit, notFound, refuse } from '../handler.ts';
import { restoreLots, setLots } from '../inventory/adjustments.ts';
import { withdrawStock } from '../inventory/booking.ts';
import { commonLots, countOfLots, joinLots, negatedLots, takeLots } from '../inventory/lots.ts';
import { addStock } from '../inventory/stock.ts';
import { getPart } from '../parts/plates.ts';
import { canBeStocked } from '../parts/schema.ts';
import { countOf, negated, sameAs, take, withEntries } from '../parts/stock.ts';
import { RejectReason } from '../prints/rejects.ts';
import { Price } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { wrongState } from './handlers.ts';
import type { Parcel } from './parcel.ts';
import { listPriceOf, netPricesOf, paidFor, refundableOf, splitCents } from './price.ts';
import { addRefunds } from './refunds.ts';
import { nextNumberOf, type Order } from './schema.ts';
import type { Return, ShippedParts } from './shipment-schema.ts';
import { ItemQuantities } from './shipping.ts';

/**
 * The parts of an item that were shipped and not returned, with a row for each version of the part, oldest
 * first.
 */
export function keptByCustomer({ shipments, returns }: Order, item: number): ShippedParts[] {
  const rowsIn = (records: readonly Pick<Return, 'items'>[]) =>
    records.flatMap(({ items }) => items).filter((row) => row.item === item);
  const returned = rowsIn(returns).map((row) => ({
    ...row,
    parts: negated(row.parts),
    lots: negatedLots(row.lots),
  }));
  return [...Map.groupBy([...rowsIn(shipments), ...returned], ({ part }) => part)].map(([part, rows]) => ({
    item,
    part,
    parts: withEntries(
      [],
      rows.flatMap(({ parts }) => parts),
    ),
    lots: joinLots(...rows.map(({ lots }) => lots)),
  }));
}

export const countKept = (order: Order, item: number): number =>
  sumBy(keptByCustomer(order, item), ({ parts }) => countOf(parts));

function returnedRows(order: Order, item: number, count: number): ShippedParts[] {
  let left = count;
  return keptByCustomer(order, item).flatMap((row) => {
    const parts = take(row.parts, left).taken;
    left -= countOf(parts);
    return parts.length > 0 ? { ...row, parts, lots: takeLots(row.lots, countOf(parts)).taken } : [];
  });
}

/** The order's items with a return's replacements added, or subtracted if `sign` is -1. */
export const withReplacements = ({ items }: Order, { items: rows, replace }: Return, sign: 1 | -1) =>
  items.map((item, position) => {
    const count = sumBy(rows, (row) => (replace && row.item === position ? countOf(row.parts) : 0));
    return count === 0 ? item : { ...item, replacements: item.replacements + sign * count };
  });

/**
 * Stores a return. If 1 of 8 shipped parts is to be replaced, 1 is due again. The cost of a scrapped part stays with
 * the order, and that of a restocked one goes back to the stock.
 */
export function addReturn(draft: Draft, order: Order, returned: Return): CommandResult {
  if (returned.replace && order.state === 'cancelled') return wrongState(order);
  for (const { item, part: id, parts, lots } of returned.restock ? returned.items : []) {
    const part = getPart(draft, id);
    if (part === undefined || !canBeStocked(part))
      return refuse({ code: 'notForStock', params: { name: order.items[item]?.name ?? '' } });
    addStock(draft, id, parts);
    restoreLots(draft, id, lots);
  }
  const items = withReplacements(order, returned, 1);
  return edit(draft, 'orders', order.id, { items, returns: [...order.returns, returned] });
}

/** Removes an order's latest return. That is refused once its restocked parts are no longer on hand. */
export function removeReturn(draft: Draft, { id }: Order, returned: Return): CommandResult {
  for (const { part: partId, parts, lots } of returned.restock ? returned.items : []) {
    const missing = sumBy(parts, (entry) => withdrawStock(draft, partId, entry.quantity, sameAs(entry)));
    const part = getPart(draft, partId);
    if (part === undefined || missing > 0 || countOfLots(commonLots(part.lots, lots)) < countOfLots(lots))
      return refuse({ code: 'changedSince', params: { kind: 'part', id: partId } });
    setLots(draft, part, joinLots(part.lots, negatedLots(lots)));
  }
  const order = draft.get('orders', id) as Order;
  const items = withReplacements(order, returned, -1);
  return edit(draft, 'orders', id, { items, returns: order.returns.slice(0, -1) });
}

/** Records a return. It is refused if more parts come back than the customer has. */
export function returnParts(
  draft: Draft,
  order: Order,
  quantities: Parcel['replacements'],
  choices: Pick<Return, 'restock' | 'replace' | 'reason'>,
): CommandResult {
  for (const { item, parts } of quantities) {
    const name = order.items[item]?.name;
    if (name === undefined) return refuse({ code: 'noSuchItem', params: { item } });
    const most = countKept(order, item);
    if (parts > most) return refuse({ code: 'tooManyToReturn', params: { name, asked: parts, most } });
  }
  const items = quantities.flatMap(({ item, parts }) => returnedRows(order, item, parts));
  return addReturn(draft, order, { number: nextNumberOf(order), at: draft.at, items, ...choices });
}

/**
 * What the returned parts were sold for, by line id, in fractional cents. A line's price is shared equally among its
 * parts: the shade of a lamp for 30.00 that has a shade and a foot is worth 15.00.
 */
function priceOfParts(order: Order, quantities: Parcel['replacements']): Map<number, number> {
  const prices = new Map<number, number>();
  for (const { item, parts } of quantities) {
    const line = order.lines.find(({ id }) => id === order.items[item]?.line);
    if (line === undefined) continue;
    const total = line.quantity * sumBy(order.items, (other) => (other.line === line.id ? other.perUnit : 0));
    addTo(prices, line.id, ((netPricesOf(order).get(line.id) ?? 0) * parts) / total);
  }
  return prices;
}

/**
 * What returned parts were sold for, less their share of earlier refunds, in cents. If 4 lids were sold at 10.00 each
 * and 8.00 has been refunded, a lid is worth 8.00. If 10.00 was refunded for a lid that came back, the other 3 are
 * still worth 10.00 each.
 */
export function suggestedRefund(order: Order, quantities: Parcel['replacements']): number {
  const refundsOn = (id: number | null) =>
    sumBy(order.refunds, ({ line, cents }) => (line === id ? cents : 0));
  const orderRefundShares = splitCents(refundsOn(null), order.lines.map(listPriceOf));
  const givenBack = order.returns
    .flatMap(({ replace, items }) => (replace ? [] : items))
    .map(({ item, parts }) => ({ item, parts: countOf(parts) }));
  const prices = priceOfParts(order, quantities);
  const pricesGivenBack = priceOfParts(order, givenBack);
  const cents = sumBy([...order.lines.entries()], ([position, line]) => {
    const keptCents = paidFor(order, line) - (pricesGivenBack.get(line.id) ?? 0);
    const leftCents = paidFor(order, line) - refundsOn(line.id) - (orderRefundShares[position] ?? 0);
    return keptCents > 0 ? (prices.get(line.id) ?? 0) * clamp(leftCents / keptCents, 0, 1) : 0;
  });
  return Math.max(0, Math.min(Math.round(cents), refundableOf(order)));
}

function refundParts(draft: Draft, id: Id, quantities: Parcel['replacements'], cents: number): CommandResult {
  const order = draft.get('orders', id) as Order;
  const prices = priceOfParts(order, quantities);
  const shares = splitCents(cents, [...prices.values()]);
  const refunds = [...prices.keys()].map((line, position) => ({
    line,
    units: 0,
    cents: shares[position] ?? 0,
  }));
  return addRefunds(draft, order, refunds);
}

export const returnOrderParts = command(
  {
    permission: 'jobs.manage',
    summary: 'Take back shipped parts, and replace, refund or restock them.',
    sets: ['orders.returns'],
  },
  ById.extend({
    items: ItemQuantities.refine((rows) => rows.length > 0, 'must not be empty'),
    restock: z
      .boolean()
      .default(false)
      .meta({ description: 'Puts the parts back in stock. Otherwise they are scrapped.' }),
    replace: z
      .boolean()
      .default(false)
      .meta({ description: 'Reopens the order to replace the returned parts.' }),
    refundCents: Price.default(0).meta({
      description: "The refund, without tax. It is booked on the returned parts' lines.",
    }),
    reason: RejectReason.optional(),
  }),
  (draft, { id, items, refundCents, restock, replace, reason = '' }) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    const result = returnParts(draft, order, items, { restock, replace, reason });
    return result.ok && refundCents > 0 ? refundParts(draft, id, items, refundCents) : result;
  },
);
