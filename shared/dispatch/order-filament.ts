/** The filament that the shop would have to buy for an order. */
import type { CommandInput } from '../domain/commands.ts';
import { isHex, materialFamily, normalizeColour } from '../domain/filaments/matching.ts';
import { type Shortage, shortagesOf } from '../domain/spools/stock.ts';
import type { Shortfall } from '../domain/jobs/allocation.ts';
import type { Job, Shop } from '../domain/model.ts';
import { MG_PER_KG } from '../domain/prints/prices.ts';
import type { Id } from '../domain/text.ts';
import type { Forecast } from './forecast.ts';

/** The most spools that one `spool.create` adds. */
const MAX_SPOOLS = 500;

const kindOf = ({ material, colour }: Shortfall) =>
  `${materialFamily(material)}\n${normalizeColour(colour ?? '')}`;

const jobsOf = ({ jobs }: Shop, order: Id) => [...jobs.values()].filter((job) => job.order === order);

/**
 * Lists the filament that the shop lacks. The allocation only adds up grams, so it misses a 600 g plate that
 * neither of two 400 g spools can print, and it reports a shortage where a lighter plate would do. The
 * forecast's obstacles are used to correct both errors.
 */
export function shortagesWith(shop: Shop, order: Id, forecast: Forecast['jobs']): readonly Shortage[] {
  const shortages = shortagesOf(shop).filter(({ jobs }) => jobs.some((id) => forecast.get(id)?.obstacle));
  const counted = new Set(shortages.flatMap(({ jobs }) => jobs));
  const uncounted = jobsOf(shop, order).flatMap(({ id }) => {
    const obstacle = forecast.get(id)?.obstacle;
    if (obstacle?.code !== 'blocked' || counted.has(id)) return [];
    return obstacle.blockers.flatMap((blocker) =>
      blocker.code === 'shortfall' ? { ...blocker, jobs: [id] } : [],
    );
  });
  const byKind = new Map(shortages.map((shortage) => [kindOf(shortage), shortage]));
  for (const { material, colour, shortMg, jobs } of uncounted) {
    const added = { material, colour, shortMg, jobs, filament: null };
    const same = byKind.get(kindOf(added));
    byKind.set(
      kindOf(added),
      same ? { ...same, shortMg: same.shortMg + shortMg, jobs: [...same.jobs, ...jobs] } : added,
    );
  }
  return [...byKind.values()];
}

/**
 * The shortages that the order causes. If the shop is 200 g short without the order and 500 g short with it,
 * the result is 300 g. That includes filament that the order takes from other jobs.
 * @param shortages the shop's shortages with the order saved
 */
export function shortagesCausedBy(order: Id, before: Shop, shortages: readonly Shortage[]): Shortfall[] {
  if (shortages.length === 0) return [];
  const { filaments, spools, printers } = before;
  const jobs = new Map([...before.jobs].filter(([, job]) => job.order !== order));
  const known = new Map(
    shortagesOf({ filaments, spools, printers, jobs }).map((shortage) => [
      kindOf(shortage),
      shortage.shortMg,
    ]),
  );
  return shortages.flatMap((shortage) => {
    const shortMg = shortage.shortMg - (known.get(kindOf(shortage)) ?? 0);
    return shortMg > 0 ? { material: shortage.material, colour: shortage.colour, shortMg } : [];
  });
}

/**
 * Returns the commands that add enough full spools to end the order's shortages. They also cover other jobs'
 * shortages of the same materials, since those jobs may be ahead in the queue.
 */
export function purchasesFor(order: Id, shop: Shop, shortages: readonly Shortage[]): CommandInput[] {
  const own = shortages.filter(({ jobs }) => jobs.some((id) => shop.jobs.get(id)?.order === order));
  const families = new Set(own.map(({ material }) => materialFamily(material)));
  return shortages
    .filter(({ material }) => families.has(materialFamily(material)))
    .map(({ material, colour, shortMg, jobs, filament }) => {
      const plateMg = Math.max(1, ...jobs.map((id) => weightOf(shop.jobs.get(id), material)));
      const totalMg = Math.max(MG_PER_KG, plateMg);
      // Only whole plates count: a 1 kg spool gives 900 g to plates of 300 g, so a shortage of 1,900 g needs 3 spools.
      const count = Math.min(MAX_SPOOLS, Math.ceil(shortMg / (totalMg - (totalMg % plateMg))));
      const hex = colour !== null && isHex(colour) ? colour : null;
      const product = { material, colour: colour ?? 'Black', hex };
      return {
        type: 'spool.create',
        filament: filament === null ? { product } : { id: filament },
        totalMg,
        remainingMg: totalMg,
        count,
      };
    });
}

/** The most that one of a job's tools uses of a material per plate. */
const weightOf = (job: Job | undefined, material: string) =>
  Math.max(
    0,
    ...(job?.materials ?? []).map((entry) =>
      materialFamily(entry.material ?? '') === materialFamily(material) ? entry.weightMg : 0,
    ),
  );
