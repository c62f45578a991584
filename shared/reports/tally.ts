/** Sums of what prints took and cost. */
import type { Cost, Figures } from '../contract/reports.ts';
import type { measure } from '../domain/prints/cost.ts';
import { worstSource } from '../domain/prints/usage.ts';
import { sumBy } from '../lib/arrays.ts';

/** A sum that lacks something, and of which nothing is known, is not 0. */
export const toCost = (cents: number, complete: boolean): Cost => ({
  // Rounding gives -0 for a small negative amount.
  cents: complete || cents !== 0 ? cents || 0 : null,
  complete,
});

export type Measured = ReturnType<typeof measure>;
/** In fractional cents. */
export type PrintingCosts = Pick<Measured, 'materials' | 'machine' | 'energy'>;

class CostSum {
  #cents = 0;
  #complete = true;

  add({ cents, complete }: Measured['machine']): void {
    this.#cents += cents;
    this.#complete &&= complete;
  }
  rounded(): Cost {
    return toCost(Math.round(this.#cents), this.#complete);
  }
}

/** Adds up ended prints. */
export class Tally {
  readonly #outcomes = { done: 0, failed: 0, cancelled: 0, unknown: 0, running: 0 };
  readonly #material = new CostSum();
  readonly #machine = new CostSum();
  readonly #energy = new CostSum();
  #ms = 0;
  #usedMg = 0;
  #wastedMg = 0;
  #estimatedMg = 0;
  #unknownAmounts = 0;

  add(measured: Measured): void {
    this.count(measured);
    this.charge(measured);
  }

  /** Adds a print without its cost. */
  count({ print, ms }: Measured): void {
    const isSpoilt = print.outcome === 'failed' || print.outcome === 'cancelled';
    const wasted = isSpoilt ? 1 : sumBy(print.rejects, 'parts') / Math.max(1, print.parts);
    this.#outcomes[print.outcome] += 1;
    this.#ms += ms;
    this.#usedMg += print.usedMg;
    this.#wastedMg += print.usedMg * wasted;
    for (const { source, usedMg } of print.usage)
      if (source === 'estimated' || source === 'unknown') this.#estimatedMg += usedMg;
    if (worstSource(print.usage) === 'unknown') this.#unknownAmounts += 1;
  }

  charge({ materials, machine, energy }: PrintingCosts): void {
    for (const cost of materials) this.#material.add(cost);
    this.#machine.add(machine);
    this.#energy.add(energy);
  }

  figures(utilisation: number | null = null): Figures {
    const { done, failed, cancelled, unknown } = this.#outcomes;
    const materialCost = this.#material.rounded();
    const machineCost = this.#machine.rounded();
    const energyCost = this.#energy.rounded();
    const costs = [materialCost, machineCost, energyCost];
    return {
      prints: done + failed + cancelled + unknown,
      done,
      failed,
      cancelled,
      unknown,
      successRate: done + failed === 0 ? null : done / (done + failed),
      printSeconds: Math.round(this.#ms / 1_000),
      utilisation,
      usedMg: this.#usedMg,
      wastedMg: Math.round(this.#wastedMg),
      estimatedMg: this.#estimatedMg,
      unknownAmounts: this.#unknownAmounts,
      materialCost,
      machineCost,
      energyCost,
      totalCost: toCost(
        sumBy(costs, ({ cents }) => cents ?? 0),
        costs.every(({ complete }) => complete),
      ),
    };
  }
}
