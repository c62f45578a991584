/** Sums of entries, and their rounding to cents that add up across and down. */
import type { ProfitFigures } from '../contract/profit.ts';
import type { Cost } from '../contract/reports.ts';
import { COST_KINDS, type CostKind, type Entry } from '../domain/costing/entries.ts';
import { MILLICENTS_PER_CENT } from '../domain/prints/prices.ts';
import { sum, sumBy } from '../lib/arrays.ts';
import { HOUR_MS } from '../lib/time.ts';
import { toCost } from './tally.ts';

type Kind = Entry['kind'];
const KINDS = ['sales', ...COST_KINDS] as const;

const byKind = <K extends Kind, T>(kinds: readonly K[], valueOf: (kind: K) => T) => {
  const values = {} as Record<K, T>;
  for (const kind of kinds) values[kind] = valueOf(kind);
  return values;
};

export const toCents = (millicents: number) => Math.round(millicents / MILLICENTS_PER_CENT);

/**
 * Rounds amounts to cents that add up to `totalCents`. Those with the largest remainders go up: 0.4, 0.4 and 0.2 cents
 * are 1, 0 and 0.
 */
function apportion(millicents: readonly number[], totalCents: number): number[] {
  const cents = millicents.map((amount) => Math.floor(amount / MILLICENTS_PER_CENT));
  const roundedUp = millicents
    .map((amount, position) => ({ position, rest: amount - (cents[position] ?? 0) * MILLICENTS_PER_CENT }))
    .filter(({ rest }) => rest > 0)
    .sort((a, b) => b.rest - a.rest)
    .slice(0, totalCents - sum(cents));
  for (const { position } of roundedUp) cents[position] = (cents[position] ?? 0) + 1;
  return cents;
}

export class Earnings {
  readonly #millicents = byKind(KINDS, () => 0);
  readonly #incomplete = new Set<Kind>();
  #orders = 0;
  #lastOrder: string | undefined;
  #units = 0;
  #printMs = 0;

  /** An order's entries must follow one another. */
  add({ kind, millicents, isComplete, chargedTo, units = 0, printing }: Entry): void {
    this.#millicents[kind] += millicents;
    if (!isComplete) this.#incomplete.add(kind);
    if (units > 0 && chargedTo?.order !== this.#lastOrder) {
      this.#lastOrder = chargedTo?.order;
      this.#orders += 1;
    }
    this.#units += units;
    this.#printMs += printing?.printMs ?? 0;
  }

  /** Its cost is rounded once, and the kinds add up to that. */
  figures(): ProfitFigures {
    const costs = COST_KINDS.map((kind) => this.#millicents[kind]);
    const cents = apportion(costs, toCents(sum(costs)));
    return this.#figuresWith((kind) =>
      kind === 'sales' ? toCents(this.#millicents.sales) : (cents[COST_KINDS.indexOf(kind)] ?? 0),
    );
  }

  /** Yields the rows that make up `total` with their figures, which add up to it in each kind. */
  static *withFigures<Row extends Readonly<{ earnings: Earnings }>>(
    rows: readonly Row[],
    total: ProfitFigures,
  ): Generator<[Row, ProfitFigures]> {
    const columns = byKind(KINDS, (kind) =>
      apportion(
        rows.map(({ earnings }) => earnings.#millicents[kind]),
        (kind === 'sales' ? total.income : total.costs[kind]).cents ?? 0,
      ),
    );
    for (const [position, row] of rows.entries())
      yield [row, row.earnings.#figuresWith((kind) => columns[kind][position] ?? 0)];
  }

  #figuresWith(centsOf: (kind: Kind) => number): ProfitFigures {
    const amountOf = (kind: Kind) => toCost(centsOf(kind), !this.#incomplete.has(kind));
    const income = amountOf('sales');
    const costs: Record<CostKind, Cost> = byKind(COST_KINDS, amountOf);
    const cost = toCost(
      sumBy(COST_KINDS, centsOf),
      COST_KINDS.every((kind) => costs[kind].complete),
    );
    const cents = income.cents === null || cost.cents === null ? null : income.cents - cost.cents;
    const complete = income.complete && cost.complete;
    // Print time without a sale, such as that of scrapped stock, has earned nothing by the hour.
    const hasRate = cents !== null && this.#printMs > 0 && this.#units > 0;
    return {
      orders: this.#orders,
      units: this.#units,
      income,
      cost,
      costs,
      profit: { cents, complete },
      printSeconds: Math.round(this.#printMs / 1_000),
      profitPerHour: {
        cents: hasRate ? Math.round((cents * HOUR_MS) / this.#printMs) : null,
        complete: complete && hasRate,
      },
    };
  }
}
