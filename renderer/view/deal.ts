/**
 * Suggests each printer's next job. In queue order, each job goes to its best-fitting printers, one per
 * waiting copy, so idle printers do not all suggest the same job or spool.
 */
import type { Misfit } from '../../shared/domain/fit.ts';
import type { Job } from '../../shared/domain/model.ts';
import { waiting } from '../../shared/domain/promises.ts';
import type { Place, Waiting } from '../../shared/domain/suggest.ts';

export type Deal = Readonly<{ to: Waiting; place: Place }>;

/** Obstacles that clear soon. Maintenance is excluded because it has no known end. */
const SOON: ReadonlySet<Misfit['code']> = new Set(['busy', 'plate']);

/**
 * @param queue in queue order
 * @returns assignments by printer, omitting printers without a job
 */
export function deal(jobs: ReadonlyMap<string, Job>, queue: Iterable<Waiting>): ReadonlyMap<string, Deal> {
  const deals = new Deals();
  for (const each of queue) {
    const job = jobs.get(each.job);
    if (!each.held && job !== undefined) deals.give(each, waiting(job));
  }
  return deals.byPrinter;
}

class Deals {
  readonly byPrinter = new Map<string, Deal>();
  readonly #spools = new Set<string | null>();

  give(to: Waiting, copies: number): void {
    let left = copies;
    for (const place of to.places) {
      if (left === 0) return;
      if (!this.#isOpen(place)) continue;
      this.#put({ to, place });
      left -= 1;
    }
    const [only, ...others] = to.places;
    if (left > 0 && only !== undefined && others.length === 0) this.#makeRoom({ to, place: only });
  }

  /** Frees a job's only suitable printer if the job assigned to it has an equally good alternative. */
  #makeRoom(wanted: Deal): void {
    const holder = this.byPrinter.get(wanted.place.printer);
    if (holder === undefined) return;
    this.#take(holder);
    if (this.#isOpen(wanted.place)) {
      this.#put(wanted);
      const { changes, obstacles } = holder.place;
      const other = holder.to.places.find(
        (place) =>
          place.changes <= changes && place.obstacles.length <= obstacles.length && this.#isOpen(place),
      );
      if (other !== undefined) return this.#put({ to: holder.to, place: other });
      this.#take(wanted);
    }
    this.#put(holder);
  }

  #isOpen({ printer, spool, obstacles }: Place): boolean {
    if (this.byPrinter.has(printer) || this.#spools.has(spool)) return false;
    return obstacles.every(({ code }) => SOON.has(code));
  }

  #put(assignment: Deal): void {
    this.byPrinter.set(assignment.place.printer, assignment);
    this.#spools.add(assignment.place.spool);
  }

  #take({ place }: Deal): void {
    this.byPrinter.delete(place.printer);
    this.#spools.delete(place.spool);
  }
}
