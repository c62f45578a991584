/**
 * Suggests each printer's next job. In queue order, each job goes to its best-fitting printers, one per
 * waiting copy, so idle printers do not all suggest the same job or spool.
 */
import type { Blocker } from '../../../shared/domain/preflight/blockers.ts';
import type { Job } from '../../../shared/domain/model.ts';
import { waitingCopies } from '../../../shared/domain/jobs/reservations.ts';
import type { Placement, JobSuggestions } from '../../../shared/domain/jobs/suggest.ts';

export type Assignment = Readonly<{ to: JobSuggestions; place: Placement }>;

/** Obstacles that clear soon. Maintenance is excluded because it has no known end. */
const TRANSIENT_OBSTACLES: ReadonlySet<Blocker['code']> = new Set(['busy', 'plate']);

/**
 * @param queue in queue order
 * @returns assignments by printer, omitting printers without a job
 */
export function assignNextJobs(
  jobs: ReadonlyMap<string, Job>,
  queue: Iterable<JobSuggestions>,
): ReadonlyMap<string, Assignment> {
  const assignments = new Assignments();
  for (const entry of queue) {
    const job = jobs.get(entry.job);
    if (!entry.held && job !== undefined) assignments.assign(entry, waitingCopies(job));
  }
  return assignments.byPrinter;
}

class Assignments {
  readonly byPrinter = new Map<string, Assignment>();
  readonly #spools = new Set<string | null>();

  assign(to: JobSuggestions, copies: number): void {
    let remaining = copies;
    for (const place of to.places) {
      if (remaining === 0) return;
      if (!this.#isAvailable(place)) continue;
      this.#add({ to, place });
      remaining -= 1;
    }
    const [only, ...others] = to.places;
    if (remaining > 0 && only !== undefined && others.length === 0) this.#makeRoom({ to, place: only });
  }

  /** Frees a job's only suitable printer if the job assigned to it has an equally good alternative. */
  #makeRoom(wanted: Assignment): void {
    const holder = this.byPrinter.get(wanted.place.printer);
    if (holder === undefined) return;
    this.#remove(holder);
    if (this.#isAvailable(wanted.place)) {
      this.#add(wanted);
      const { changes, obstacles } = holder.place;
      const other = holder.to.places.find(
        (place) =>
          place.changes <= changes && place.obstacles.length <= obstacles.length && this.#isAvailable(place),
      );
      if (other !== undefined) return this.#add({ to: holder.to, place: other });
      this.#remove(wanted);
    }
    this.#add(holder);
  }

  #isAvailable({ printer, spools, obstacles }: Placement): boolean {
    if (this.byPrinter.has(printer) || spools.some(({ spool }) => this.#spools.has(spool))) return false;
    return obstacles.every(({ code }) => TRANSIENT_OBSTACLES.has(code));
  }

  #add(assignment: Assignment): void {
    this.byPrinter.set(assignment.place.printer, assignment);
    for (const { spool } of assignment.place.spools) this.#spools.add(spool);
  }

  #remove({ place }: Assignment): void {
    this.byPrinter.delete(place.printer);
    for (const { spool } of place.spools) this.#spools.delete(spool);
  }
}
