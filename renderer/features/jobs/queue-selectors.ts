/** Queue selectors: where each job can start, what each printer could print next, and what blocks them. */
import { formatBlocker, formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { NextJob } from '#shared/dispatch/schedule.ts';
import { jobPlateFor } from '#shared/domain/preflight/facts.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import { recordBlockers } from '#shared/domain/preflight/availability.ts';
import { hasColour } from '#shared/domain/jobs/suitability.ts';
import { contentOf } from '#shared/domain/machines/slot-states.ts';
import { isHard, isUnavailability, needsLoading, toolsToLink } from '#shared/domain/preflight/blockers.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import type { Job, Printer, Shop } from '#shared/domain/model.ts';
import {
  compatibilityAmong,
  type Placement,
  type JobSuggestions,
  Matcher,
  placementOf,
  type Planned,
} from '#shared/domain/preflight/suggest.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { chosenSpools, factsOf, needsLoad, type QueueShop } from './start-plan.ts';
import { weakMemo } from '../../lib/collections.ts';
import { spoolName } from '../../store/replica/names.ts';

/** One way to start a job. */
export type StartOption = Readonly<{
  job: string;
  printer: string | null;
  /** One per material; empty if the job fits nowhere. */
  spools: readonly MappedMaterial[];
  /** The tools whose spool is not recorded in its slot, although the printer reports that filament there. */
  toLink: readonly number[];
  /** Whether the operator should check the spools or warnings in the start form first. */
  needsReview: boolean;
  /** Whether the plate must be cleared first. */
  clearPlate: boolean;
  /** The other obstacles, and the same as text. */
  blockers: readonly Blocker[];
  blocked: string;
  /** Says which colours would replace the preferred ones; empty if none would. */
  substitution: string;
  /** Whether the printer could take a print, once its plate is clear. */
  isFree: boolean;
}>;

const matcherOf = weakMemo((shop: QueueShop) => new Matcher(shop, shop.statuses));

const isWaiting = (job: Job | undefined): job is Job => job?.completedAt === null && waitingCopies(job) > 0;

/** Looks up the suggestions for a job with waiting copies. Each is computed on demand, since a queue can be long. */
function suggester(only?: (printer: Printer) => boolean) {
  const cached = weakMemo((shop: QueueShop) =>
    weakMemo((job: Job) => weakMemo((planned: Planned) => matcherOf(shop).suggest(job, planned, only))),
  );
  return (shop: QueueShop, id: string, planned: Planned | null = null): JobSuggestions | undefined => {
    const job = shop.jobs.get(id);
    return isWaiting(job) ? cached(shop)(job)(planned ?? UNPLANNED) : undefined;
  };
}

const UNPLANNED: Planned = [];

const suggestionsFor = suggester();
const onClearPrinters = suggester((printer) => recordBlockers(printer).length === 0);

const isPassing = (obstacle: Blocker) => isUnavailability(obstacle) || needsLoading(obstacle);

/** The jobs that name or fit a printer, in queue order. It looks at no other printer, so that its panel opens quickly. */
const jobsOfPrinter = weakMemo((shop: QueueShop) =>
  weakMemo((printer: Printer): readonly string[] => {
    const fits = (job: Job) => matcherOf(shop).placeOn(job, printer)?.obstacles.every(isPassing);
    return [...shop.jobs.values()]
      .filter(
        (job) =>
          isWaiting(job) && (job.printer === null ? !job.held && fits(job) : job.printer === printer.id),
      )
      .sort(inQueueOrder)
      .map(({ id }) => id);
  }),
);

const isReleased = (entry: JobSuggestions | undefined): entry is JobSuggestions =>
  entry !== undefined && !entry.held && entry.reasons[0]?.code !== 'unapproved';

const formatObstacles = (translator: Translator, reasons: readonly Blocker[]) =>
  distinct(reasons.map((reason) => formatBlocker(translator, reason))).join(' · ');

// Formats on demand: a thousand jobs can have two hundred thousand placements.
function startAt(translator: Translator, shop: QueueShop, job: string, place: Placement): StartOption {
  const { printer, spools, changes, otherColours, obstacles, manual } = place;
  const others = obstacles.filter(({ code }) => code !== NEEDS_CLEARING);
  const isFinal = (blocker: Blocker) => isUnavailability(blocker) && isHard(blocker);
  // A connected printer starts at once, with whatever is loaded.
  const mustLoad = changes > 0 && Boolean(shop.printers.get(printer)?.connection);
  const hasChoice = factsOf(shop).keepsSpools || shop.printers.get(printer)?.slots !== 1;
  const isUncertain =
    mustLoad ||
    // The form says which printer loses its spool.
    spools.some(({ spool }) => (shop.spools.get(spool)?.printer ?? printer) !== printer) ||
    spools.some(({ byHand }) => byHand) ||
    manual.some(({ code }) => code === 'sharedSpool' || (code === 'unlinked' && hasChoice)) ||
    (spools.length > 1 && (changes > 0 || otherColours > 0));
  return {
    job,
    printer,
    spools,
    toLink: toolsToLink([...obstacles, ...manual]),
    needsReview: isUncertain || !others.every(isFinal),
    clearPlate: others.length < obstacles.length,
    blockers: others,
    blocked: formatObstacles(translator, others),
    substitution: otherColours > 0 ? formatSubstitution(translator, shop, job, place) : '',
    isFree: !others.some(isFinal),
  };
}

/** `Prints in White instead of Green`. */
function formatSubstitution(translator: Translator, shop: QueueShop, id: string, place: Placement): string {
  const job = shop.jobs.get(id);
  const printer = shop.printers.get(place.printer);
  if (!job || !printer) return '';
  const facts = factsOf(shop);
  const texts = jobPlateFor(shop, job, printer).materials.flatMap(({ tool, colour }) => {
    const { spool = null, slot = null } = place.spools.find((assignment) => assignment.tool === tool) ?? {};
    const found = facts.finder.get(spool);
    const content = found ? contentOf(found.filament) : facts.about(printer).slots[(slot ?? 0) - 1]?.content;
    if (colour === null || !content || hasColour(colour, content)) return [];
    return translator.t('jobs.substitution', {
      has: formatMaterial(translator, { colour: content.colour }),
      wants: formatMaterial(translator, { colour }),
    });
  });
  return distinct(texts).join(' · ');
}

function unplacedStart(
  translator: Translator,
  job: string,
  printer: string | null,
  reasons: readonly Blocker[],
): StartOption {
  return {
    job,
    printer,
    spools: [],
    toLink: [],
    needsReview: reasons.every(({ code }) => code !== 'noPrinter' && code !== 'unapproved'),
    clearPlate: false,
    blockers: reasons,
    blocked: formatObstacles(translator, reasons),
    substitution: '',
    isFree: false,
  };
}

/**
 * Returns the job that the planner gives the printer. Without one, returns the first that waits for it, if any.
 * @param planned may lag behind `shop`
 */
export function nextOn(
  translator: Translator,
  shop: QueueShop,
  printerId: string,
  planned: Pick<NextJob, 'job' | 'chosen'> | null | undefined,
): StartOption | null {
  const isNext = (candidate: string) => isReleased(suggestionsFor(shop, candidate));
  const id = planned && isNext(planned.job) ? planned.job : jobsFor(shop, printerId).find(isNext);
  if (id === undefined) return null;
  const entry = suggestionsFor(shop, id);
  const job = shop.jobs.get(id);
  const printer = shop.printers.get(printerId);
  if (!entry || !job || !printer) return null;
  const place =
    planned?.job === job.id && planned.chosen.length > 0
      ? placementOf(factsOf(shop), job, printer, planned.chosen)
      : entry.places.find((candidate) => candidate.printer === printerId);
  return place
    ? startAt(translator, shop, job.id, place)
    : unplacedStart(translator, job.id, printerId, entry.reasons);
}

/** Returns the jobs that name or fit the printer: `next` first, and then in queue order. */
export function jobsFor(shop: QueueShop, printer: string, next?: string): readonly string[] {
  const record = shop.printers.get(printer);
  const jobs = record ? jobsOfPrinter(shop)(record) : [];
  return next !== undefined && jobs.includes(next) ? distinct([next, ...jobs]) : jobs;
}

/**
 * Returns the best start option, or null if the job is held or has no waiting copies.
 * @param planned the printers on which the job is next.
 */
export function bestStart(
  translator: Translator,
  shop: QueueShop,
  job: string,
  planned: Planned | null = null,
): StartOption | null {
  const found = suggestionsFor(shop, job, planned);
  if (found === undefined || found.held) return null;
  const [best] = found.places;
  return best === undefined
    ? unplacedStart(translator, job, shop.jobs.get(job)?.printer ?? null, found.reasons)
    : startAt(translator, shop, job, best);
}

/**
 * Like `bestStart`, but null unless nothing is in the way, or the printer is free and the job is next on it. It is much
 * cheaper in a busy shop.
 */
export function freeStart(
  translator: Translator,
  shop: QueueShop,
  job: string,
  planned: Planned | null,
): StartOption | null {
  const found = onClearPrinters(shop, job, planned);
  const best = isReleased(found) ? found.places[0] : undefined;
  const start = best && startAt(translator, shop, job, best);
  if (!start?.isFree) return null;
  return planned?.some(({ printer }) => printer === start.printer) ||
    (!start.clearPlate && start.blocked === '')
    ? start
    : null;
}

/** The printer that a blocked job comes nearest to printing on, or an empty string if there is none. */
export function nearestPrinter(shop: QueueShop, job: Job): string {
  const printers = [...shop.printers.values()].filter(({ retired }) => !retired);
  const { compatible, closest } = compatibilityAmong(factsOf(shop), job, printers);
  return (
    (compatible.find((printer) => recordBlockers(printer).length === 0) ?? compatible[0] ?? closest)?.id ?? ''
  );
}

/** Returns all start options, best first. */
export function startOptions(
  translator: Translator,
  shop: QueueShop,
  job: string,
  planned: Planned | null = null,
): readonly StartOption[] {
  const found = suggestionsFor(shop, job, planned);
  if (found === undefined || found.held) return [];
  return found.places.map((place) => startAt(translator, shop, job, place));
}

/** Returns `S-0001, S-0002`. */
export const formatSpools = (materials: readonly Pick<MappedMaterial, 'spool'>[]): string =>
  distinct(materials.flatMap(({ spool }) => spool || []))
    .map(spoolName)
    .join(', ');

/** Lists the spools that must be loaded first; empty if there are none. */
export const formatSpoolsToLoad = ({ spools, toLink }: StartOption): string =>
  formatSpools(spools.filter((assignment) => needsLoad(assignment) && !toLink.includes(assignment.tool)));

export function startCommand({ job, printer, spools, clearPlate, blocked }: StartOption) {
  return {
    type: 'job.start',
    id: job,
    ...(printer !== null && { printer }),
    ...(spools.length > 0 && { spools: chosenSpools(spools, true) }),
    // The button's label makes the operator confirm that the plate is clear.
    ...(clearPlate && blocked === '' && { cleared: true }),
  } as const;
}

export function startLabel({ t }: Translator, { clearPlate, blocked }: StartOption): string {
  return clearPlate && blocked === '' ? t('jobs.startClear') : t('jobs.start');
}

/** Formats all obstacles; empty if there are none. */
export function obstacles(translator: Translator, { clearPlate, blocked }: StartOption): string {
  const plate = clearPlate ? formatBlocker(translator, { code: NEEDS_CLEARING }) : '';
  return [plate, blocked].filter((item) => item !== '').join(' · ');
}

/** Formats the obstacles with their printer: `MK4S-1: printing`. */
export function formatWaitReason(translator: Translator, start: StartOption): string {
  const reason = obstacles(translator, start);
  if (reason === '' || start.printer === null) return reason;
  return translator.t('jobs.waitsFor', { printer: start.printer, reason });
}

export function runningPrints({ prints, printers }: Pick<Shop, 'prints' | 'printers'>, job: Job) {
  if (job.running === 0) return [];
  return [...printers.values()].flatMap(({ print, connection }: Printer) => {
    const running = prints.get(print ?? connection?.external?.print);
    return running?.job === job.id && running.outcome === 'running' ? [running] : [];
  });
}
