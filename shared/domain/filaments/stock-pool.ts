/**
 * Shares free filament between demands that each accept several filaments. This is a bipartite maximum flow
 * (Edmonds-Karp): a demand keeps the amount it has taken, but is moved to other filaments to make room for
 * later ones. The amounts therefore do not depend on the order of the filaments.
 */
import { sumBy } from '../../lib/arrays.ts';
import type { Id } from '../text.ts';

/** The filaments that a demand accepts. Demands are compared by reference. */
export type Demand = readonly Id[];

/**
 * A step on an augmenting path: `demand` takes from `filament`, and gives up the same amount of the previous
 * step's filament.
 */
type Step = Readonly<{ filament: Id; demand: Demand; previous: Step | null }>;

export class StockPool {
  readonly #free: Map<Id, number>;
  /** For each filament id, the mg that each demand has taken from it. */
  readonly #taken = new Map<Id, Map<Demand, number>>();
  /** The changes made during a trial, so that they can be reverted. Null outside a trial. */
  #journal: (readonly [Demand, Id, number])[] | null = null;

  /** @param free milligrams by filament */
  constructor(free: ReadonlyMap<Id, number>) {
    this.#free = new Map(free);
  }

  freeMg(filament: Id): number {
    return this.#free.get(filament) ?? 0;
  }

  /** Takes up to `mg` for a demand and returns the amount taken. */
  take(demand: Demand, mg: number): number {
    let takenMg = 0;
    while (takenMg < mg) {
      const last = this.#findPath(demand);
      if (last === null) break;
      let amount = Math.min(mg - takenMg, this.freeMg(last.filament));
      for (let step = last; step.previous !== null; step = step.previous)
        amount = Math.min(amount, this.#takenMg(step.demand, step.previous.filament));
      for (let step: Step | null = last; step !== null; step = step.previous) {
        this.#add(step.demand, step.filament, amount);
        if (step.previous !== null) this.#add(step.demand, step.previous.filament, -amount);
      }
      takenMg += amount;
    }
    return takenMg;
  }

  /** Takes up to `mg`, from the demand's filaments in proportion to their free weight. */
  takeEvenly(demand: Demand, mg: number): void {
    let leftMg = mg;
    let totalMg = sumBy(demand, (filament) => this.freeMg(filament));
    for (const filament of demand) {
      const freeMg = this.freeMg(filament);
      if (freeMg === 0) continue;
      const share = Math.min(freeMg, Math.round((leftMg * freeMg) / totalMg));
      this.#add(demand, filament, share);
      leftMg -= share;
      totalMg -= freeMg;
    }
    this.take(demand, leftMg);
  }

  /** Gives back `mg` of what a demand has taken. */
  release(demand: Demand, mg: number): void {
    let leftMg = mg;
    for (const filament of demand) {
      if (leftMg === 0) return;
      const amount = Math.min(leftMg, this.#takenMg(demand, filament));
      this.#add(demand, filament, -amount);
      leftMg -= amount;
    }
  }

  /** Runs `attempt`, then reverts its changes. Trials cannot be nested. */
  trial<T>(attempt: () => T): T {
    this.#journal = [];
    const result = attempt();
    const journal = this.#journal;
    this.#journal = null;
    for (const [demand, filament, mg] of journal) this.#add(demand, filament, -mg);
    return result;
  }

  /** Searches breadth first for free filament, and returns the last step of the path. */
  #findPath(start: Demand): Step | null {
    const direct = this.#stepToFree(start, null);
    if (direct !== null) return direct;
    const reached = new Map<Demand, Step | null>([[start, null]]);
    for (const [demand, previous] of reached) {
      const last = this.#stepToFree(demand, previous);
      if (last !== null) return last;
      for (const filament of demand)
        for (const other of this.#taken.get(filament)?.keys() ?? [])
          if (!reached.has(other)) reached.set(other, { filament, demand, previous });
    }
    return null;
  }

  #stepToFree(demand: Demand, previous: Step | null): Step | null {
    for (const filament of demand) if (this.freeMg(filament) > 0) return { filament, demand, previous };
    return null;
  }

  #takenMg(demand: Demand, filament: Id): number {
    return this.#taken.get(filament)?.get(demand) ?? 0;
  }

  #add(demand: Demand, filament: Id, mg: number): void {
    if (mg === 0) return;
    this.#journal?.push([demand, filament, mg]);
    this.#free.set(filament, this.freeMg(filament) - mg);
    const taken = this.#taken.get(filament) ?? new Map<Demand, number>();
    const total = (taken.get(demand) ?? 0) + mg;
    if (total === 0) taken.delete(demand);
    else taken.set(demand, total);
    this.#taken.set(filament, taken);
  }
}
