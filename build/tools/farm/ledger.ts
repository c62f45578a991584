/** Measures a simulated week. */
import { workingTime } from '#shared/dispatch/hours.ts';
import type { Job } from '#shared/domain/model.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import type { Farm, Policy } from './farm.ts';
import { CLOSES, END, MONDAY, OPENS, type Order } from './workload.ts';

const ACCURATE_MS = 4 * HOUR_MS;
/** Reaches beyond any forecast. */
const STAFFED = Array.from({ length: 28 }, (_, day) => day)
  .filter((day) => day % 7 < 5)
  .map((day) => ({ startAt: MONDAY + day * DAY_MS + OPENS, endAt: MONDAY + day * DAY_MS + CLOSES }));

/** Every figure can be added up over weeks. */
export type Result = Readonly<{
  /** Without failed prints. */
  printHours: number;
  spoolChanges: number;
  /** Like `lateOrders`, this includes those that were due and are not finished. */
  lateJobs: number;
  orderedHours: number;
  lateOrders: number;
  finishedOrders: number;
  /** The parts of the finished orders. */
  deliveredParts: number;
  /** Good parts beyond those that were ordered. */
  spareParts: number;
  /** From arrival to the end of the last print, over all finished orders. */
  leadHours: number;
  /** The finished orders that were known on the last morning before their end. */
  forecastOrders: number;
  /** Those that ended within four staffed hours of that morning's forecast. */
  accurateOrders: number;
}>;

type Outlooks = ReturnType<NonNullable<Policy['forecast']>>;

export class Ledger {
  readonly #farm: Farm;
  readonly #orders: readonly Order[];
  readonly #lastEnd = new Map<string, number>();
  readonly #forecasts: { at: number; outlooks: Outlooks }[] = [];
  #printedMs = 0;

  constructor(farm: Farm, orders: readonly Order[]) {
    this.#farm = farm;
    this.#orders = orders;
  }

  notePrint(job: string, endedAt: number, goodMs: number): void {
    this.#printedMs += goodMs;
    this.#lastEnd.set(job, Math.max(endedAt, this.#lastEnd.get(job) ?? 0));
  }

  noteForecast(outlooks: Outlooks): void {
    this.#forecasts.push({ at: this.#farm.now, outlooks });
  }

  result(): Result {
    const all = [...this.#farm.shop.jobs.values()].map((job) => viewJob(this.#farm.shop, job));
    const orders = this.#orders.flatMap(({ at, dueAt, lines }) => {
      const jobs = all.filter(
        ({ fileId }) => fileId !== null && lines.some(({ plates }) => plates.has(fileId)),
      );
      // One that came after the week's last visit has no jobs.
      if (jobs.length === 0) return [];
      const endedAt = Math.max(...jobs.map((job) => this.#endOf(job)));
      const hours = sumBy(lines, 'hours');
      const parts = sumBy(lines, 'quantity');
      return { dueAt, endedAt, hours, parts, leadMs: endedAt - at, errorMs: this.#errorMs(jobs, endedAt) };
    });
    const finished = orders.filter(({ endedAt }) => endedAt < Infinity);
    const errors = finished.flatMap(({ errorMs }) => errorMs ?? []);
    const isLate = (dueAt: number | null, endedAt: number) =>
      dueAt !== null && dueAt < Math.min(END, endedAt);
    return {
      printHours: Math.round(this.#printedMs / HOUR_MS),
      spoolChanges: this.#farm.spoolChanges,
      lateJobs: all.filter((job) => isLate(job.dueAt, this.#endOf(job))).length,
      orderedHours: Math.round(sumBy(orders, 'hours')),
      lateOrders: orders.filter(({ dueAt, endedAt }) => isLate(dueAt, endedAt)).length,
      finishedOrders: finished.length,
      deliveredParts: sumBy(finished, 'parts'),
      spareParts: sumBy(
        [...this.#farm.shop.parts.values()].flatMap(({ stock }) => stock),
        'quantity',
      ),
      leadHours: Math.round(sumBy(finished, 'leadMs') / HOUR_MS),
      forecastOrders: errors.length,
      accurateOrders: errors.filter((ms) => ms <= ACCURATE_MS).length,
    };
  }

  #endOf({ id, status }: Job): number {
    return status === 'Done' ? (this.#lastEnd.get(id) ?? 0) : Infinity;
  }

  /** In staffed time. Infinity if the forecast gave no finish, and null if the order came after it. */
  #errorMs(jobs: readonly Job[], endedAt: number): number | null {
    const outlooks = this.#forecasts.findLast(({ at }) => at < endedAt)?.outlooks;
    const finishes = jobs
      .flatMap(({ id }) => outlooks?.get(id) ?? [])
      .map(({ finishAt }) => finishAt ?? Infinity);
    if (finishes.length === 0) return null;
    const expectedAt = Math.max(...finishes);
    if (expectedAt === Infinity) return Infinity;
    return Math.abs(workingTime(STAFFED, expectedAt, 0) - workingTime(STAFFED, endedAt, 0));
  }
}
