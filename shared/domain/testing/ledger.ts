/** Reads a test shop's money. */
import { sumBy } from '../../lib/arrays.ts';
import { allOrders, allPrints } from '../../reports/history.ts';
import { Costs } from '../costing/costs.ts';
import { entriesOfOrder, entriesOfPrint, type Entry, entryOfAdjustment } from '../costing/entries.ts';
import type { State } from '../model.ts';

export function entriesIn(shop: State): Entry[] {
  const costs = new Costs(shop);
  return [
    ...allPrints(shop).flatMap((print) => entriesOfPrint(costs, print)),
    ...shop.parts
      .values()
      .flatMap(({ adjustments }) => adjustments.map((row) => entryOfAdjustment(costs, row))),
    ...allOrders(shop).flatMap((order) => entriesOfOrder(costs, order)),
  ];
}

/** The cents of each kind that is not 0, among the entries that pass the test. */
export function centsByKind(shop: State, test: (entry: Entry) => boolean = () => true) {
  const totals = [...Map.groupBy(entriesIn(shop).filter(test), ({ kind }) => kind)].map(
    ([kind, entries]) => [kind, Math.round(sumBy(entries, 'millicents') / 1_000)] as const,
  );
  return Object.fromEntries(totals.filter(([, cents]) => cents !== 0));
}
