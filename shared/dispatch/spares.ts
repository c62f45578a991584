/** The spools that could be put into a printer. A round asks for every job, and most jobs want the same few filaments. */
import { getOrAdd } from '../lib/maps.ts';
import type { Need, PrinterState, Requirement, SpoolState } from './model.ts';
import { changeCost } from './score.ts';
import { demandMs, hasUnlinkedSlot, isUsable, reportedSlot, type Supply } from './supply.ts';

/** It keeps what it has found, so it holds only until the next print is booked. */
export class Spares {
  readonly #printer: PrinterState;
  readonly #at: number;
  readonly #hasUnlinkedSlot: boolean;
  readonly #costs = new Map<Requirement, number>();
  /** By the slots that can feed the need. */
  readonly #reported = new Map<Requirement, Map<string, boolean>>();
  /** The least weight for which no spool was found. */
  readonly #lackingMg = new Map<Requirement, number>();

  constructor(printer: PrinterState, at: number) {
    this.#printer = printer;
    this.#at = at;
    this.#hasUnlinkedSlot = hasUnlinkedSlot(printer);
  }

  /** The points that loading a spool costs. */
  cost({ requirement }: Need): number {
    return getOrAdd(this.#costs, requirement, () => changeCost(this.#printer, requirement));
  }

  /** Whether a suitable spool may only have to be linked. */
  isReported(need: Need): boolean {
    if (!this.#hasUnlinkedSlot) return false;
    const bySlots = getOrAdd(this.#reported, need.requirement, () => new Map<string, boolean>());
    return getOrAdd(bySlots, String(need.slots), () =>
      [...need.requirement.keys()].some((spool) => reportedSlot(this.#printer, need, spool) >= 0),
    );
  }

  /** Prefers a spool that is where the records say, then the wanted colour, then what a slot reports, then the shelf, then the emptiest spool that lasts for the waiting work, or else the fullest. */
  best(need: Need, taken: readonly Pick<Supply, 'spool'>[]): SpoolState | undefined {
    const { requirement, mg } = need;
    if (mg >= (this.#lackingMg.get(requirement) ?? Infinity)) return undefined;
    const printer = this.#printer;
    const isSomeReported = this.isReported(need);
    const wantedMg = printer.group.demand.get(requirement)?.mg ?? mg;
    let best: SpoolState | undefined;
    let bestFlaws = Infinity;
    let bestGap = Infinity;
    for (const [spool, isColour] of requirement) {
      if (spool.id === null) continue;
      const { holder, leftMg } = spool;
      const isUnreported = isSomeReported && reportedSlot(printer, need, spool) < 0;
      const isElsewhere = holder !== null && holder !== printer;
      const flaws =
        16 * Number(spool.mayBeLoaded === true) +
        8 * Number(!isColour) +
        4 * Number(isUnreported) +
        2 * Number(isElsewhere) +
        Number(leftMg < wantedMg);
      const gap = Math.abs(leftMg - wantedMg);
      if (leftMg < mg || (flaws - bestFlaws || gap - bestGap) >= 0 || !isUsable(printer, spool, taken))
        continue;
      if (isElsewhere && (holder.busyUntil > this.#at || demandMs(holder, spool) > 0)) continue;
      best = spool;
      bestFlaws = flaws;
      bestGap = gap;
    }
    if (best === undefined && taken.length === 0) this.#lackingMg.set(requirement, mg);
    return best;
  }
}
