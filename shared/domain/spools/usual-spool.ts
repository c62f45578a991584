/** The expected size of a filament's next spool. */
import type { Filament, Spool } from '../model.ts';

export const USUAL_SPOOL_MG = 1_000_000;

export const latestSpool = (spools: readonly Spool[]): Spool | undefined =>
  spools.toSorted((a, b) => b.createdAt - a.createdAt)[0];

/**
 * The weight of filament on a new spool. A shop whose latest spool held 2.5 kg is expected to buy that size
 * again.
 * @param spools the filament's spools, including retired ones
 */
export const usualSpoolMg = (spools: readonly Spool[], filament: Filament | undefined): number =>
  latestSpool(spools)?.totalMg ?? filament?.netMg ?? USUAL_SPOOL_MG;
