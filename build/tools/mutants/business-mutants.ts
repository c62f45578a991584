/** Mutants of shipping, versions and cost. Each brings back a way in which the shelf or the profit used to be wrong. */
import type { Mutant } from './types.ts';

export const BUSINESS_MUTANTS: readonly Omit<Mutant, 'level'>[] = [
  {
    name: 'cancel-restocks-shipped',
    rule: 'cancelling an order leaves its shipped parts with the customer',
    caughtBy: /wrong stock|missing parts/,
    file: '../shared/domain/orders/settle.ts',
    find: '    const needed = neededParts(order, item);\n',
    replace: `    const needed = neededParts(order, item);
    if (order.state === 'cancelled' && before?.state !== 'cancelled') addStock(draft, item.part, item.shipped);\n`,
  },
  {
    name: 'cancel-drops-sale',
    rule: 'what has been shipped stays a sale if the rest is cancelled',
    caughtBy: /wrong sales/,
    file: '../shared/domain/costing/entries.ts',
    find: '  const [first] = order.shipments;\n',
    replace: "  const [first] = order.state === 'cancelled' ? [] : order.shipments;\n",
  },
  {
    name: 'store-sends-replacement',
    rule: 'an order that is completed in its store waits until its replacement is packed',
    caughtBy: /never sent/,
    file: '../shared/domain/stores/sync.ts',
    find: '  const { source, state } = order;\n',
    replace: `  const { source, state } = order;
  if (status === 'shipped' && state === 'ready' && source?.status === 'shipped')
    return ship(draft, order, readyParcel(order)) && null;\n`,
  },
  {
    name: 'condemned-parts-count',
    rule: 'parts that were set aside do not count for a new version if the old ones are no good',
    caughtBy: /ready without parts/,
    file: '../shared/domain/orders/versions.ts',
    find: '      allocated: [],\n',
    replace: '      allocated: item.shipped.length > 0 ? item.allocated : [],\n',
  },
  {
    name: 'failure-charged-again',
    rule: 'a failed print is written off once, and is no part of what later parts cost',
    caughtBy: /wrong cost/,
    file: '../shared/domain/costing/costs.ts',
    find: '  costOfLots(lots: Lots): PrintCost {\n',
    replace: `  costOfLots(given: Lots): PrintCost {
    const jobs = given.map(({ print }) => this.shop.prints.get(print)?.job);
    const failures = [...this.shop.prints.values()].filter(
      ({ job, outcome }) => outcome === 'failed' && jobs.includes(job),
    );
    const lots = [...given, ...failures.map(({ id }) => ({ print: id, quantity: 1 }))];\n`,
  },
];
