/** What one print took and cost, and sums over several. */
import type { Cost, Figures } from '../contract/reports.ts';
import type { Job, Print, Shop } from '../domain/model.ts';
import { durationByClock, printingSince } from '../domain/prints/duration.ts';
import { worstSource } from '../domain/prints/figures.ts';
import { centsPerKgFor, rateFor } from '../domain/prints/first-prices.ts';
import { MG_PER_KG } from '../domain/prints/prices.ts';
import { sumOf } from '../domain/quantities.ts';
import type { Span } from './period.ts';

const HOUR_MS = 3_600_000;
const WATTS_PER_MEGAWATT = 1e6;

/** When the machine was working. A duration from the printer or a person can be longer than the shop has watched. */
export function printingSpan(print: Print, job: Job | undefined, now: number): Span {
  const until = print.endedAt ?? now;
  const ms = (print.duration ?? durationByClock(print, job, until)).seconds * 1_000;
  const start = Math.min(printingSince(print), until - ms);
  return { start, end: start + ms };
}

/** In fractional cents. A null price is missing, but zero of anything is free, unless the zero is a guess. */
function costOf(amount: number, isGuess: boolean, price: number | null) {
  const complete = price === 0 || (!isGuess && (price !== null || amount === 0));
  return { cents: amount * (price ?? 0), complete };
}

/** Prices an ended print at the rates of its time. */
export function measure(shop: Shop, print: Print, { start, end }: Span) {
  const hours = (end - start) / HOUR_MS;
  const isGuess = print.duration?.source === 'unknown';
  const watts = rateFor(shop, print, 'powerWatts');
  const centsPerMwh = rateFor(shop, print, 'electricityCentsPerMwh');
  const isFree = watts === 0 || centsPerMwh === 0;
  const energyRate =
    watts === null || centsPerMwh === null ? null : (watts * centsPerMwh) / WATTS_PER_MEGAWATT;
  const materials = print.usage.map((figure) =>
    costOf(figure.usedMg / MG_PER_KG, figure.source === 'unknown', centsPerKgFor(shop, figure)),
  );
  return {
    print,
    ms: end - start,
    materials: materials.length > 0 ? materials : [costOf(0, true, null)],
    machine: costOf(hours, isGuess, rateFor(shop, print, 'hourlyRateCents')),
    energy: costOf(hours, isGuess, isFree ? 0 : energyRate),
  };
}

const toCost = (cents: number, complete: boolean): Cost => ({
  cents: complete || cents > 0 ? cents : null,
  complete,
});

class CostSum {
  #cents = 0;
  #complete = true;

  add({ cents, complete }: ReturnType<typeof costOf>): void {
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

  add({ print, ms, materials, machine, energy }: ReturnType<typeof measure>): void {
    const isSpoilt = print.outcome === 'failed' || print.outcome === 'cancelled';
    const wasted = isSpoilt ? 1 : sumOf(print.rejects, 'parts') / Math.max(1, print.parts);
    this.#outcomes[print.outcome] += 1;
    this.#ms += ms;
    this.#usedMg += print.usedMg;
    this.#wastedMg += print.usedMg * wasted;
    for (const { source, usedMg } of print.usage)
      if (source === 'estimated' || source === 'unknown') this.#estimatedMg += usedMg;
    if (worstSource(print.usage) === 'unknown') this.#unknownAmounts += 1;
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
        costs.reduce((sum, { cents }) => sum + (cents ?? 0), 0),
        costs.every(({ complete }) => complete),
      ),
    };
  }
}
