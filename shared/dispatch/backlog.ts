/**
 * A backlog holds the jobs with a due date and the same priority on one group of printers. If they cannot all
 * be on time, it chooses which orders will be late.
 */
import { Heap } from '../lib/heap.ts';
import type { TimeClaim, OrderState } from './model.ts';

/**
 * An order's claims so far, as a linked list. `ms` is their total, and `place` is the position of the first in the
 * backlog.
 */
type OrderTotal = Readonly<{ claim: TimeClaim; earlier: OrderTotal | undefined; ms: number; place: number }>;

const yieldsFirst = (a: OrderTotal, b: OrderTotal) => a.ms > b.ms || (a.ms === b.ms && a.place > b.place);

export class Backlog {
  /** The printer time that the claims need, plus that of the work with a higher priority. */
  totalMs: number;
  readonly #claims: TimeClaim[] = [];
  /** How many of `#claims` are in `#byOrder`. They are grouped only once an order has to be made late. */
  #grouped = 0;
  readonly #byOrder = new Map<OrderState, OrderTotal>();
  /**
   * The orders' totals, largest first. An order's outdated totals stay in the heap, but are smaller than its
   * latest, so they never come out before it.
   */
  readonly #largest = new Heap(yieldsFirst);

  constructor(aheadMs: number) {
    this.totalMs = aheadMs;
  }

  /** Adds a job's claim. Claims must be added in queue order. */
  add(claim: TimeClaim): void {
    this.#claims.push(claim);
    this.totalMs += claim.ms;
    if (this.totalMs > claim.availableMs) this.#makeLargestLate();
  }

  /**
   * Sets each claim's shared slack. Delaying a job also delays those behind it, so it can spare no more time
   * than they can: if jobs of 2 h and 7 h are both due in 10 h, each has 1 h.
   */
  shareSlack(): void {
    let sharedSlackMs = Infinity;
    let aheadMs = this.totalMs;
    for (let index = this.#claims.length - 1; index >= 0; index--) {
      const claim = this.#claims[index] as TimeClaim;
      if (claim.isLate) continue;
      sharedSlackMs = Math.min(sharedSlackMs, claim.availableMs - aheadMs);
      aheadMs -= claim.ms;
      claim.sharedSlackMs = sharedSlackMs;
    }
  }

  /**
   * Makes the longest order late, as in Moore and Hodgson's rule for the fewest late jobs. If orders of 8 h,
   * 2 h and 2 h are all due in 10 h, the 8 h order is made late. An order that a person has moved ahead is
   * never chosen.
   */
  #makeLargestLate(): void {
    for (; this.#grouped < this.#claims.length; this.#grouped++) {
      const claim = this.#claims[this.#grouped] as TimeClaim;
      const earlier = this.#byOrder.get(claim.order);
      const total = {
        claim,
        earlier,
        ms: (earlier?.ms ?? 0) + claim.ms,
        place: earlier?.place ?? this.#grouped,
      };
      this.#byOrder.set(claim.order, total);
      if (!claim.order.isMoved) this.#largest.push(total);
    }
    if (this.#byOrder.size === 1) return;
    let largest = this.#largest.pop();
    while (largest?.claim.isLate) largest = this.#largest.pop();
    if (largest === undefined) return;
    this.totalMs -= largest.ms;
    this.#byOrder.delete(largest.claim.order);
    for (let total: OrderTotal | undefined = largest; total; total = total.earlier) total.claim.isLate = true;
  }
}
