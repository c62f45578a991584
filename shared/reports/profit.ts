/** Adds up what delivered orders have earned. The state must not change meanwhile. docs/guide/reports.md defines the figures. */
import type { ProfitFigures, ProfitReport, ProfitRow, ProfitScope } from '../contract/profit.ts';
import type { Cost } from '../contract/reports.ts';
import { customerKey } from '../domain/jobs/search.ts';
import type { State } from '../domain/model.ts';
import { isForeign } from '../domain/orders/charges.ts';
import { findPart } from '../domain/parts/plates.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { dayOf } from '../i18n/zoned-time.ts';
import { getOrAdd } from '../lib/maps.ts';
import { compareNatural } from '../lib/strings.ts';
import { HOUR_MS } from '../lib/time.ts';
import { resolvePeriod } from './period.ts';
import { type LineSale, type Sale, salesIn } from './sales.ts';

const UNKNOWN: Cost = { cents: null, complete: false };

const plus = (a: Cost, b: Cost): Cost => {
  const cents = (a.cents ?? 0) + (b.cents ?? 0);
  const complete = a.complete && b.complete;
  return { cents: complete || cents > 0 ? cents : null, complete };
};

class Earnings {
  readonly #orders = new Set<string>();
  #units = 0;
  #income: Cost = { cents: 0, complete: true };
  #cost: Cost = { cents: 0, complete: true };
  #printMs: number | null = 0;

  add(order: string, { line, income, cost, printMs }: LineSale): void {
    this.#orders.add(order);
    this.#units += line.quantity;
    this.#income = plus(this.#income, income);
    this.#cost = plus(this.#cost, cost);
    this.#printMs = this.#printMs === null || printMs === null ? null : this.#printMs + printMs;
  }

  figures(): ProfitFigures {
    const income = this.#income;
    const cost = this.#cost;
    const ms = this.#printMs;
    const cents = income.cents === null || cost.cents === null ? null : income.cents - cost.cents;
    const complete = income.complete && cost.complete;
    return {
      orders: this.#orders.size,
      units: this.#units,
      income,
      cost,
      profit: { cents, complete },
      printSeconds: ms === null ? null : Math.round(ms / 1_000),
      profitPerHour:
        cents === null || !ms ? UNKNOWN : { cents: Math.round((cents * HOUR_MS) / ms), complete },
    };
  }
}

type Label = Pick<ProfitRow, 'id' | 'name'> & Readonly<{ key: string }>;

function labelOf(shop: State, by: ProfitScope['by'], { order, at }: Sale, { line }: LineSale): Label {
  if (by === 'customer') return { key: customerKey(order.customer), id: null, name: order.customer };
  if (by === 'month') {
    const month = dayOf(at, settingsOf(shop).timeZone).slice(0, 7);
    return { key: month, id: null, name: month };
  }
  const product = shop.products.get(line.product ?? '');
  const { id = null, name = line.name } = product ?? findPart(shop, line.part) ?? {};
  // A part and a product can have the same id.
  return { key: `${product ? 'product' : 'part'}/${id ?? name}`, id, name };
}

const byName = (a: ProfitRow, b: ProfitRow) => compareNatural(a.name, b.name);
const byProfit = (a: ProfitRow, b: ProfitRow) =>
  (b.profit.cents ?? b.income.cents ?? 0) - (a.profit.cents ?? a.income.cents ?? 0) || byName(a, b);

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
  const { from, to, span } = yield* resolvePeriod(scope, settings.timeZone, now);
  const total = new Earnings();
  const groups = new Map<string, Label & { earnings: Earnings }>();
  const foreign = new Map<string, Earnings>();
  const missing = new Set<ProfitReport['missing'][number]>();
  for (const sale of salesIn(shop, span)) {
    yield;
    if (sale === undefined) continue;
    const { order } = sale;
    for (const line of sale.lines) {
      if (isForeign(settings, order)) {
        getOrAdd(foreign, order.currency ?? '', () => new Earnings()).add(order.id, line);
        continue;
      }
      const label = labelOf(shop, by, sale, line);
      getOrAdd(groups, label.key, () => ({ ...label, earnings: new Earnings() })).earnings.add(
        order.id,
        line,
      );
      total.add(order.id, line);
      for (const gap of line.missing) missing.add(gap);
    }
  }
  const rows = Array.from(groups.values(), ({ id, name, earnings }) => ({ id, name, ...earnings.figures() }));
  return {
    from,
    to,
    by,
    currency: settings.currency,
    total: total.figures(),
    rows: rows.sort(by === 'month' ? byName : byProfit),
    rowCount: rows.length,
    missing: [...missing].sort(),
    otherCurrencies: Array.from(foreign, ([currency, earnings]) => {
      const { orders, income } = earnings.figures();
      return { currency, orders, income };
    }),
  };
}
