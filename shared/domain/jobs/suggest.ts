/**
 * Suggests printers for each queued job, best first, and lists what blocks it. Printers are ranked by current
 * obstacles, then fewest filament changes, then longest idle time to spread wear. Suggestions are advisory:
 * `job.start` checks again.
 */
import { type Mismatch, printerMismatches, type SpoolWithFilament, freeFor, spoolMismatches } from './fit.ts';
import type { Job, Printer, Shop } from '../model.ts';
import { waitingCopies } from './reservations.ts';
import { inQueueOrder } from './queue.ts';
import { type Candidates, SpoolFinder } from '../spools/spool-finder.ts';
import type { Id } from '../text.ts';

/** A printer that a job would fit. */
export type Placement = Readonly<{
  printer: Id;
  /** The spool to use, or null if none is suitable. */
  spool: Id | null;
  /** Number of spools to load first. */
  changes: 0 | 1;
  /** Empty if the job can start now. */
  obstacles: readonly Mismatch[];
}>;

export type JobSuggestions = Readonly<{
  job: Id;
  held: boolean;
  places: readonly Placement[];
  /** Why the job is waiting. Empty if it can start on the first placement. */
  reasons: readonly Mismatch[];
}>;

/** Mismatches that clear up without editing the job or the printer. */
const TRANSIENT: ReadonlySet<Mismatch['code']> = new Set(['busy', 'plate', 'maintenance']);

/**
 * Yields suggestions for each job with waiting copies, in queue order.
 * @param shop indexed once, on the first iteration; must not change while iterating
 */
export function* waitingJobs(shop: Shop): Generator<JobSuggestions> {
  const matcher = new Matcher(shop);
  const jobs = [...shop.jobs.values()].filter((job) => job.completedAt === null && waitingCopies(job) > 0);
  for (const job of jobs.sort(inQueueOrder)) yield matcher.suggest(job);
}

/** Returns the suggestions for one job. */
export function waitingJob(shop: Shop, job: Job): JobSuggestions {
  return new Matcher(shop).suggest(job);
}

/** A compatible printer with its loaded spools of the right filament, whatever their weight. */
type CompatiblePrinter = Readonly<{
  printer: Printer;
  transient: readonly Mismatch[];
  weight: number;
  idleSince: number;
  loaded: readonly SpoolWithFilament[];
}>;
type Compatibility = Readonly<{ compatible: readonly CompatiblePrinter[]; nearest: readonly Mismatch[] }>;
type ScoredPlacement = Readonly<{ placement: Placement; weight: number; idleSince: number }>;

class Matcher {
  readonly #spools: SpoolFinder;
  readonly #printers: readonly Printer[];
  readonly #idleSince = new Map<Id, number>();
  /** Cached by requirements, since many jobs differ only in weight. */
  readonly #cache = new Map<string, Compatibility>();

  constructor(shop: Shop) {
    this.#spools = new SpoolFinder(shop);
    this.#printers = [...shop.printers.values()].filter(({ retired }) => !retired);
    for (const { printer, endedAt } of shop.prints.values())
      this.#idleSince.set(printer, Math.max(this.#idleSince.get(printer) ?? 0, endedAt ?? Infinity));
  }

  suggest(job: Job): JobSuggestions {
    const { compatible, nearest } = this.#compatibilityFor(job);
    const candidates = this.#spools.candidatesFor(job);
    const places = compatible
      .map((candidate) => this.#score(job, candidate, candidates))
      .sort(compareByScore)
      .map(({ placement }) => placement);
    const [best] = places;
    const reasons = best === undefined ? (nearest.length > 0 ? nearest : [NO_PRINTER]) : best.obstacles;
    return { job: job.id, held: job.held, places, reasons: job.held ? [] : reasons };
  }

  /** Returns the compatible printers, even if busy, and the mismatches of the closest incompatible one. */
  #compatibilityFor(job: Job): Compatibility {
    const { printer, nozzleUm, plate, widthMm, depthMm, heightMm, tags, spool, material, colour } = job;
    const requirements = [
      printer,
      nozzleUm,
      plate,
      widthMm,
      depthMm,
      heightMm,
      tags,
      spool,
      material,
      colour,
    ];
    const key = JSON.stringify(requirements);
    const cached = this.#cache.get(key) ?? this.#computeCompatibility(job);
    this.#cache.set(key, cached);
    return cached;
  }

  #computeCompatibility(job: Job): Compatibility {
    const compatible: CompatiblePrinter[] = [];
    let nearest: readonly Mismatch[] = [];
    for (const printer of this.#printers) {
      const transient = printerMismatches(job, printer);
      const permanent = transient.filter(({ code }) => !TRANSIENT.has(code));
      if (permanent.length > 0) {
        if (nearest.length === 0 || permanent.length < nearest.length) nearest = permanent;
        continue;
      }
      const loaded = this.#spools.loadedIn(printer).filter((entry) => matchesFilament(job, printer, entry));
      const idleSince = this.#idleSince.get(printer.id) ?? 0;
      compatible.push({ printer, transient, weight: weightOf(transient), idleSince, loaded });
    }
    return { compatible, nearest };
  }

  #score(
    job: Job,
    { printer, transient, weight, idleSince, loaded }: CompatiblePrinter,
    candidates: Candidates,
  ): ScoredPlacement {
    const placement = (
      spool: Id | null,
      changes: 0 | 1,
      obstacles: readonly Mismatch[],
    ): ScoredPlacement => ({
      placement: { printer: printer.id, spool, changes, obstacles },
      weight: obstacles === transient ? weight : weightOf(obstacles),
      idleSince,
    });
    const ready = loaded.find(({ spool }) => job.weightMg <= freeFor(job, spool));
    if (ready) return placement(ready.spool.id, 0, transient);
    const other = candidates.bestFor(printer);
    if (other !== null) return placement(other.spool.id, 1, transient);
    const near = candidates.nearest ?? this.#spools.loadedIn(printer)[0] ?? null;
    const mismatches: readonly Mismatch[] =
      near === null ? [{ code: 'noSpool' }] : spoolMismatches(job, printer, near, freeFor(job, near.spool));
    return placement(null, 1, [...transient, ...mismatches]);
  }
}

/** Whether the spool suits the job, ignoring weight. */
function matchesFilament(job: Job, printer: Printer, entry: SpoolWithFilament): boolean {
  return spoolMismatches(job, printer, entry, Infinity).length === 0;
}

function compareByScore(candidate: ScoredPlacement, other: ScoredPlacement): number {
  return (
    candidate.weight - other.weight ||
    candidate.placement.changes - other.placement.changes ||
    // Two busy printers are both Infinity, and their difference would be NaN.
    (candidate.idleSince === other.idleSince ? 0 : candidate.idleSince - other.idleSince) ||
    (candidate.placement.printer < other.placement.printer ? -1 : 1)
  );
}

const NO_PRINTER: Mismatch = { code: 'noPrinter' };

/** Clearing a plate is quick, so it costs less than other obstacles. */
function weightOf(obstacles: readonly Mismatch[]): number {
  return obstacles.reduce((sum, { code }) => sum + (code === 'plate' ? 1 : 2), 0);
}
