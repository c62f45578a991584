/** Stock levels of spools and filaments, shared by everything that displays them. */
import { sumBy } from '../../lib/arrays.ts';
import { Allocation, type Inventory, type Shortfall } from '../jobs/allocation.ts';
import { filamentSuits } from '../jobs/suitability.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { colourDistance, materialFamily, normalizeColour } from '../filaments/matching.ts';
import type { Filament } from '../model.ts';
import { byId, type Id } from '../text.ts';

/** Totals over one filament's active spools. */
export type FilamentStock = Readonly<{
  filament: Filament;
  /** Number of spools. */
  spools: number;
  remainingMg: number;
  /** Reserved for running prints and for jobs assigned to one of the spools. */
  reservedMg: number;
  /** This filament's share of what is allocated to jobs without an assigned spool. */
  demandedMg: number;
  /** The unreserved stock. Negative if a weighing found less than is reserved. */
  freeMg: number;
  /** What waiting jobs lack, counting the shortages for which this filament is the best match. */
  shortMg: number;
  /** The amount to buy: `shortMg`, plus enough to bring `freeMg` up to the reorder threshold. */
  missingMg: number;
}>;

export const needsReorder = ({ filament, missingMg }: Pick<FilamentStock, 'filament' | 'missingMg'>) =>
  missingMg > 0 && !filament.retired;

/** Returns each filament's stock, unordered. Retired filaments appear only if they still have spools. */
export function stockOf(shop: Inventory): readonly FilamentStock[] {
  const sums = new Map<Id, { filament: Filament; spools: number; remainingMg: number; reservedMg: number }>();
  for (const filament of shop.filaments.values())
    sums.set(filament.id, { filament, spools: 0, remainingMg: 0, reservedMg: 0 });
  for (const spool of shop.spools.values()) {
    const sum = sums.get(spool.filament);
    if (spool.retired || sum === undefined) continue;
    sum.spools += 1;
    sum.remainingMg += spool.remainingMg;
    sum.reservedMg += spool.reservedMg;
  }
  const allocation = new Allocation(shop);
  const allocated = allocation.byFilament();
  const shortages = shortagesOf(shop, allocation);
  const listed = [...sums.values()].filter(({ filament, spools }) => !filament.retired || spools > 0);
  return listed.map((sum) => {
    const { id, reorderBelowMg } = sum.filament;
    const demandedMg = allocated.get(id) ?? 0;
    const freeMg = sum.remainingMg - sum.reservedMg - demandedMg;
    const shortMg = sumBy(
      shortages.filter(({ filament }) => filament === id),
      'shortMg',
    );
    const missingMg = shortMg + Math.max(0, (reorderBelowMg ?? 0) - Math.max(0, freeMg));
    return { ...sum, demandedMg, freeMg, shortMg, missingMg };
  });
}

/** The shortfalls of all jobs for one material family and colour. */
export type Shortage = Shortfall &
  Readonly<{
    /** The ids of the jobs that are short, in queue order. */
    jobs: readonly Id[];
    /** The filament to reorder, or null if the shop has none that matches. */
    filament: Id | null;
  }>;

/** Lists what must be bought before all waiting copies can print, the most urgent first. */
export function shortagesOf(shop: Inventory, allocation = new Allocation(shop)): readonly Shortage[] {
  const groups = new Map<string, { first: Shortfall; shortMg: number; jobs: Set<Id> }>();
  for (const job of [...shop.jobs.values()].sort(inQueueOrder))
    for (const shortfall of allocation.shortfalls(job)) {
      const key = `${materialFamily(shortfall.material)}\n${normalizeColour(shortfall.colour ?? '')}`;
      const group = groups.get(key) ?? { first: shortfall, shortMg: 0, jobs: new Set() };
      group.shortMg += shortfall.shortMg;
      group.jobs.add(job.id);
      groups.set(key, group);
    }
  return [...groups.values()].map(({ first, shortMg, jobs }) => ({
    ...first,
    shortMg,
    jobs: [...jobs],
    filament: bestMatch(shop, first),
  }));
}

/** The matching filament with the nearest colour. Ties go to the exact material, then to the most spools. */
function bestMatch({ filaments }: Inventory, { material, colour }: Shortfall): Id | null {
  const distance = (filament: Filament) => (colour === null ? 0 : colourDistance(colour, filament));
  const [best] = [...filaments.values()]
    .filter(
      (filament) => !filament.retired && filamentSuits({ material, colour, colourRequired: true }, filament),
    )
    .sort(
      (a, b) =>
        distance(a) - distance(b) ||
        Number(b.material === material) - Number(a.material === material) ||
        b.spools - a.spools ||
        byId(a.id, b.id),
    );
  return best?.id ?? null;
}
