/** Checks that the spools of a print hold enough, without taking what other jobs were promised. */
import { sumBy } from '../../lib/arrays.ts';
import type { Draw } from '../jobs/allocation.ts';
import { assignedMg } from '../jobs/reservations.ts';
import type { Job, Printer, Spool } from '../model.ts';
import type { SpoolWithFilament } from '../machines/slot-states.ts';
import { freeOn } from '../spools/schema.ts';
import type { Blocker } from './schema.ts';
import type { ShopFacts } from './facts.ts';
import type { Requirements, ToolNeed } from './requirements.ts';

export type SpoolPortion = Readonly<{ spool: Spool; mg: number }>;
/** The spools for one material. `portions` has the weight to take from each, in order of use. */
export type Supply = Readonly<{ portions: readonly SpoolPortion[]; blockers: readonly Blocker[] }>;

/** The most spools that are planned to follow one that runs out. */
const MAX_NEXT_SPOOLS = 8;

/**
 * Plans the spools for each material of one print. Each material is checked against what the ones before it have left.
 */
export class Amounts {
  readonly #facts: ShopFacts;
  readonly #requirements: Requirements;
  readonly #job: Job;
  readonly #printer: Printer;
  readonly #portions: SpoolPortion[] = [];

  constructor(facts: ShopFacts, requirements: Requirements, job: Job, printer: Printer) {
    this.#facts = facts;
    this.#requirements = requirements;
    this.#job = job;
    this.#printer = printer;
  }

  take(portions: readonly SpoolPortion[]): void {
    this.#portions.push(...portions);
  }

  supply(need: ToolNeed, found: SpoolWithFilament): Supply {
    const { spool } = found;
    const { weightMg } = need.entry;
    const fromOneSpool = [{ spool, mg: weightMg }];
    const tooLittle = (freeMg: number): Supply => ({
      portions: fromOneSpool,
      blockers: [{ code: 'grams', spool: spool.id, wantsMg: weightMg, freeMg }],
    });
    const leftMg = this.#leftOn(spool);
    const portions = weightMg <= leftMg ? fromOneSpool : this.#runOut(need, found);
    if (portions === null) return tooLittle(leftMg);
    const { aheadMg, totalMg } = this.#losses(portions);
    if (aheadMg > 0) return tooLittle(Math.min(leftMg, weightMg - aheadMg));
    const blockers: Blocker[] = [];
    // If this printer's plate needs 120 g and the job was allocated 100 g, the extra 20 g may be taken from
    // jobs further back in the queue without a blocker.
    const extraMg = Math.max(
      0,
      sumBy(this.#requirements.jobPlate.materials, 'weightMg') - sumBy(this.#job.materials, 'weightMg'),
    );
    if (totalMg > extraMg && totalMg > this.#losses([]).totalMg)
      blockers.push({ code: 'neededLater', spool: spool.id });
    const changedByHand = portions.find(
      (portion, position) => position > 0 && !this.#isBackup(need, portion.spool, spool),
    );
    if (changedByHand)
      blockers.push({ code: 'runsOut', spool: spool.id, leftMg, next: changedByHand.spool.id });
    return { portions, blockers };
  }

  /** Plans to use up a spool and continue on others. Returns null if that is not possible. */
  #runOut(need: ToolNeed, { spool: first, filament }: SpoolWithFilament): readonly SpoolPortion[] | null {
    const { entry } = need;
    // A printer would not stop at the grams that other jobs have reserved, so only a spool without
    // reservations can be used up.
    const canUseUp = (spool: Spool) => spool.reservedMg === 0 && this.#leftOn(spool) > 0;
    if (entry.spool !== null || !canUseUp(first)) return null;
    const rank = (spool: Spool) =>
      this.#isBackup(need, spool, first) ? 0 : spool.printer === this.#printer.id ? 1 : 2;
    const others = this.#facts.finder
      .substitutesFor(filament)
      .map(({ spool }) => spool)
      .filter(
        ({ id, printer, printingMg }) =>
          id !== first.id && (printer === this.#printer.id || (printer === null && printingMg === 0)),
      )
      .sort((a, b) => rank(a) - rank(b));
    const portions = [{ spool: first, mg: this.#leftOn(first) }];
    for (const spool of others.slice(0, MAX_NEXT_SPOOLS)) {
      const mg = entry.weightMg - sumBy(portions, 'mg');
      if (mg <= this.#leftOn(spool)) return [...portions, { spool, mg }];
      if (canUseUp(spool)) portions.push({ spool, mg: this.#leftOn(spool) });
    }
    return null;
  }

  /** Whether the printer can switch to `spool` by itself when `first` runs out. */
  #isBackup(need: ToolNeed, spool: Spool, first: Spool): boolean {
    const { slots } = this.#facts.about(this.#printer);
    const canSwitch = ({ printer, slot }: Spool) => {
      const state = printer === this.#printer.id ? slots[(slot ?? 0) - 1] : undefined;
      return state?.inDoubt === false && !state.tray?.external && (need.slots?.includes(state.slot) ?? true);
    };
    return spool.filament === first.filament && canSwitch(spool) && canSwitch(first);
  }

  /** What this print can still take from a spool. */
  #leftOn(spool: Spool): number {
    const ownMg = assignedMg(this.#job, spool.id) + Math.max(0, freeOn(spool));
    // A weighing may have shown less than is reserved. Running prints then get their filament first.
    const availableMg = Math.min(ownMg, spool.remainingMg - spool.printingMg);
    return availableMg - takenFrom(this.#portions, spool);
  }

  /** What other jobs would lose if the print also took `more`. */
  #losses(more: readonly SpoolPortion[]) {
    const portions = this.#portions.concat(more);
    const draws: Draw[] = [];
    for (const portion of portions) {
      const { spool } = portion;
      if (portions.find((other) => other.spool.id === spool.id) !== portion) continue;
      const mg = takenFrom(portions, spool) - assignedMg(this.#job, spool.id);
      if (mg > 0) draws.push({ filament: spool.filament, mg });
    }
    return draws.length === 0 ? { aheadMg: 0, totalMg: 0 } : this.#facts.allocation.losses(this.#job, draws);
  }
}

const takenFrom = (portions: readonly SpoolPortion[], { id }: Spool) =>
  sumBy(portions, ({ spool, mg }) => (spool.id === id ? mg : 0));
