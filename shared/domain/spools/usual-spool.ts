/** What a filament's next spool is expected to be like. */
import type { Filament, Spool } from '../model.ts';

export const USUAL_SPOOL_MG = 1_000_000;

export const latestSpool = (spools: readonly Spool[]): Spool | undefined =>
  spools.toSorted((a, b) => b.createdAt - a.createdAt)[0];

/**
 * The filament on a full spool. A shop whose latest spool held 2.5 kg buys that size again.
 * @param spools the filament's, including retired ones
 */
export const usualSpoolMg = (spools: readonly Spool[], filament: Filament | undefined): number =>
  latestSpool(spools)?.totalMg ?? filament?.netMg ?? USUAL_SPOOL_MG;
