/** Adds up a period's income and costs. The state must not change meanwhile. docs/guide/reports.md defines the figures. */
import type { Gap, ProfitFigures, ProfitReport, ProfitRow, ProfitScope } from '../contract/profit.ts';
import { totalOf } from '../domain/costing/costs.ts';
import type { Entry } from '../domain/costing/entries.ts';
import { customerKey } from '../domain/jobs/search.ts';
import type { Order, State } from '../domain/model.ts';
import { hasForeignCurrency } from '../domain/orders/charges.ts';
import { isPriced } from '../domain/orders/price.ts';
import type { OrderLine } from '../domain/orders/schema.ts';
import type { PrintCost } from '../domain/parts/lot-schema.ts';
import { findPart } from '../domain/parts/plates.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { partitionPoint } from '../lib/arrays.ts';
import { getOrAdd } from '../lib/maps.ts';
import { compareNatural } from '../lib/strings.ts';
import { Earnings, toCents } from './earnings.ts';
import { allPrints } from './history.ts';
import { PeriodLedger } from './ledger.ts';
import { resolvePeriod } from './period.ts';
import { toCost } from './tally.ts';

type Label = Pick<ProfitRow, 'id' | 'name' | 'isStock'>;
type Group = Label & Readonly<{ earnings: Earnings }>;
type Steps = readonly Readonly<{ from: string; start: number }>[];

/** The rows of a report, and which of them an entry belongs to. */
class Rows {
  readonly #shop: State;
  readonly #steps: Steps;
  readonly #groups = new Map<string, Group>();

  /** @param steps the days or months of the period */
  constructor(shop: State, steps: Steps) {
    this.#shop = shop;
    this.#steps = steps;
  }

  get all(): Group[] {
    return [...this.#groups.values()];
  }

  /** Returns a function that finds the row for an entry of the order. */
  finder(by: ProfitScope['by'], order: Order | undefined): (entry: Entry) => Earnings {
    if (by === 'month') return ({ at }) => this.#ofMonth(at);
    if (order === undefined) return () => this.#ofStock();
    if (by === 'customer') {
      const row = this.#of(`customer/${customerKey(order.customer)}`, null, order.customer);
      return () => row;
    }
    const rows = new Map<number | undefined, Earnings>();
    const lines = new Map<number | undefined, OrderLine>(order.lines.map((line) => [line.id, line]));
    return ({ chargedTo }) => getOrAdd(rows, chargedTo?.line, () => this.#ofLine(lines.get(chargedTo?.line)));
  }

  #ofMonth(at: number): Earnings {
    const step = this.#steps[partitionPoint(this.#steps, ({ start }) => start <= at) - 1];
    const month = step?.from.slice(0, 7) ?? '';
    return this.#of(month, null, month);
  }

  /** The stock bears the failures of a line that has been removed since. */
  #ofLine(line: OrderLine | undefined): Earnings {
    if (line === undefined) return this.#ofStock();
    const product = this.#shop.products.get(line.product ?? '');
    const { id = null, name = line.name } = product ?? findPart(this.#shop, line.part) ?? {};
    // A part and a product can have the same id.
    return this.#of(`${product ? 'product' : 'part'}/${id ?? name}`, id, name);
  }

  #ofStock(): Earnings {
    return this.#of('stock', null, 'Stock', true);
  }

  #of(key: string, id: string | null, name: string, isStock = false): Earnings {
    return getOrAdd(this.#groups, key, () => ({ id, name, isStock, earnings: new Earnings() })).earnings;
  }
}

const GAPS: Readonly<Record<Entry['kind'], Gap>> = {
  sales: 'price',
  filament: 'parts',
  machine: 'parts',
  energy: 'parts',
  writeOffs: 'parts',
  labour: 'labourRate',
  boughtParts: 'boughtParts',
  packaging: 'boughtParts',
  postage: 'postage',
  fees: 'storeFees',
};

/** A store's usual fees follow from the price. */
const gapOf = ({ kind }: Entry, order: Order | undefined): Gap =>
  kind === 'fees' && order && !isPriced(order) ? 'price' : GAPS[kind];

/** Sharing a print among its parts leaves thousandths of a cent to write off, which are not worth a row. */
const hasSomething = ({ units, income, costs }: ProfitFigures) =>
  units > 0 || [income, ...Object.values(costs)].some(({ cents }) => cents !== 0);

const byName = (a: ProfitRow, b: ProfitRow) => compareNatural(a.name, b.name);
const byProfit = (a: ProfitRow, b: ProfitRow) =>
  (b.profit.cents ?? b.income.cents ?? 0) - (a.profit.cents ?? a.income.cents ?? 0) || byName(a, b);

const valueOf = (cost: PrintCost) => toCost(toCents(totalOf(cost)), cost.isComplete);

/**
 * Returns the report with all its rows.
 * @param now epoch milliseconds
 */
export function* profitReport(
  shop: State,
  scope: ProfitScope,
  now: number,
): Generator<undefined, ProfitReport> {
  const { by } = scope;
  const settings = settingsOf(shop);
  const { from, to, span, steps } = yield* resolvePeriod(scope, settings.timeZone, now);
  const ledger = new PeriodLedger(shop, span);
  for (const print of allPrints(shop)) {
    ledger.addPrint(print);
    yield;
  }

  const earnings = new Earnings();
  const groups = new Rows(shop, steps);
  const foreign = new Map<string, Earnings>();
  const missing = new Set<Gap>();
  const missingIn: ProfitReport['missingIn'] = {};
  for (const { order, entries } of ledger.charges()) {
    yield;
    if (entries.length === 0) continue;
    if (order && hasForeignCurrency(settings, order)) {
      const leftOut = getOrAdd(foreign, order.currency ?? '', () => new Earnings());
      for (const entry of entries) leftOut.add(entry);
      continue;
    }
    const rowOf = groups.finder(by, order);
    for (const entry of entries) {
      rowOf(entry).add(entry);
      earnings.add(entry);
      if (entry.isComplete) continue;
      const gap = gapOf(entry, order);
      missing.add(gap);
      if (order) missingIn[gap] = order.id;
    }
  }

  const total = earnings.figures();
  const rows: ProfitRow[] = [];
  for (const [{ id, name, isStock }, figures] of Earnings.withFigures(groups.all, total)) {
    if (hasSomething(figures)) rows.push({ id, name, isStock, ...figures });
    yield;
  }
  return {
    from,
    to,
    by,
    currency: settings.currency,
    total,
    rows: rows.sort(by === 'month' ? byName : byProfit),
    rowCount: rows.length,
    missing: [...missing].sort(),
    missingIn,
    otherCurrencies: Array.from(foreign, ([currency, leftOut]) => {
      const { orders, income, cost } = leftOut.figures();
      return { currency, orders, income, cost };
    }),
    stock: valueOf(ledger.stock),
    workInProgress: valueOf(ledger.workInProgress),
  };
}
