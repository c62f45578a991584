/** What prints and lots cost. No cost is stored, so a price that is entered or corrected later applies everywhere. */
import { sumBy } from '../../lib/arrays.ts';
import { getOrAdd } from '../../lib/maps.ts';
import { MINUTE_MS } from '../../lib/time.ts';
import { countOfLots } from '../inventory/lots.ts';
import { type Share, sharesOf } from '../jobs/parts.ts';
import type { Print, State } from '../model.ts';
import { MILLICENTS_PER_CENT } from '../prints/prices.ts';
import type { Adjustment, Lot, Lots, PrintCost } from '../parts/lot-schema.ts';
import { findPart } from '../parts/plates.ts';
import { measure, printingSpan } from '../prints/cost.ts';
import { estimateOf } from '../prints/duration.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { allParts, liveOrArchived } from '../state/archives.ts';
import type { Id } from '../text.ts';
import { splitCents } from '../orders/price.ts';

export const NO_COST: PrintCost = { filament: 0, machine: 0, energy: 0, printMs: 0, isComplete: true };
const UNKNOWN_COST: PrintCost = { ...NO_COST, isComplete: false };

export const totalOf = ({ filament, machine, energy }: PrintCost): number => filament + machine + energy;

/** `cost` plus `other` times a whole number, which may be negative. */
export const addCost = (cost: PrintCost, other: PrintCost, times = 1): PrintCost => ({
  filament: cost.filament + other.filament * times,
  machine: cost.machine + other.machine * times,
  energy: cost.energy + other.energy * times,
  printMs: cost.printMs + other.printMs * times,
  isComplete: cost.isComplete && (other.isComplete || times === 0),
});

/** One of `count` equal shares, rounded down. 3.00 for 4 parts is 0.75 each. */
export const dividedBy = (cost: PrintCost, count: number): PrintCost => ({
  filament: Math.floor(cost.filament / count),
  machine: Math.floor(cost.machine / count),
  energy: Math.floor(cost.energy / count),
  printMs: Math.floor(cost.printMs / count),
  isComplete: cost.isComplete,
});

const toMillicents = (cents: number) => Math.round(cents * MILLICENTS_PER_CENT);

/** What a print has cost. It is unknown until the print has ended. */
export function costOfPrint(shop: State, print: Print): PrintCost {
  if (print.endedAt === null) return UNKNOWN_COST;
  if (isUndoneStart(print)) return NO_COST;
  // Unpacking an archived job is slow, so it is read only for what the print itself lacks.
  const jobOf = () => (print.job === null ? undefined : liveOrArchived(shop, 'jobs', print.job));
  const span = printingSpan(print, print.duration ? undefined : jobOf(), print.endedAt);
  const { ms, materials, machine, energy } = measure(shop, print, span);
  // No plate finishes within a minute, so this print was recorded after the fact, and its estimate is used.
  const isUntimed = print.outcome === 'done' && ms < MINUTE_MS;
  return {
    filament: toMillicents(sumBy(materials, 'cents')),
    machine: toMillicents(machine.cents),
    energy: toMillicents(energy.cents),
    printMs: Math.round(isUntimed ? (print.estimateSeconds ?? estimateOf(print, jobOf()) ?? 0) * 1_000 : ms),
    isComplete: [...materials, machine, energy].every(({ complete }) => complete),
  };
}

/** A member's share of a mixed print's cost. The shares add up exactly: 3.00 for 10 g and 20 g is 1.00 and 2.00. */
function costOfShare(shop: State, share: Share): PrintCost {
  const cost = costOfPrint(shop, share);
  const { member, members } = share;
  if (member === undefined) return cost;
  const weights = members.map(({ share: weight }) => weight);
  const memberShare = (amount: number) => splitCents(amount, weights)[member] ?? 0;
  const { filament, machine, energy, printMs } = cost;
  return {
    ...cost,
    filament: memberShare(filament),
    machine: memberShare(machine),
    energy: memberShare(energy),
    printMs: memberShare(printMs),
  };
}

/** Prices lots, and measures each print only once. The state must not change while an instance is in use. */
export class Costs {
  readonly shop: State;
  readonly #unitCosts = new Map<Id, PrintCost>();
  #adjustments: ReadonlyMap<Id | undefined, readonly Adjustment[]> | undefined;

  constructor(shop: State) {
    this.shop = shop;
  }

  /**
   * The part of a print's cost that its good parts do not carry. If a plate of 4 cost 3.00, the loss is 0.75
   * with 1 bad part, and 3.00 if the print failed.
   */
  lossOf(print: Share): PrintCost {
    const cost = costOfShare(this.shop, print);
    const unitCost = getOrAdd(this.#unitCosts, `${print.id}/${print.member}`, () =>
      dividedBy(cost, Math.max(1, print.parts)),
    );
    return addCost(cost, unitCost, -sumBy(print.outputs, ({ received }) => received.quantity));
  }

  /** What one part of a lot has cost. For parts that were only counted, the cost is 0 and marked as incomplete. */
  unitCostOf({ print: id, member, unitCost }: Lot): PrintCost {
    if (id === null) return unitCost ?? UNKNOWN_COST;
    return getOrAdd(this.#unitCosts, `${id}/${member}`, () => {
      const print = liveOrArchived(this.shop, 'prints', id);
      const share = print && (sharesOf(print)[member ?? -1] ?? print);
      return share ? dividedBy(costOfShare(this.shop, share), Math.max(1, share.parts)) : UNKNOWN_COST;
    });
  }

  costOfLots(lots: Lots): PrintCost {
    return lots.reduce((cost, lot) => addCost(cost, this.unitCostOf(lot), lot.quantity), NO_COST);
  }

  /**
   * The average cost of one of a part's pieces on hand. Orders use it until they ship, since only then do
   * they get particular lots.
   */
  averageOf(part: Id): PrintCost {
    const lots = findPart(this.shop, part)?.lots ?? [];
    return lots.length === 0 ? UNKNOWN_COST : dividedBy(this.costOfLots(lots), countOfLots(lots));
  }

  /** The write-offs and write-backs that are charged to an order. */
  adjustmentsOf(order: Id): readonly Adjustment[] {
    this.#adjustments ??= Map.groupBy(
      allParts(this.shop).flatMap(({ adjustments }) => adjustments),
      ({ chargedTo }) => chargedTo?.order,
    );
    return this.#adjustments.get(order) ?? [];
  }
}
