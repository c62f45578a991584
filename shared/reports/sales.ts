/** Splits the orders that were delivered in a period into what each line has brought in, cost and taken to print. */
import type { ProfitReport } from '../contract/profit.ts';
import { goodPartsOn } from '../domain/jobs/parts.ts';
import type { Order, State } from '../domain/model.ts';
import { feeOf, labourOf, priceOf } from '../domain/orders/charges.ts';
import { goodPartsOf, type OrderItem, type OrderLine } from '../domain/orders/schema.ts';
import { type Amount, costOfOrder, costsOfLine } from '../domain/costing/summary.ts';
import { findPart } from '../domain/parts/plates.ts';
import { printingSpan } from '../domain/prints/cost.ts';
import { estimateOf } from '../domain/prints/duration.ts';
import { isUndoneStart } from '../domain/prints/lookup.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { sumBy } from '../lib/arrays.ts';
import { getOrAdd } from '../lib/maps.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { allOrders, allPrints } from './history.ts';
import type { Span } from './period.ts';
import { jobOf } from './report.ts';

/** Amounts are in whole cents, and add up to the order's. `printMs` is null if it is not known. */
export type LineSale = Readonly<{
  line: OrderLine;
  income: Amount;
  cost: Amount;
  printMs: number | null;
  missing: ProfitReport['missing'];
}>;

export type Sale = Readonly<{ order: Order; at: number; lines: readonly LineSale[] }>;

/** Rounds the running total, so that the shares add up. They are equal if no weight is known. */
function split(cents: number, given: readonly number[]): number[] {
  const weights = given.some((weight) => weight > 0) ? given : given.map(() => 1);
  const total = sumBy(weights, (weight) => weight);
  let weighed = 0;
  let shared = 0;
  return weights.map((weight) => {
    weighed += weight;
    const share = Math.round((cents * weighed) / total) - shared;
    shared += share;
    return share;
  });
}

/** What concerns the whole order, such as its discount and fees, is shared among the lines by their price. */
function splitOrder(shop: State, order: Order, printMsOf: (item: OrderItem) => number | null): LineSale[] {
  const settings = settingsOf(shop);
  const items = Map.groupBy(order.items, ({ line }) => line);
  const prices = order.lines.map(({ priceCents, quantity }) => (priceCents ?? 0) * quantity);
  const incomes = split(priceOf(order).cents ?? 0, prices);
  const fee = feeOf(settings, order);
  const fees = split(fee ?? 0, prices);
  const amounts = order.lines.map((line) => costsOfLine(shop, order, line, items.get(line.id) ?? []));
  const costs = split(
    (costOfOrder(shop, order).cents ?? 0) - (fee ?? 0),
    amounts.map((ofLine) => sumBy(ofLine, ({ cents }) => cents ?? 0)),
  );
  return order.lines.map((line, n) => {
    const lacksRate = labourOf(settings, order, line, shop.products.get(line.product ?? '')) === null;
    const gaps = sumBy(amounts[n] ?? [], ({ complete }) => Number(!complete));
    const times = (items.get(line.id) ?? []).map(printMsOf);
    return {
      line,
      income: { cents: incomes[n] ?? 0, complete: line.priceCents !== null },
      cost: { cents: (costs[n] ?? 0) + (fees[n] ?? 0), complete: gaps === 0 && fee !== null },
      printMs: times.includes(null) ? null : sumBy(times, (ms) => ms ?? 0),
      missing: [
        line.priceCents === null && ('price' as const),
        gaps > Number(lacksRate) && ('parts' as const),
        lacksRate && ('labourRate' as const),
        fee === null && priceOf(order).complete && ('storeFees' as const),
      ].filter((gap) => gap !== false),
    };
  });
}

/** The prints for orders and stock, the latest to end first. */
function* printsUntil(shop: State, end: number) {
  const prints = [];
  for (const print of allPrints(shop)) {
    yield;
    const { endedAt, bookedCost } = print;
    if (bookedCost === null || endedAt === null || endedAt >= end || isUndoneStart(print)) continue;
    const job = jobOf(shop, print);
    const span = printingSpan(print, job, endedAt);
    const part = findPart(shop, job?.part)?.id;
    const good = goodPartsOn(print);
    // No plate is finished within a minute, so this one was recorded afterwards.
    const isUntimed = good > 0 && span.end - span.start < MINUTE_MS;
    const ms = isUntimed ? (estimateOf(print, job) ?? 0) * 1_000 : span.end - span.start;
    prints.push({ endedAt, part, ms, good });
  }
  return prints.sort((a, b) => b.endedAt - a.endedAt);
}

/**
 * Yields the sales, oldest first, and undefined in between so that other work can run. Like its cost, a part's print time
 * is the average up to the delivery, with failed prints.
 */
export function* salesIn(shop: State, { start, end }: Span): Generator<Sale | undefined> {
  const delivered: Omit<Sale, 'lines'>[] = [];
  for (const order of allOrders(shop)) {
    const at = order.state === 'cancelled' ? null : order.deliveredAt;
    if (at !== null && at >= start && at < end) delivered.push({ order, at });
    yield;
  }
  if (delivered.length === 0) return;
  const prints = yield* printsUntil(shop, end);
  const totals = new Map<string | undefined, { ms: number; good: number }>();
  const printMsOf = (item: OrderItem) => {
    const { ms = 0, good = 0 } = totals.get(findPart(shop, item.part)?.id ?? '') ?? {};
    return good === 0 && goodPartsOf(item) > 0 ? null : (ms * goodPartsOf(item)) / Math.max(1, good);
  };
  for (const { order, at } of delivered.sort((a, b) => a.at - b.at)) {
    for (let print = prints.at(-1); print && print.endedAt <= at; print = prints.at(-1)) {
      const total = getOrAdd(totals, print.part, () => ({ ms: 0, good: 0 }));
      total.ms += print.ms;
      total.good += print.good;
      prints.pop();
    }
    yield { order, at, lines: splitOrder(shop, order, printMsOf) };
  }
}
