/** The dated jobs of one priority on a group of printers, and the orders that yield if not all can be on time. */
import { Heap } from '../lib/heap.ts';
import type { Claim, OrderState } from './model.ts';

/** A claim with the earlier ones of its order. `ms` is their total, and `place` is that of the first in the backlog. */
type Share = Readonly<{ claim: Claim; earlier: Share | undefined; ms: number; place: number }>;

const yieldsFirst = (a: Share, b: Share) => a.ms > b.ms || (a.ms === b.ms && a.place > b.place);

export class Backlog {
  /** The time that the claims need, with the work ahead of them. */
  totalMs: number;
  readonly #claims: Claim[] = [];
  /** The claims are grouped by order only once one has to yield. This many have been. */
  #grouped = 0;
  readonly #byOrder = new Map<OrderState, Share>();
  /** It keeps an order's earlier shares, which are smaller and so never come first. */
  readonly #largest = new Heap(yieldsFirst);

  constructor(aheadMs: number) {
    this.totalMs = aheadMs;
  }

  /** Call it in queue order. */
  add(claim: Claim): void {
    this.#claims.push(claim);
    this.totalMs += claim.ms;
    if (this.totalMs > claim.supplyMs) this.#sacrificeLargest();
  }

  /** A job can spare no more than any job behind it, since it has to be printed first. */
  shareSlack(): void {
    let sharedMs = Infinity;
    let aheadMs = this.totalMs;
    for (let index = this.#claims.length - 1; index >= 0; index--) {
      const claim = this.#claims[index] as Claim;
      if (claim.isLate) continue;
      sharedMs = Math.min(sharedMs, claim.supplyMs - aheadMs);
      aheadMs -= claim.ms;
      claim.sharedMs = sharedMs;
    }
  }

  /** Gives up the order that takes longest, as in Moore and Hodgson's rule for the fewest late jobs. */
  #sacrificeLargest(): void {
    for (; this.#grouped < this.#claims.length; this.#grouped++) {
      const claim = this.#claims[this.#grouped] as Claim;
      const earlier = this.#byOrder.get(claim.order);
      const share = {
        claim,
        earlier,
        ms: (earlier?.ms ?? 0) + claim.ms,
        place: earlier?.place ?? this.#grouped,
      };
      this.#byOrder.set(claim.order, share);
      if (!claim.order.isMoved) this.#largest.push(share);
    }
    if (this.#byOrder.size === 1) return;
    let largest = this.#largest.pop();
    while (largest?.claim.isLate) largest = this.#largest.pop();
    if (largest === undefined) return;
    this.totalMs -= largest.ms;
    this.#byOrder.delete(largest.claim.order);
    for (let share: Share | undefined = largest; share; share = share.earlier) share.claim.isLate = true;
  }
}
