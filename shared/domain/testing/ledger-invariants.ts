/** The six invariants of parts and money, for any shop: one that a test has driven, or one that was migrated. */
import { sum, sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { DAY_MS } from '../../lib/time.ts';
import { costOfPrint, Costs, totalOf } from '../costing/costs.ts';
import { entriesOfOrder, entriesOfPrint, type Entry, entryOfAdjustment } from '../costing/entries.ts';
import { countOfLots, negatedLots } from '../inventory/lots.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Order, Print, State } from '../model.ts';
import { priceOf } from '../orders/price.ts';
import { neededParts, shippedUnits } from '../orders/schema.ts';
import { countOf } from '../parts/stock.ts';
import { MILLICENTS_PER_CENT } from '../prints/prices.ts';
import { archivedRecords } from '../state/archived-records.ts';
import { allParts, liveOrArchived } from '../state/archives.ts';

/** What a shop's records added up to at one moment. Later commands do not change it. */
export type Ledger = Readonly<{
  orders: readonly Order[];
  prints: readonly Print[];
  entries: readonly Entry[];
  adjustments: number;
}>;

/** A command that has just been applied. */
export type LedgerStep = Readonly<{
  before: Ledger;
  /** Epoch milliseconds. */
  at: number;
  /**
   * A `move` is a merge, a split or a shipment. A `correction` is an undo, or corrects prices, grams or hours. Anything
   * else is an `event`.
   */
  kind: 'event' | 'move' | 'correction';
}>;

/** An archived record that has come back to its table counts once. */
const withArchived = <T extends Readonly<{ id: string }>>(
  live: ReadonlyMap<string, T>,
  archived: Iterable<T>,
) => [...live.values(), ...[...archived].filter(({ id }) => !live.has(id))];

const adjustmentsIn = (shop: State) => allParts(shop).flatMap(({ adjustments }) => adjustments);

export function readLedger(shop: State): Ledger {
  const costs = new Costs(shop);
  const orders = withArchived(shop.orders, archivedRecords(shop.archive.orders));
  const prints = withArchived(shop.prints, archivedRecords(shop.archive.prints));
  const adjustments = adjustmentsIn(shop);
  const entries = [
    ...orders.flatMap((order) => [...entriesOfOrder(costs, order)]),
    ...prints.flatMap((print) => entriesOfPrint(costs, print)),
    ...adjustments.map((adjustment) => entryOfAdjustment(costs, adjustment)),
  ];
  return { orders, prints, entries, adjustments: adjustments.length };
}

const amountOf = ({ entries }: Ledger, ...kinds: readonly Entry['kind'][]) =>
  sumBy(entries, ({ kind, millicents }) => (kinds.includes(kind) ? millicents : 0));

/** What the imported parts had cost, wherever they are now. Their prints stayed behind. */
function importedCost(costs: Costs, { orders }: Ledger): number {
  const lots = [
    ...allParts(costs.shop).flatMap((part) => part.lots),
    ...adjustmentsIn(costs.shop).flatMap((adjustment) => negatedLots(adjustment.lots)),
    ...orders.flatMap(({ shipments, returns }) => [
      ...shipments.flatMap(({ items }) => items.flatMap((row) => row.lots)),
      ...returns.flatMap(({ items, restock }) =>
        restock ? items.flatMap((row) => negatedLots(row.lots)) : [],
      ),
    ]),
  ];
  return totalOf(costs.costOfLots(lots.filter(({ print }) => print === null)));
}

function* checkEquation(costs: Costs, ledger: Ledger): Generator<string> {
  const { shop } = costs;
  const isForOrderOrStock = (print: Print) => {
    const job = print.job === null ? undefined : liveOrArchived(shop, 'jobs', print.job);
    return job !== undefined && isOwned(job);
  };
  const costOf = (print: Print) => totalOf(costOfPrint(shop, print));
  const prints = ledger.prints.filter((print) => print.outputs.length > 0 || isForOrderOrStock(print));
  const spent = sumBy(prints, costOf) + importedCost(costs, ledger);
  const parts = {
    goods: amountOf(ledger, 'filament', 'machine', 'energy'),
    stock: sumBy(allParts(shop), ({ lots }) => totalOf(costs.costOfLots(lots))),
    inProgress: sumBy(prints, (print) =>
      print.collectedAt === null && !print.outputs[0] ? costOf(print) : 0,
    ),
    writeOffs: amountOf(ledger, 'writeOffs'),
  };
  if (spent !== sum(Object.values(parts)))
    yield `invariant 1: ${spent} millicents were spent, but the ledger has ${JSON.stringify(parts)}`;
  if (parts.writeOffs < 0) yield `invariant 1: the write-offs are ${parts.writeOffs} millicents`;
}

function* checkLots(shop: State, { orders }: Ledger): Generator<string> {
  const onHand = new Map(allParts(shop).map(({ id, stock }) => [id, countOf(stock)]));
  for (const { items } of orders)
    for (const { part, allocated } of items) addTo(onHand, part, countOf(allocated));
  for (const [id, count] of onHand) {
    const lots = liveOrArchived(shop, 'parts', id)?.lots ?? [];
    if (countOfLots(lots) !== count || lots.some(({ quantity }) => quantity <= 0))
      yield `invariant 2: ${count} of ${id} are on hand, but its lots are ${JSON.stringify(lots)}`;
  }
}

function* checkAllocated({ orders }: Ledger): Generator<string> {
  for (const order of orders)
    for (const item of order.items)
      if (neededParts(order, item) < 0)
        yield `invariant 3: ${order.id} has ${-neededParts(order, item)} more of ${item.part} set aside than are due`;
}

function* checkEarlierDays(ledger: Ledger, { before, at }: LedgerStep): Generator<string> {
  const today = Math.floor(at / DAY_MS);
  const changes = new Map<string, number>();
  for (const [{ entries }, sign] of [[ledger, 1] as const, [before, -1] as const])
    for (const entry of entries) {
      const day = Math.floor(entry.at / DAY_MS);
      if (day < today) addTo(changes, `${entry.kind} of day ${day}`, sign * entry.millicents);
    }
  for (const [what, change] of changes)
    if (change !== 0)
      yield `invariant 5: an event on day ${today} changed the ${what} by ${change} millicents`;
}

const isFullyShipped = (order: Order) =>
  order.shipments.length > 0 &&
  order.lines.every((line) => shippedUnits(order, line) + line.cancelled === line.quantity);

function* checkSales({ orders, entries }: Ledger): Generator<string> {
  const sales = new Map<string | undefined, number>();
  for (const { kind, chargedTo, millicents } of entries)
    if (kind === 'sales') addTo(sales, chargedTo?.order, millicents / MILLICENTS_PER_CENT);
  for (const order of orders.filter(isFullyShipped)) {
    const { cents } = priceOf(order);
    if (cents !== null && cents !== (sales.get(order.id) ?? 0))
      yield `invariant 6: ${order.id} paid ${cents} cents, but its net sales are ${sales.get(order.id)}`;
  }
}

/**
 * Describes what is wrong with a shop's ledger: `expect(ledgerViolations(shop)).toEqual([])`.
 * 1. Spent = cost of goods + stock + work in progress + write-offs, and the write-offs are not negative.
 * 2. A part's lots equal what is on hand.
 * 3. Allocated never exceeds due.
 * 4. Merges, splits and shipments write no adjustment.
 * 5. No event changes an earlier day, in UTC.
 * 6. A fully shipped order's net sales equal what was paid, less refunds.
 * @param step without it, 4 and 5 are not checked
 * @param ledger `readLedger(shop)`, if the caller has it already
 */
export function ledgerViolations(shop: State, step?: LedgerStep, ledger = readLedger(shop)): string[] {
  const isAdjusted = step?.kind === 'move' && ledger.adjustments !== step.before.adjustments;
  return [
    ...checkEquation(new Costs(shop), ledger),
    ...checkLots(shop, ledger),
    ...checkAllocated(ledger),
    ...(isAdjusted ? ['invariant 4: moving parts wrote an adjustment'] : []),
    ...(step && step.kind !== 'correction' ? checkEarlierDays(ledger, step) : []),
    ...checkSales(ledger),
  ];
}
