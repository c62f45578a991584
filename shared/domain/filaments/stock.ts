/** Stock levels of spools and filaments, shared by everything that displays them. */
import { colourKey } from '../spools/free-grams.ts';
import type { Demand, Filament, Shop, Spool } from '../model.ts';
import type { Id } from '../text.ts';

/** A spool is low below this fraction of its full weight. */
const LOW_FRACTION = 0.1;

export function isLow({ remainingMg, totalMg }: Pick<Spool, 'remainingMg' | 'totalMg'>): boolean {
  return remainingMg < totalMg * LOW_FRACTION;
}

/** Totals over one filament's active spools. */
export type FilamentStock = Readonly<{
  filament: Filament;
  /** Number of spools. */
  spools: number;
  remainingMg: number;
  /** Reserved for running prints and for jobs assigned to one of the spools. */
  reservedMg: number;
  /** This filament's share of the reservations made by material and colour. */
  demandedMg: number;
  /** Unreserved. Negative if a weighing found less than is reserved. */
  freeMg: number;
  /** Shortfall against the reorder threshold; 0 if there is no shortfall or no threshold. */
  missingMg: number;
}>;

export const needsReorder = ({ filament, missingMg }: Pick<FilamentStock, 'filament' | 'missingMg'>) =>
  missingMg > 0 && !filament.retired;

type Sums = {
  filament: Filament;
  spools: number;
  remainingMg: number;
  reservedMg: number;
  demandedMg: number;
};

/**
 * Returns each filament's stock, unordered. Retired filaments appear only if they still have spools. Demands
 * are split between matching filaments in proportion to their free weight.
 */
export function stockOf({
  filaments,
  spools,
  demands,
}: Pick<Shop, 'filaments' | 'spools' | 'demands'>): readonly FilamentStock[] {
  const sums = new Map<Id, Sums>();
  for (const filament of filaments.values())
    sums.set(filament.id, { filament, spools: 0, remainingMg: 0, reservedMg: 0, demandedMg: 0 });
  for (const spool of spools.values()) {
    const sum = sums.get(spool.filament);
    if (spool.retired || sum === undefined) continue;
    sum.spools += 1;
    sum.remainingMg += spool.remainingMg;
    sum.reservedMg += spool.reservedMg;
  }
  const listed = [...sums.values()].filter(({ filament, spools: count }) => !filament.retired || count > 0);
  allocateDemands(listed, [...demands.values()]);
  return listed.map((sum) => {
    const freeMg = freeOf(sum);
    return {
      ...sum,
      freeMg,
      missingMg: Math.max(0, (sum.filament.reorderBelowMg ?? 0) - Math.max(0, freeMg)),
    };
  });
}

const freeOf = ({ remainingMg, reservedMg, demandedMg }: Sums) => remainingMg - reservedMg - demandedMg;

/** Allocates single-colour demands before any-colour ones, matching how reservations nest. */
function allocateDemands(stock: readonly Sums[], demands: readonly Demand[]): void {
  const groups = new Map<string, Sums[]>();
  const ordered = [...stock].sort((a, b) => (a.filament.id < b.filament.id ? -1 : 1));
  for (const sum of ordered) {
    const { material, colour } = sum.filament;
    for (const key of [colourKey(material, colour), colourKey(material, null)]) {
      const group = groups.get(key);
      if (group) group.push(sum);
      else groups.set(key, [sum]);
    }
  }
  const singleColour = demands.filter(({ colour }) => colour !== null);
  const anyColour = demands.filter(({ colour }) => colour === null);
  for (const { id, reservedMg } of [...singleColour, ...anyColour])
    distribute(groups.get(id) ?? [], reservedMg);
}

/** Splits exactly `mg` into integer shares by free weight, or equally if nothing is free. */
function distribute(group: readonly Sums[], mg: number): void {
  const free = group.map((sum) => Math.max(0, freeOf(sum)));
  const total = free.reduce((sum, amount) => sum + amount, 0);
  let [left, weightLeft] = [mg, total > 0 ? total : group.length];
  group.forEach((sum, i) => {
    const weight = total > 0 ? (free[i] ?? 0) : 1;
    const part = weightLeft === 0 ? 0 : Math.round((left * weight) / weightLeft);
    sum.demandedMg += part;
    left -= part;
    weightLeft -= weight;
  });
}
