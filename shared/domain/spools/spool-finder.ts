/** Indexes active spools by material, emptiest first, to find one for a job without a full scan. */
import { freeFor, type SpoolWithFilament, spoolMismatches } from '../jobs/fit.ts';
import { colourKey, freeOn } from './free-grams.ts';
import type { Job, Printer, Shop } from '../model.ts';
import type { Id } from '../text.ts';

/** Only this many of the emptiest sufficient spools are considered for a job. */
const MAX_CANDIDATES = 8;

/** The candidate spools for a job. */
export type Candidates = Readonly<{
  /** The best spool to load into a printer: the emptiest with enough left, so that leftovers get used. */
  bestFor: (printer: Printer) => SpoolWithFilament | null;
  /**
   * The closest match: the assigned spool, or else the fullest of the required filament. Null if there is
   * none.
   */
  nearest: SpoolWithFilament | null;
}>;

export class SpoolFinder {
  readonly #spools = new Map<Id, SpoolWithFilament>();
  readonly #groups = new Map<string, SpoolWithFilament[]>();
  readonly #loaded = new Map<Id, readonly SpoolWithFilament[]>();

  constructor({ spools, filaments, printers }: Pick<Shop, 'spools' | 'filaments' | 'printers'>) {
    for (const spool of spools.values()) {
      const filament = filaments.get(spool.filament);
      if (spool.retired || filament === undefined) continue;
      const entry = { spool, filament };
      this.#spools.set(spool.id, entry);
      for (const key of [colourKey(filament.material, null), colourKey(filament.material, filament.colour)]) {
        const group = this.#groups.get(key);
        if (group) group.push(entry);
        else this.#groups.set(key, [entry]);
      }
    }
    for (const group of this.#groups.values())
      group.sort((a, b) => freeOn(a.spool) - freeOn(b.spool) || (a.spool.id < b.spool.id ? -1 : 1));
    for (const { id, loaded } of printers.values())
      this.#loaded.set(
        id,
        loaded.flatMap((spool) => this.#spools.get(spool ?? '') ?? []),
      );
  }

  /** The spools in a printer, in slot order. */
  loadedIn({ id }: Printer): readonly SpoolWithFilament[] {
    return this.#loaded.get(id) ?? [];
  }

  candidatesFor(job: Job): Candidates {
    if (job.spool !== null) {
      const assigned = this.#spools.get(job.spool) ?? null;
      return {
        nearest: assigned,
        bestFor: (printer) => (assigned !== null && fits(job, printer, assigned) ? assigned : null),
      };
    }
    const group = job.material === null ? [] : (this.#groups.get(colourKey(job.material, job.colour)) ?? []);
    const first = firstWith(group, job.weightMg);
    const enough = group.slice(first, first + MAX_CANDIDATES);
    // Take a spool from another printer only as a last resort.
    const ranked = [...enough.filter(isOnShelf), ...enough.filter((entry) => !isOnShelf(entry))];
    const bestFor = (printer: Printer) => ranked.find((entry) => fits(job, printer, entry)) ?? null;
    return { nearest: group.at(-1) ?? null, bestFor };
  }
}

const isOnShelf = ({ spool }: SpoolWithFilament) => spool.printer === null;

function fits(job: Job, printer: Printer, entry: SpoolWithFilament): boolean {
  return spoolMismatches(job, printer, entry, freeFor(job, entry.spool)).length === 0;
}

/** Binary search for the first spool with at least `mg` unreserved. */
function firstWith(group: readonly SpoolWithFilament[], mg: number): number {
  let [low, high] = [0, group.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const entry = group[middle];
    if (entry !== undefined && freeOn(entry.spool) < mg) low = middle + 1;
    else high = middle;
  }
  return low;
}
