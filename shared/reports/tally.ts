/** What one print took and cost, and sums over several. */
import type { Cost, Figures } from '../contract/reports.ts';
import type { Job, Print, Shop } from '../domain/model.ts';
import { durationByClock, printingSince } from '../domain/prints/duration.ts';
import type { Rates } from '../domain/prints/figures.ts';
import { centsPerKgOf, ratesOf } from '../domain/prints/prices.ts';
import { sumOf } from '../domain/quantities.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import type { Span } from './period.ts';

const HOUR_MS = 3_600_000;
const WATTS_PER_MEGAWATT = 1e6;
const MG_PER_KG = 1e6;

/** When the machine was working. */
export function printingSpan(print: Print, job: Job | undefined, now: number): Span {
  const start = printingSince(print);
  const { seconds } = print.duration ?? durationByClock(print, job, print.endedAt ?? now);
  return { start, end: start + seconds * 1_000 };
}

/** Null is unknown, but zero of anything is free. */
function times(a: number | null, b: number | null): number | null {
  if (a === 0 || b === 0) return 0;
  return a === null || b === null ? null : a * b;
}

/**
 * Prices a print at the rates of its time, in fractional cents. Where none was set then, today's applies. Null means that
 * a price is missing.
 */
export function measure(shop: Shop, print: Print, { start, end }: Span) {
  const today = ratesOf(shop.printers.get(print.printer), settingsOf(shop));
  const rate = (name: keyof Rates) => print.rates?.[name] ?? today[name];
  const hours = (end - start) / HOUR_MS;
  const megawattHours = times(hours / WATTS_PER_MEGAWATT, rate('powerWatts'));
  const spools = print.usage.map(({ spool: id, usedMg, centsPerKg }) => {
    const spool = shop.spools.get(id ?? '');
    const filament = spool && shop.filaments.get(spool.filament);
    const cents = times(usedMg / MG_PER_KG, centsPerKg ?? centsPerKgOf(spool, filament));
    return { material: filament?.material ?? '', usedMg, cents };
  });
  return {
    print,
    ms: end - start,
    spools,
    machineCents: times(hours, rate('hourlyRateCents')),
    energyCents: times(megawattHours, rate('electricityCentsPerMwh')),
  };
}

const toCost = (cents: number, complete: boolean): Cost => ({
  cents: complete || cents > 0 ? cents : null,
  complete,
});

class CostSum {
  #cents = 0;
  #complete = true;

  add(cents: number | null): void {
    if (cents === null) this.#complete = false;
    else this.#cents += cents;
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

  add({ print, ms, spools, machineCents, energyCents }: ReturnType<typeof measure>): void {
    const isSpoilt = print.outcome === 'failed' || print.outcome === 'cancelled';
    const wasted = isSpoilt ? 1 : sumOf(print.rejects, 'parts') / Math.max(1, print.parts);
    this.#outcomes[print.outcome] += 1;
    this.#ms += ms;
    this.#usedMg += print.usedMg;
    this.#wastedMg += print.usedMg * wasted;
    for (const { cents } of spools) this.#material.add(cents);
    this.#machine.add(machineCents);
    this.#energy.add(energyCents);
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
      successRate: done + failed === 0 ? null : done / (done + failed),
      printSeconds: Math.round(this.#ms / 1_000),
      utilisation,
      usedMg: this.#usedMg,
      wastedMg: Math.round(this.#wastedMg),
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
