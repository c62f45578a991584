/** Adds up what delivered orders have earned. The state must not change meanwhile. docs/guide/reports.md defines the figures. */
import type { ProfitFigures, ProfitReport, ProfitRow, ProfitScope } from '../contract/profit.ts';
import { Costs } from '../domain/costing/costs.ts';
import { entriesOfOrder, entriesOfPrint, type Entry, entryOfAdjustment } from '../domain/costing/entries.ts';
import { customerKey } from '../domain/jobs/search.ts';
import type { Order, State } from '../domain/model.ts';
import { isForeign } from '../domain/orders/charges.ts';
import { findPart } from '../domain/parts/plates.ts';
import { MILLICENTS_PER_CENT } from '../domain/prints/prices.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import { dayOf } from '../i18n/zoned-time.ts';
import { getOrAdd } from '../lib/maps.ts';
import { compareNatural } from '../lib/strings.ts';
import { HOUR_MS } from '../lib/time.ts';
import { allOrders, allPrints } from './history.ts';
import { resolvePeriod } from './period.ts';

class Earnings {
  readonly #orders = new Set<string>();
  readonly #income = { millicents: 0, complete: true };
  readonly #cost = { millicents: 0, complete: true };
  #units = 0;
  #printMs = 0;

  add({ kind, millicents, isComplete, chargedTo, units = 0, printing }: Entry): void {
    const sum = kind === 'sales' ? this.#income : this.#cost;
    sum.millicents += millicents;
    sum.complete &&= isComplete;
    if (units > 0 && chargedTo) this.#orders.add(chargedTo.order);
    this.#units += units;
    this.#printMs += printing?.printMs ?? 0;
  }

  figures(): ProfitFigures {
    const [income, cost] = [this.#income, this.#cost].map(({ millicents, complete }) => {
      const cents = Math.round(millicents / MILLICENTS_PER_CENT);
      return { cents: complete || cents !== 0 ? cents : null, complete };
    }) as [ProfitFigures['income'], ProfitFigures['cost']];
    const cents = income.cents === null || cost.cents === null ? null : income.cents - cost.cents;
    const complete = income.complete && cost.complete;
    const perHour =
      cents === null || this.#printMs <= 0 ? null : Math.round((cents * HOUR_MS) / this.#printMs);
    return {
      orders: this.#orders.size,
      units: this.#units,
      income,
      cost,
      profit: { cents, complete },
      printSeconds: Math.round(this.#printMs / 1_000),
      profitPerHour: { cents: perHour, complete: complete && perHour !== null },
    };
  }
}

type Label = Pick<ProfitRow, 'id' | 'name'> & Readonly<{ key: string }>;

function labelOf(
  shop: State,
  by: ProfitScope['by'],
  order: Order | undefined,
  { at, chargedTo }: Entry,
): Label {
  if (by === 'month') {
    const month = dayOf(at, settingsOf(shop).timeZone).slice(0, 7);
    return { key: month, id: null, name: month };
  }
  if (order && by === 'customer') return { key: customerKey(order.customer), id: null, name: order.customer };
  const line = order?.lines.find(({ id }) => id === chargedTo?.line);
  if (line === undefined) return { key: '\n', id: null, name: 'Stock' };
  const product = shop.products.get(line.product ?? '');
  const { id = null, name = line.name } = product ?? findPart(shop, line.part) ?? {};
  // A part and a product can have the same id.
  return { key: `${product ? 'product' : 'part'}/${id ?? name}`, id, name };
}

/** The entries of each record in turn. */
function* allEntries(shop: State): Generator<Iterable<Entry>> {
  const costs = new Costs(shop);
  for (const print of allPrints(shop)) yield entriesOfPrint(costs, print);
  for (const { adjustments } of shop.parts.values())
    yield adjustments.map((row) => entryOfAdjustment(costs, row));
  for (const order of allOrders(shop)) yield entriesOfOrder(costs, order);
}

const GAPS: Partial<Record<Entry['kind'], ProfitReport['missing'][number]>> = {
  sales: 'price',
  labour: 'labourRate',
  fees: 'storeFees',
};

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
  for (const entries of allEntries(shop)) {
    yield;
    for (const entry of entries) {
      const isEmpty = entry.millicents === 0 && entry.isComplete && !entry.units;
      if (isEmpty || entry.at < span.start || entry.at >= span.end) continue;
      const order = entry.chargedTo ? liveOrArchived(shop, 'orders', entry.chargedTo.order) : undefined;
      if (order && isForeign(settings, order)) {
        getOrAdd(foreign, order.currency ?? '', () => new Earnings()).add(entry);
        continue;
      }
      const label = labelOf(shop, by, order, entry);
      getOrAdd(groups, label.key, () => ({ ...label, earnings: new Earnings() })).earnings.add(entry);
      total.add(entry);
      if (!entry.isComplete) missing.add(GAPS[entry.kind] ?? 'parts');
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
