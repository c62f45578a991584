/**
 * Spares every round but the first from comparing each print with all of a long queue. Jobs that need the same filament for about as
 * long differ mainly in their merit, so only the best few of each such kind can win. See docs/development/printing.md#dispatch.
 */
import { getOrAdd } from '../lib/maps.ts';
import type { Fit, Measurement, Need, PrinterState, Requirement } from './model.ts';

/** The jobs that a printer chooses among, unless there are so many kinds that each would have less than `MIN_PER_KIND`. */
const LENGTH = 64;
const MIN_PER_KIND = 2;
/** The print times of one kind differ by at most this factor. */
const TIME_FACTOR = 1.25;

/** A queue's jobs by kind, the best first. */
type Ranking = readonly (readonly Fit[])[];

export class Shortlists {
  /** A ranking is as old as the slack that it was made from. Merit also depends on `servedOldest`. */
  readonly #rankings = new WeakMap<Measurement, Map<boolean, Ranking>>();
  /** A fit gets new needs whenever its plate changes. */
  readonly #kinds = new Map<readonly Need[], string>();
  readonly #requirements = new Map<Requirement, number>();

  /** @param meritOf returns null for a job that no printer may start */
  ranking({ group, servedOldest }: PrinterState, meritOf: (fit: Fit) => number | null): Ranking {
    const rankings = getOrAdd(this.#rankings, group.measured, () => new Map<boolean, Ranking>());
    return getOrAdd(rankings, servedOldest, () => {
      const kinds = new Map<string, { fit: Fit; merit: number }[]>();
      for (const fit of group.fits.values()) {
        const merit = meritOf(fit);
        if (merit !== null) getOrAdd(kinds, this.#kindOf(fit), () => []).push({ fit, merit });
      }
      return Array.from(kinds.values(), (kind) =>
        kind.sort((a, b) => b.merit - a.merit).map(({ fit }) => fit),
      );
    });
  }

  #kindOf({ needs, ms, automatic, ejects }: Fit): string {
    const idOf = (requirement: Requirement) =>
      getOrAdd(this.#requirements, requirement, () => this.#requirements.size);
    return getOrAdd(this.#kinds, needs, () =>
      JSON.stringify([
        needs.map(({ requirement, slots }) => [idOf(requirement), slots]),
        Math.floor(Math.log(ms) / Math.log(TIME_FACTOR)),
        automatic,
        ejects,
      ]),
    );
  }
}

/** The best few of each kind. A job that has been booked since it was ranked may have lost its merit, so it is extra. */
export function shortlistOf(ranking: Ranking): Fit[] {
  const perKind = Math.max(MIN_PER_KIND, LENGTH / ranking.length);
  const shortlist: Fit[] = [];
  for (const kind of ranking) {
    let count = 0;
    for (const fit of kind) {
      if (fit.work.waiting > 0) shortlist.push(fit);
      if (!fit.isChanged && ++count >= perKind) break;
    }
  }
  return shortlist;
}
