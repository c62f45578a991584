/** Sums of what prints took and cost. */
import type { Cost, Figures } from '../contract/reports.ts';
import type { measure } from '../domain/prints/cost.ts';
import { worstSource } from '../domain/prints/usage.ts';
import { sumBy } from '../lib/arrays.ts';

const toCost = (cents: number, complete: boolean): Cost => ({
  cents: complete || cents !== 0 ? cents : null,
  complete,
});

class CostSum {
  #cents = 0;
  #complete = true;

  add({ cents, complete }: ReturnType<typeof measure>['machine']): void {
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

  /** @param payer takes the print's cost */
  add({ print, ms, materials, machine, energy }: ReturnType<typeof measure>, payer: Tally = this): void {
    const isSpoilt = print.outcome === 'failed' || print.outcome === 'cancelled';
    const wasted = isSpoilt ? 1 : sumBy(print.rejects, 'parts') / Math.max(1, print.parts);
    this.#outcomes[print.outcome] += 1;
    this.#ms += ms;
    this.#usedMg += print.usedMg;
    this.#wastedMg += print.usedMg * wasted;
    for (const { source, usedMg } of print.usage)
      if (source === 'estimated' || source === 'unknown') this.#estimatedMg += usedMg;
    if (worstSource(print.usage) === 'unknown') this.#unknownAmounts += 1;
    for (const cost of materials) payer.#material.add(cost);
    payer.#machine.add(machine);
    payer.#energy.add(energy);
  }

  /**
   * Takes over an amount from another tally. Nobody keeps what an order's cost consists of, so it is split as the costs of
   * `like` are.
   */
  takeCost(from: Tally, { cents, complete }: Cost, like: Figures): void {
    const share = (cost: Cost) =>
      Math.floor(((cents ?? 0) * (cost.cents ?? 0)) / (like.totalCost.cents || 1));
    const machine = share(like.machineCost);
    const energy = share(like.energyCost);
    const moves = [
      [this.#material, from.#material, (cents ?? 0) - machine - energy, like.materialCost],
      [this.#machine, from.#machine, machine, like.machineCost],
      [this.#energy, from.#energy, energy, like.energyCost],
    ] as const;
    for (const [to, source, moved, kind] of moves) {
      to.add({ cents: moved, complete: complete || (kind.complete && !like.totalCost.complete) });
      source.add({ cents: -moved, complete: true });
    }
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
