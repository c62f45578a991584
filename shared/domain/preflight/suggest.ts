/**
 * Lists the printers that a person could choose for a queued job, and what blocks the job on each. The
 * printers that the plan has chosen come first, unless they are printing. The others follow, with the least
 * work for a person first. Nothing is decided here, and `job.start` checks again.
 */
import { sumBy } from '../../lib/arrays.ts';
import type { Shortfall } from '../jobs/allocation.ts';
import type { Job, Printer, Shop } from '../model.ts';
import { awaitsApproval, waitingCopies } from '../jobs/schema.ts';
import { inQueueOrder } from '../jobs/queue.ts';
import { recordBlockers } from './availability.ts';
import { lacksModel, severityOf } from './blockers.ts';
import { suggestModel } from '../machines/suggested-model.ts';
import type { Blocker } from './schema.ts';
import { ShopFacts, type Statuses } from './facts.ts';
import type { Choice, MappedMaterial } from './mapping.ts';
import { preflight } from './preflight.ts';
import type { Id } from '../text.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';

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
  /** The blockers of this placement. Empty if the job can start now. */
  obstacles: readonly Blocker[];
  /** What prevents only an automatic start. */
  manual: readonly Blocker[];
}>;

export type JobSuggestions = Readonly<{
  job: Id;
  held: boolean;
  places: readonly Placement[];
  /** Why the job is waiting. Empty if it can start on the first placement. */
  reasons: readonly Blocker[];
  /** What is missing for all the waiting copies. The next copy may still be able to start. */
  shortfalls: readonly Shortfall[];
}>;

/** The printers on which the plan has a job next, and the spools that it would load for the job. */
export type Planned = readonly Readonly<{ printer: Id; chosen: readonly Choice[] }>[];

type Selection = Readonly<{
  /** By job id. */
  planned?: ReadonlyMap<Id, Planned> | undefined;
  includes?: (job: Job) => boolean;
  /** Leaves out all places but the first, which is much faster among many printers. */
  isBestOnly?: boolean;
}>;

/**
 * Yields suggestions for each job with waiting copies, in queue order.
 * @param shop read once, on the first iteration
 */
export function* waitingJobs(
  shop: Shop,
  statuses?: Statuses,
  { includes = () => true, isBestOnly = false, planned }: Selection = {},
): Generator<JobSuggestions> {
  const matcher = new Matcher(shop, statuses);
  const jobs = [...shop.jobs.values()].filter((job) => job.completedAt === null && waitingCopies(job) > 0);
  for (const job of jobs.filter(includes).sort(inQueueOrder))
    yield isBestOnly
      ? matcher.suggestBest(job, planned?.get(job.id))
      : matcher.suggest(job, planned?.get(job.id));
}

type Score<P = Pick<Placement, 'printer' | 'changes' | 'otherColours'>> = Readonly<{
  placement: P;
  weight: number;
  idleSince: number;
}>;
type ScoredPlacement = Score<Placement>;

/** How a job would print on a printer, with spools from the shelf where necessary. */
export function placementOf(
  facts: ShopFacts,
  job: Job,
  printer: Printer,
  chosen: readonly Choice[] = [],
): Placement {
  const { mapping, changes, otherColours, blockers, manual } = preflight(facts, job, printer, {
    chosen,
    shelf: true,
  });
  const spool = mapping[0]?.spool ?? null;
  return { printer: printer.id, spool, spools: mapping, changes, otherColours, obstacles: blockers, manual };
}

/** Returns the compatible printers, even if busy, and the closest incompatible one with its blockers. */
export function compatibilityAmong(facts: ShopFacts, job: Job, printers: readonly Printer[]) {
  const compatible: Printer[] = [];
  let closest: Printer | undefined;
  let nearest: readonly Blocker[] = [];
  let likely: Readonly<{ closest: Printer; nearest: readonly Blocker[] }> | undefined;
  for (const printer of printers) {
    if (job.printer !== null && job.printer !== printer.id) continue;
    const { blockers } = facts.compatibility(job, printer);
    // Too few slots do not rule a printer out, since a person can change spools during the print.
    const permanent = blockers.filter(
      (blocker) => severityOf(blocker) !== 'manual' && blocker.code !== 'slots',
    );
    const mayBeItsModel = (blocker: Blocker) =>
      blocker.code === 'model' &&
      lacksModel(blocker) &&
      blocker.wants.some((name) => suggestModel(name, printer, printers));
    if (permanent.some(mayBeItsModel)) likely ??= { closest: printer, nearest: permanent };
    if (permanent.length === 0) compatible.push(printer);
    else if (nearest.length === 0 || distanceOf(permanent) < distanceOf(nearest)) {
      closest = printer;
      nearest = permanent;
    }
  }
  if (likely && nearest.some(({ code }) => code === 'model' || code === 'format'))
    return { compatible, ...likely };
  // If several printers are all the wrong model, naming one of them would be arbitrary.
  if (job.printer === null && printers.length > 1)
    nearest = nearest.map((reason) => (reason.code === 'model' ? { ...reason, has: null } : reason));
  return { compatible, closest, nearest };
}

/** Makes suggestions for one job at a time. It reads the shop once. */
export class Matcher {
  readonly #facts: ShopFacts;
  readonly #printers: readonly Printer[];
  readonly #idleSince = new Map<Id, number>();
  /** The best score that any job could have on each printer, best first. */
  #bounds: readonly (Score & Readonly<{ printer: Printer }>)[] | undefined;

  constructor(shop: Shop, statuses?: Statuses) {
    const filaments = new Map(shop.filaments);
    const spools = new Map(shop.spools);
    const files = new Map(shop.files);
    const printers = new Map(shop.printers);
    this.#facts = new ShopFacts(
      { filaments, spools, files, parts: new Map(shop.parts), printers, jobs: [...shop.jobs.values()] },
      statuses,
    );
    this.#printers = [...shop.printers.values()].filter(({ retired }) => !retired);
    for (const { printer, endedAt } of shop.prints.values())
      this.#idleSince.set(printer, Math.max(this.#idleSince.get(printer) ?? 0, endedAt ?? Infinity));
  }

  /**
   * Lists a job's placements, best first.
   * @param only limits the printers that are tried
   */
  suggest(job: Job, planned: Planned = [], only: (printer: Printer) => boolean = () => true): JobSuggestions {
    return this.#suggest(job, planned, (compatible) =>
      compatible
        .filter(only)
        .map((candidate) => this.#score(job, candidate))
        .sort(compareByScore),
    );
  }

  /**
   * Like `suggest`, but returns only the first place. It stops once the remaining printers cannot be better.
   */
  suggestBest(job: Job, planned: Planned = []): JobSuggestions {
    this.#bounds ??= this.#printers.map((printer) => this.#boundOf(printer)).sort(compareByScore);
    const bounds = this.#bounds;
    const found = this.#suggest(job, planned, (compatible) => {
      const fitting = new Set(compatible);
      let best: ScoredPlacement | undefined;
      for (const bound of bounds) {
        if (best && compareByScore(best, bound) < 0) break;
        const scored = fitting.has(bound.printer) && this.#score(job, bound.printer);
        if (scored && (!best || compareByScore(scored, best) < 0)) best = scored;
      }
      return best ? [best] : [];
    });
    return { ...found, places: found.places.slice(0, 1) };
  }

  #boundOf(printer: Printer) {
    return {
      printer,
      placement: { printer: printer.id, changes: 0, otherColours: 0 },
      weight: weightOf(recordBlockers(printer).filter((blocker) => severityOf(blocker) !== 'manual')),
      idleSince: this.#idleSince.get(printer.id) ?? 0,
    };
  }

  #suggest(
    job: Job,
    planned: Planned,
    rank: (compatible: readonly Printer[]) => readonly ScoredPlacement[],
  ): JobSuggestions {
    if (awaitsApproval(job))
      return { job: job.id, held: job.held, places: [], reasons: [UNAPPROVED], shortfalls: [] };
    const { compatible, nearest } = compatibilityAmong(this.#facts, job, this.#printers);
    const first = planned.flatMap(({ printer: id, chosen }) => {
      const printer = compatible.find((candidate) => candidate.id === id);
      return printer && isFree(printer) ? placementOf(this.#facts, job, printer, chosen) : [];
    });
    const others = compatible.filter(({ id }) => !first.some(({ printer }) => printer === id));
    const places = [...first, ...rank(others).map(({ placement }) => placement)];
    const { allocation } = this.#facts;
    const shortfalls = allocation.shortfalls(job);
    const reasons = places[0]?.obstacles ?? [
      ...(nearest.length > 0 ? nearest : [NO_PRINTER]),
      ...(allocation.coversNextCopy(job) ? [] : shortfalls).map((shortfall) => ({
        code: 'shortfall' as const,
        ...shortfall,
      })),
    ];
    return { job: job.id, held: job.held, places, reasons: job.held ? [] : reasons, shortfalls };
  }

  /** The job's placement on one printer, or null if `suggest` would not offer that printer. */
  placeOn(job: Job, printer: Printer): Placement | null {
    const fits =
      !printer.retired &&
      !awaitsApproval(job) &&
      compatibilityAmong(this.#facts, job, [printer]).compatible.length > 0;
    return fits ? placementOf(this.#facts, job, printer) : null;
  }

  #score(job: Job, printer: Printer): ScoredPlacement {
    const placement = placementOf(this.#facts, job, printer);
    return {
      placement,
      weight: weightOf(placement.obstacles),
      idleSince: this.#idleSince.get(printer.id) ?? 0,
    };
  }
}

/** Whether the records let a printer take a print once its plate is clear. */
const isFree = (printer: Printer): boolean =>
  recordBlockers(printer).every(({ code }) => code === NEEDS_CLEARING);

function compareByScore(candidate: Score, other: Score): number {
  return (
    candidate.weight - other.weight ||
    candidate.placement.changes - other.placement.changes ||
    candidate.placement.otherColours - other.placement.otherColours ||
    // Two busy printers are both Infinity, and their difference would be NaN.
    (candidate.idleSince === other.idleSince ? 0 : candidate.idleSince - other.idleSince) ||
    (candidate.placement.printer < other.placement.printer ? -1 : 1)
  );
}

/** A wrong model counts as 100 other blockers, since the most useful reasons come from a printer of the right model. */
const DISTANCE: Partial<Record<Blocker['code'], number>> = { model: 100 };
const distanceOf = (reasons: readonly Blocker[]) => sumBy(reasons, ({ code }) => DISTANCE[code] ?? 1);

const UNAPPROVED: Blocker = { code: 'unapproved' };
const NO_PRINTER: Blocker = { code: 'noPrinter' };

/** Clearing a plate is quick, whereas an offline printer may not come back. Other obstacles weigh 2. */
const WEIGHTS: Partial<Record<Blocker['code'], number>> = { plate: 1, offline: 5 };

function weightOf(obstacles: readonly Blocker[]): number {
  return sumBy(obstacles, ({ code }) => WEIGHTS[code] ?? 2);
}
