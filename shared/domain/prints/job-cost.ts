/** What a job's remaining copies will cost at today's prices. Reports work out the cost of past prints. */
import { sum, sumBy } from '../../lib/arrays.ts';
import { getOrAdd } from '../../lib/maps.ts';
import type { Job, JobMaterial, Shop } from '../model.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { filamentSuits, wantedKey } from '../jobs/suitability.ts';
import { viewJob } from '../jobs/figures.ts';
import { centsPerKgOf, MG_PER_KG, ratesOf } from './prices.ts';
import { settingsOf } from '../settings/schema.ts';

type Records = Pick<Shop, 'spools' | 'filaments' | 'printers' | 'settings' | 'parts' | 'files'> &
  Readonly<{ meanPrices?: Map<string, number | null> }>;

/**
 * Adds a cache of prices to a shop, so that each material is priced once for many jobs. The shop must not
 * change meanwhile.
 */
export const withMeanPrices = <S extends Records>(shop: S): S => ({ ...shop, meanPrices: new Map() });

const WATTS_PER_MEGAWATT = 1e6;

/** The spools that could supply a material. */
export const spoolsFor = ({ spools, filaments }: Records, entry: JobMaterial) =>
  [...spools.values()].filter((spool) => {
    if (entry.spool !== null) return entry.spool === spool.id;
    const filament = filaments.get(spool.filament);
    return !spool.retired && filament && filamentSuits(entry, filament);
  });

/** The mean price of the spools that could supply a material, in fractional cents. */
export function meanCentsPerKg(shop: Records, entry: JobMaterial): number | null {
  const mean = () => {
    const prices = spoolsFor(shop, entry).flatMap(
      (spool) => centsPerKgOf(spool, shop.filaments.get(spool.filament)) ?? [],
    );
    return prices.length === 0 ? null : sum(prices) / prices.length;
  };
  return shop.meanPrices ? getOrAdd(shop.meanPrices, entry.spool ?? wantedKey(entry), mean) : mean();
}

const times = (a: number | null, b: number | null) =>
  a === 0 || b === 0 ? 0 : a === null || b === null ? null : a * b;

/** Sums amounts in fractional cents. A null amount is unknown, and makes the total incomplete. */
function total(amounts: readonly (number | null)[]) {
  const cents = sumBy(amounts, (amount) => Math.round(amount ?? 0));
  const complete = !amounts.includes(null);
  return { cents: complete || cents > 0 ? cents : null, complete };
}

/**
 * Returns costs in the form that reports use. They cover the copies that are waiting or printing.
 * @param printer whose rates apply, if the job names none
 */
export function estimateCost(shop: Records, job: Job, printer?: string) {
  const copies = job.completedAt === null ? job.running + waitingCopies(job) : 0;
  const { estimateSeconds } = viewJob(shop, job);
  return costOfPlates(shop, { materials: job.materials, estimateSeconds, copies }, job.printer ?? printer);
}

type Plates = Pick<Job, 'materials' | 'copies'> & Readonly<{ estimateSeconds: number | null }>;

export function costOfPlates(shop: Records, plates: Plates, printer?: string) {
  const { copies } = plates;
  const rates = ratesOf(shop.printers.get(printer), settingsOf(shop));
  const hours = times(plates.estimateSeconds, copies / 3_600);
  const materials = plates.materials.map((entry) =>
    times((copies * entry.weightMg) / MG_PER_KG, meanCentsPerKg(shop, entry)),
  );
  const machine = times(hours, rates.hourlyRateCents);
  const energy = times(
    times(hours, times(rates.powerWatts, 1 / WATTS_PER_MEGAWATT)),
    rates.electricityCentsPerMwh,
  );
  return {
    materialCost: total(materials),
    machineCost: total([machine]),
    energyCost: total([energy]),
    totalCost: total([...materials, machine, energy]),
  };
}
