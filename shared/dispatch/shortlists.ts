/**
 * Keeps a long queue cheap to plan after the first round. Jobs with the same filament and about the same
 * print time are of one kind. They differ mainly in their base points, so a printer compares only the best
 * few of each kind. See docs/development/printing.md#dispatch.
 */
import { getOrAdd } from '../lib/maps.ts';
import type { Fit, Measurement, Need, PrinterState, SuitableSpools } from './model.ts';

/**
 * A shortlist's length is divided among the kinds: 8 kinds get 8 jobs each, and 50 kinds get the minimum of 2
 * each.
 */
const LENGTH = 64;
const MIN_PER_KIND = 2;
/** The print times of one kind differ by at most this factor. */
const TIME_FACTOR = 1.25;

/** A queue's jobs by kind, the best first. */
type Ranking = readonly (readonly Fit[])[];

export class Shortlists {
  /** A ranking is kept until its group's slack is measured again. There is one for each value of `tookOldestJob`. */
  readonly #rankings = new WeakMap<Measurement, Map<boolean, Ranking>>();
  /** Caches each fit's kind. The key is its `needs`, which are replaced whenever its plate changes. */
  readonly #kinds = new Map<readonly Need[], string>();
  readonly #filamentIds = new Map<SuitableSpools, number>();

  /**
   * The ranking of a printer's group.
   * @param pointsOf returns null for a job that no printer may start
   */
  ranking({ group, tookOldestJob }: PrinterState, pointsOf: (fit: Fit) => number | null): Ranking {
    const rankings = getOrAdd(this.#rankings, group.measured, () => new Map<boolean, Ranking>());
    return getOrAdd(rankings, tookOldestJob, () => {
      const kinds = new Map<string, { fit: Fit; points: number }[]>();
      for (const fit of group.fits.values()) {
        const points = pointsOf(fit);
        if (points !== null) getOrAdd(kinds, this.#kindOf(fit), () => []).push({ fit, points });
      }
      return Array.from(kinds.values(), (kind) =>
        kind.sort((a, b) => b.points - a.points).map(({ fit }) => fit),
      );
    });
  }

  #kindOf({ needs, ms, automatic, ejects }: Fit): string {
    const idOf = (suitableSpools: SuitableSpools) =>
      getOrAdd(this.#filamentIds, suitableSpools, () => this.#filamentIds.size);
    return getOrAdd(this.#kinds, needs, () =>
      JSON.stringify([
        needs.map(({ suitableSpools, slots }) => [idOf(suitableSpools), slots]),
        Math.floor(Math.log(ms) / Math.log(TIME_FACTOR)),
        automatic,
        ejects,
      ]),
    );
  }
}

/**
 * The best few jobs of each kind. A job that has had a print planned since the ranking may have lost
 * points, so it is included but does not count towards its kind's limit.
 */
export function shortlistOf(ranking: Ranking): Fit[] {
  const perKind = Math.max(MIN_PER_KIND, LENGTH / ranking.length);
  const shortlist: Fit[] = [];
  for (const kind of ranking) {
    let count = 0;
    for (const fit of kind) {
      if (fit.jobState.unbookedParts > 0) shortlist.push(fit);
      if (!fit.isChanged && ++count >= perKind) break;
    }
  }
  return shortlist;
}
