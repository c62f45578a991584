/**
 * Suggests printers for each queued job, best first, and lists what blocks it. Printers are ranked by current
 * obstacles, then fewest filament changes, then preferred colours, then longest idle time to spread wear.
 * Suggestions are advisory: `job.start` checks again.
 */
import { type Mismatch, printerMismatches, type Shortfall } from './fit.ts';
import type { Job, Printer, Shop } from '../model.ts';
import { waitingCopies } from './reservations.ts';
import { inQueueOrder } from './queue.ts';
import { type MappedMaterial, SpoolPlanner } from './spool-plan.ts';
import type { Id } from '../text.ts';
import { awaitsApproval } from './schema.ts';

/** A printer that a job would fit. */
export type Placement = Readonly<{
  printer: Id;
  /** The spool for the first material, or null if none is suitable. */
  spool: Id | null;
  spools: readonly MappedMaterial[];
  /** Number of spools to load first. */
  changes: number;
  /** Number of materials that do not get their preferred colour. */
  otherColours: number;
  /** Empty if the job can start now. */
  obstacles: readonly Mismatch[];
}>;

export type JobSuggestions = Readonly<{
  job: Id;
  held: boolean;
  places: readonly Placement[];
  /** Why the job is waiting. Empty if it can start on the first placement. */
  reasons: readonly Mismatch[];
  /** What is missing for all the waiting copies. The next copy may still be able to start. */
  shortfalls: readonly Shortfall[];
}>;

/** Connected printers that cannot start a print now, according to their live status. */
export type Unavailable = ReadonlyMap<Id, 'offline' | 'notReady'>;

/** Mismatches that clear up without editing the job or the printer. */
const TRANSIENT: ReadonlySet<Mismatch['code']> = new Set(['busy', 'plate', 'maintenance']);

/**
 * Yields suggestions for each job with waiting copies, in queue order.
 * @param shop read once, on the first iteration
 */
export function* waitingJobs(shop: Shop, unavailable?: Unavailable): Generator<JobSuggestions> {
  const matcher = new Matcher(shop, unavailable);
  const jobs = [...shop.jobs.values()].filter((job) => job.completedAt === null && waitingCopies(job) > 0);
  for (const job of jobs.sort(inQueueOrder)) yield matcher.suggest(job);
}

/** Returns the suggestions for one job. */
export function waitingJob(shop: Shop, job: Job): JobSuggestions {
  return new Matcher(shop).suggest(job);
}

type CompatiblePrinter = Readonly<{ printer: Printer; transient: readonly Mismatch[]; idleSince: number }>;
type Compatibility = Readonly<{ compatible: readonly CompatiblePrinter[]; nearest: readonly Mismatch[] }>;
type ScoredPlacement = Readonly<{
  placement: Placement;
  weight: number;
  idleSince: number;
}>;

class Matcher {
  readonly #planner: SpoolPlanner;
  readonly #printers: readonly Printer[];
  readonly #unavailable: Unavailable;
  readonly #idleSince = new Map<Id, number>();
  /** Cached by requirements, since many jobs differ only in weight. */
  readonly #cache = new Map<string, Compatibility>();

  constructor(shop: Shop, unavailable: Unavailable = new Map()) {
    this.#unavailable = unavailable;
    this.#planner = new SpoolPlanner({
      filaments: new Map(shop.filaments),
      spools: new Map(shop.spools),
      jobs: [...shop.jobs.values()],
    });
    this.#printers = [...shop.printers.values()].filter(({ retired }) => !retired);
    for (const { printer, endedAt } of shop.prints.values())
      this.#idleSince.set(printer, Math.max(this.#idleSince.get(printer) ?? 0, endedAt ?? Infinity));
  }

  suggest(job: Job): JobSuggestions {
    if (awaitsApproval(job))
      return { job: job.id, held: job.held, places: [], reasons: [UNAPPROVED], shortfalls: [] };
    const { compatible, nearest } = this.#compatibilityFor(job);
    const places = compatible
      .map((candidate) => this.#score(job, candidate))
      .sort(compareByScore)
      .map(({ placement }) => placement);
    const { allocation } = this.#planner;
    const shortfalls = allocation.shortfalls(job);
    const reasons = places[0]?.obstacles ?? [
      ...(nearest.length > 0 ? nearest : [NO_PRINTER]),
      ...(allocation.coversNextCopy(job) ? [] : shortfalls).map((one) => ({
        code: 'shortfall' as const,
        ...one,
      })),
    ];
    return { job: job.id, held: job.held, places, reasons: job.held ? [] : reasons, shortfalls };
  }

  /** Returns the compatible printers, even if busy, and the mismatches of the closest incompatible one. */
  #compatibilityFor(job: Job): Compatibility {
    const { printer, plate, widthMm, depthMm, heightMm, tags } = job;
    const files = [job, ...job.alternateFiles].map(({ printerModel, nozzleUm }) => [printerModel, nozzleUm]);
    const requirements = [printer, files, plate, widthMm, depthMm, heightMm, tags];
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
        if (nearest.length === 0 || distanceOf(permanent) < distanceOf(nearest)) nearest = permanent;
        continue;
      }
      const code = this.#unavailable.get(printer.id);
      if (code !== undefined) transient.push({ code });
      const idleSince = this.#idleSince.get(printer.id) ?? 0;
      compatible.push({ printer, transient, idleSince });
    }
    // If several printers are all the wrong model, naming one of them would be arbitrary.
    if (job.printer === null && this.#printers.length > 1)
      nearest = nearest.map((reason) => (reason.code === 'model' ? { ...reason, has: null } : reason));
    return { compatible, nearest };
  }

  #score(job: Job, { printer, transient, idleSince }: CompatiblePrinter): ScoredPlacement {
    const { spools, changes, otherColours, mismatches } = this.#planner.plan(job, printer, { shelf: true });
    const obstacles = mismatches.length === 0 ? transient : [...transient, ...mismatches];
    const placement = {
      printer: printer.id,
      spool: spools[0]?.spool ?? null,
      spools,
      changes,
      otherColours,
      obstacles,
    };
    return { placement, weight: weightOf(obstacles), idleSince };
  }
}

function compareByScore(candidate: ScoredPlacement, other: ScoredPlacement): number {
  return (
    candidate.weight - other.weight ||
    candidate.placement.changes - other.placement.changes ||
    candidate.placement.otherColours - other.placement.otherColours ||
    // Two busy printers are both Infinity, and their difference would be NaN.
    (candidate.idleSince === other.idleSince ? 0 : candidate.idleSince - other.idleSince) ||
    (candidate.placement.printer < other.placement.printer ? -1 : 1)
  );
}

/** The most useful reasons come from the job's own printer, or else from one of the right model. */
const DISTANCE: Partial<Record<Mismatch['code'], number>> = { otherPrinter: 10_000, model: 100 };
const distanceOf = (reasons: readonly Mismatch[]) =>
  reasons.reduce((sum, { code }) => sum + (DISTANCE[code] ?? 1), 0);

const UNAPPROVED: Mismatch = { code: 'unapproved' };
const NO_PRINTER: Mismatch = { code: 'noPrinter' };

/** Clearing a plate is quick, whereas an offline printer may not come back. Other obstacles weigh 2. */
const WEIGHTS: Partial<Record<Mismatch['code'], number>> = { plate: 1, offline: 5 };

function weightOf(obstacles: readonly Mismatch[]): number {
  return obstacles.reduce((sum, { code }) => sum + (WEIGHTS[code] ?? 2), 0);
}
