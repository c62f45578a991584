/**
 * Finds the best spool to load into a printer. It caches its answers, since most jobs in a round want the same few
 * filaments.
 */
import { getOrAdd } from '../lib/maps.ts';
import type { Need, PrinterState, SuitableSpools, SpoolState } from './model.ts';
import { changeCost } from './score.ts';
import { demandMs, hasUnlinkedSlot, isUsable, reportedSlot, type Supply } from './supply.ts';

/**
 * The spools that could be loaded into one printer. An instance is valid only until the next print is booked.
 */
export class SpareSpools {
  readonly #printer: PrinterState;
  readonly #at: number;
  readonly #hasUnlinkedSlot: boolean;
  readonly #costs = new Map<SuitableSpools, number>();
  /** Caches `isReported`, by a need's spools and then by the slots that can feed it. */
  readonly #reported = new Map<SuitableSpools, Map<string, boolean>>();
  /** For each filament, the least weight for which `best` has found no spool. */
  readonly #lackingMg = new Map<SuitableSpools, number>();

  constructor(printer: PrinterState, at: number) {
    this.#printer = printer;
    this.#at = at;
    this.#hasUnlinkedSlot = hasUnlinkedSlot(printer);
  }

  /** The points that loading a spool costs. */
  cost({ suitableSpools }: Need): number {
    return getOrAdd(this.#costs, suitableSpools, () => changeCost(this.#printer, suitableSpools));
  }

  /**
   * Whether a slot reports filament just like a suitable spool, which may then only have to be linked instead
   * of loaded.
   */
  isReported(need: Need): boolean {
    if (!this.#hasUnlinkedSlot) return false;
    const bySlots = getOrAdd(this.#reported, need.suitableSpools, () => new Map<string, boolean>());
    return getOrAdd(bySlots, String(need.slots), () =>
      [...need.suitableSpools.keys()].some((spool) => reportedSlot(this.#printer, need, spool) >= 0),
    );
  }

  /**
   * Prefers, in this order, a spool that is certainly where the records say, has the wanted colour, matches what a slot
   * reports, and is not in another printer. Then it takes the emptiest that lasts for the waiting work, or else the
   * fullest: for 300 g of work, 400 g beats 900 g, and both beat 250 g.
   */
  best(need: Need, taken: readonly Pick<Supply, 'spool'>[]): SpoolState | undefined {
    const { suitableSpools, mg } = need;
    if (mg >= (this.#lackingMg.get(suitableSpools) ?? Infinity)) return undefined;
    const printer = this.#printer;
    const isSomeReported = this.isReported(need);
    const wantedMg = printer.group.demand.get(suitableSpools)?.mg ?? mg;
    let best: SpoolState | undefined;
    let bestFlaws = Infinity;
    let bestGap = Infinity;
    for (const [spool, hasColour] of suitableSpools) {
      if (spool.id === null) continue;
      const { holder, leftMg } = spool;
      const isUnreported = isSomeReported && reportedSlot(printer, need, spool) < 0;
      const isElsewhere = holder !== null && holder !== printer;
      const flaws =
        16 * Number(spool.mayBeLoaded === true) +
        8 * Number(!hasColour) +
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
    if (best === undefined && taken.length === 0) this.#lackingMg.set(suitableSpools, mg);
    return best;
  }
}
