/** Plays a seller's days through the real rules and planner. Orders are imported each morning, and due three days later. */
import { Random } from '#electron/cluster/raft/testing/random.ts';
import { firstRound } from '#shared/dispatch/simulation.ts';
import { holdsStock } from '#shared/domain/jobs/schema.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { fnv1a } from '#shared/domain/state/fnv.ts';
import { drain } from '#shared/domain/steps.ts';
import { reportsOf } from '#shared/domain/testing/connected.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { addTo } from '#shared/lib/maps.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import type { Farm } from './farm.ts';
import { planInput } from './planner.ts';
import { openShop, orderLines } from './seller-shop.ts';
import { CLOSES, MONDAY, OPENS } from './workload.ts';

const VISIT_MS = HOUR_MS / 2;
const FAILURE_RATE = 0.04;
/** How long it goes on after the last order has come in, at most. */
const MAX_EXTRA_DAYS = 60;

type SellerResult = Record<'orders' | 'plates' | 'spares' | 'lateOrders' | 'refusedStarts', number>;

/** It goes on until the last order is ready, so that two builds have served the same orders. */
export function playSeller(seed: number, days: number, ordersPerDay: number): SellerResult {
  const random = new Random(seed);
  const seller = new Seller(openShop(random), seed);
  const { farm, result } = seller;
  const isBusy = () => farm.shop.jobs.values().some(({ completedAt }) => completedAt === null);
  for (let day = 0; day < days || isBusy(); day++) {
    if (day > days + MAX_EXTRA_DAYS) throw new Error('an order never became ready');
    const midnight = MONDAY + day * DAY_MS;
    farm.now = midnight + OPENS;
    for (let n = 0; day < days && n < ordersPerDay; n++) {
      const dueAt = midnight + 3 * DAY_MS + CLOSES;
      farm.do({ type: 'order.create', customer: `C${result.orders++}`, dueAt, lines: orderLines(random) });
    }
    for (; farm.now < midnight + CLOSES; farm.now += VISIT_MS) seller.visit();
  }
  return { ...result, spares: sumBy([...farm.shop.parts.values()], ({ stock }) => countOf(stock)) };
}

class Seller {
  readonly farm: Farm;
  readonly result = { orders: 0, plates: 0, lateOrders: 0, refusedStarts: 0 };
  readonly #seed: number;
  readonly #running = new Map<string, { endedAt: number; progress: number }>();
  readonly #starts = new Map<string, number>();

  constructor(farm: Farm, seed: number) {
    this.farm = farm;
    this.#seed = seed;
  }

  /** Clears the plates, delivers what is ready, and lets dispatch start what it will. */
  visit(): void {
    const { farm } = this;
    const { shop } = farm;
    const ended = [...this.#running].filter(([, { endedAt }]) => endedAt <= farm.now);
    for (const [id, ending] of ended) {
      this.#running.delete(id);
      farm.do(reportsOf(shop, id).end(ending.progress === 1 ? 'done' : 'failed', ending));
    }
    for (const { id, held } of [...shop.jobs.values()])
      if (held) farm.do({ type: 'job.hold', id, held: false });
    const hasWork = () => shop.jobs.values().some(holdsStock);
    if (ended.length > 0 || hasWork()) farm.clearPlates();
    for (const { id, state, dueAt } of [...shop.orders.values()]) {
      if (state !== 'ready') continue;
      this.result.lateOrders += Number(farm.now > (dueAt ?? Infinity));
      farm.do({ type: 'order.deliver', id });
    }
    while (farm.idle().length > 0 && hasWork() && !this.#dispatch());
  }

  /** Returns false if a start was left out, because an earlier one had covered its job after all. */
  #dispatch(): boolean {
    const { farm } = this;
    const { refusedStarts } = this.result;
    for (const { job: id, ...start } of drain(firstRound(planInput(farm))).starts) {
      const job = farm.shop.jobs.get(id);
      if (job === undefined || !holdsStock(job)) {
        this.result.refusedStarts += 1;
        continue;
      }
      farm.do({ type: 'job.dispatch', id, ...start });
      farm.do(reportsOf(farm.shop, start.printer).advance('starting'));
      const { colour, estimateSeconds } = viewJob(farm.shop, job);
      // The nth plate of a part and colour has the same luck, however the plates before it were planned.
      const kind = `${job.part}/${colour}`;
      addTo(this.#starts, kind, 1);
      const luck = new Random(fnv1a(`${this.#seed}/${kind}/${this.#starts.get(kind)}`));
      const progress = luck.chance(FAILURE_RATE) ? luck.next() : 1;
      const ms = (estimateSeconds ?? 0) * 1_000 * (0.95 + 0.15 * luck.next()) * progress;
      this.#running.set(start.printer, { endedAt: farm.now + Math.round(ms), progress });
      this.result.plates += 1;
    }
    return this.result.refusedStarts === refusedStarts;
  }
}
