/** Queue selectors: where each job can start, what each printer could print next, and what blocks them. */
import { formatBlocker } from '../../../shared/contract/blocker-messages.ts';
import { type Blocker, isHard, isUnavailability } from '../../../shared/domain/preflight/blockers.ts';
import type { Job, Printer, Shop } from '../../../shared/domain/model.ts';
import { type Placement, type JobSuggestions, waitingJobs } from '../../../shared/domain/jobs/suggest.ts';
import type { Translator } from '../../../shared/i18n/translator.ts';
import type { MappedMaterial } from '../../../shared/domain/preflight/mapping.ts';
import { unique } from '../../../shared/domain/text.ts';
import { chosenSpools, type QueueShop } from './start-plan.ts';
import { assignNextJobs } from './assign-next-jobs.ts';
import { formatRunOut } from '../../lib/format-job.ts';
import { weakMemo } from '../../lib/collections.ts';

/** One way to start a job. */
export type StartOption = Readonly<{
  job: string;
  printer: string | null;
  /** One per material; empty if the job fits nowhere. */
  spools: readonly MappedMaterial[];
  /** Whether the operator should check the spools or warnings in the start form first. */
  needsReview: boolean;
  /** Whether the plate must be cleared first. */
  clearPlate: boolean;
  /** The other obstacles as text; empty if there are none. */
  blocked: string;
}>;

type Queue = Readonly<{
  /** Jobs with waiting copies, in queue order. */
  waiting: ReadonlyMap<string, JobSuggestions>;
  order: readonly string[];
  next: ReadonlyMap<string, Next>;
}>;
type Next = Readonly<{ candidate: Candidate; count: number }>;

const queueOf = weakMemo((shop: QueueShop): Queue => {
  const queue = new Map([...waitingJobs(shop, shop.statuses)].map((item) => [item.job, item] as const));
  return { waiting: queue, order: [...queue.keys()], next: nextJobs(shop, queue) };
});

type Candidate = Readonly<{
  job: string;
  place: Placement | null;
  printer: string;
  reasons: readonly Blocker[];
}>;

/**
 * Returns each printer's next job and waiting count. The next job is the one assigned to it, else the first
 * that could start there, else the first that names it.
 */
function nextJobs({ jobs }: Shop, queue: ReadonlyMap<string, JobSuggestions>): ReadonlyMap<string, Next> {
  const found = new Map<string, { candidate: Candidate; sure: boolean; count: number }>();
  for (const { job, held, places, reasons } of queue.values()) {
    if (held || reasons.some(({ code }) => code === 'unapproved')) continue;
    const named = jobs.get(job)?.printer ?? null;
    const candidate = (printer: string, place: Placement | null, startable: boolean) => {
      const known = found.get(printer);
      if (known === undefined)
        found.set(printer, { candidate: { job, place, printer, reasons }, sure: startable, count: 1 });
      else {
        known.count += 1;
        if (known.sure || !startable) return;
        known.candidate = { job, place, printer, reasons };
        known.sure = true;
      }
    };
    for (const place of places) {
      const startable = place.obstacles.every(isUnavailability);
      if (startable || named !== null) candidate(place.printer, place, startable);
    }
    if (named !== null && places.length === 0) candidate(named, null, false);
  }
  for (const [printer, { to, place }] of assignNextJobs(jobs, queue.values())) {
    const next = found.get(printer);
    if (next !== undefined) next.candidate = { job: to.job, place, printer, reasons: to.reasons };
  }
  return found;
}

// Format on demand: a thousand jobs can have two hundred thousand placements.
function startOf(
  translator: Translator,
  shop: QueueShop,
  { job, place, printer, reasons }: Candidate,
): StartOption {
  return place === null
    ? unplacedStart(translator, job, printer, reasons)
    : startAt(translator, shop, job, place);
}

const formatObstacles = (translator: Translator, reasons: readonly Blocker[]) =>
  reasons.map((reason) => formatBlocker(translator, reason)).join(' · ');

function startAt(
  translator: Translator,
  shop: QueueShop,
  job: string,
  { printer, spools, changes, otherColours, obstacles }: Placement,
): StartOption {
  const others = obstacles.filter(({ code }) => code !== 'plate');
  // Two materials on one spool would print in one colour.
  const sharesSpool = new Set(spools.map(({ spool }) => spool)).size < spools.length;
  // A connected printer starts at once, with whatever is loaded.
  const mustLoad = changes > 0 && Boolean(shop.printers.get(printer)?.connection);
  const isUncertain = sharesSpool || mustLoad || (spools.length > 1 && (changes > 0 || otherColours > 0));
  const clearPlate = others.length < obstacles.length;
  return {
    job,
    printer,
    spools,
    needsReview: others.length === 0 ? isUncertain : !others.some(isHard),
    clearPlate,
    blocked: formatObstacles(translator, others),
  };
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
    needsReview: false,
    clearPlate: false,
    blocked: formatObstacles(translator, reasons),
  };
}

/** Returns the printer's next job, or null if none is waiting. */
export function nextOn(translator: Translator, shop: QueueShop, printer: string): StartOption | null {
  const next = queueOf(shop).next.get(printer);
  return next === undefined ? null : startOf(translator, shop, next.candidate);
}

/** Counts the waiting jobs that name or fit the printer. */
export function countFor(shop: QueueShop, printer: string): number {
  return queueOf(shop).next.get(printer)?.count ?? 0;
}

/** Returns the jobs that name or fit the printer, in queue order. */
export function jobsFor(shop: QueueShop, printer: string): readonly string[] {
  const { waiting, order } = queueOf(shop);
  return order.filter((id) => {
    if (shop.jobs.get(id)?.printer === printer) return true;
    const { held = true, places = [] } = waiting.get(id) ?? {};
    const place = held ? undefined : places.find((item) => item.printer === printer);
    return place?.obstacles.every(isUnavailability) === true;
  });
}

/** Returns the best start option, or null if the job is held or has no waiting copies. */
export function bestStart(translator: Translator, shop: QueueShop, job: string): StartOption | null {
  const found = queueOf(shop).waiting.get(job);
  if (found === undefined || found.held) return null;
  const [best] = found.places;
  return best === undefined
    ? unplacedStart(translator, job, shop.jobs.get(job)?.printer ?? null, found.reasons)
    : startAt(translator, shop, job, best);
}

/** Returns all start options, best first. */
export function startOptions(translator: Translator, shop: QueueShop, job: string): readonly StartOption[] {
  const found = queueOf(shop).waiting.get(job);
  if (found === undefined || found.held) return [];
  return found.places.map((place) => startAt(translator, shop, job, place));
}

/** Returns `S-0001, S-0002`. */
export const formatSpools = (materials: readonly Pick<MappedMaterial, 'spool'>[]): string =>
  unique(materials.flatMap(({ spool }) => spool ?? [])).join(', ');

/** Lists the spools that must be loaded first; empty if there are none. */
export const formatSpoolsToLoad = ({ spools }: StartOption): string =>
  formatSpools(spools.filter(({ slot }) => slot === null));

/** The texts under a job in the queue. Each is empty if it does not apply. */
export function queueNotes(translator: Translator, shop: QueueShop, job: Job) {
  const { shortfalls = [], reasons = [] } = queueOf(shop).waiting.get(job.id) ?? {};
  const start = bestStart(translator, shop, job.id);
  const blocked = formatObstacles(
    translator,
    reasons.filter(({ code }) => code !== 'shortfall' && code !== 'plate'),
  );
  return {
    /** For all waiting copies, so the next one may still be able to start. */
    shortfall: formatObstacles(
      translator,
      shortfalls.map((shortfall) => ({ code: 'shortfall', ...shortfall })),
    ),
    waitReason: start ? formatWaitReason(translator, { ...start, blocked }) : '',
    fits: start ? formatSuggestedPlacement(translator, start, job) : '',
    runOut: start?.blocked === '' ? formatRunOut(translator, start.spools) : '',
  };
}

export function startCommand({ job, printer, spools, clearPlate, blocked }: StartOption) {
  return {
    type: 'job.start',
    id: job,
    ...(printer !== null && { printer }),
    ...(spools.length > 0 && { spools: chosenSpools(spools) }),
    // The button's label makes the operator confirm that the plate is clear.
    ...(clearPlate && blocked === '' && { cleared: true }),
  } as const;
}

export function startLabel({ t }: Translator, { clearPlate, blocked }: StartOption): string {
  return clearPlate && blocked === '' ? t('jobs.startClear') : t('jobs.start');
}

/** Formats all obstacles; empty if there are none. */
export function obstacles(translator: Translator, { clearPlate, blocked }: StartOption): string {
  const plate = clearPlate ? formatBlocker(translator, { code: 'plate' }) : '';
  return [plate, blocked].filter((item) => item !== '').join(' · ');
}

/** Formats the obstacles with their printer: `MK4S-1: printing`. */
export function formatWaitReason(translator: Translator, start: StartOption): string {
  const reason = obstacles(translator, start);
  if (reason === '' || start.printer === null) return reason;
  return translator.t('jobs.waitsFor', { printer: start.printer, reason });
}

/** Returns the suggested printer and spool, omitting those the job names. Empty if it cannot start now. */
function formatSuggestedPlacement(
  { printerName }: Translator,
  { printer, spools, clearPlate, blocked }: StartOption,
  job: Job,
): string {
  if (clearPlate || blocked !== '' || printer === null) return '';
  const open = [
    job.printer === null ? printerName(printer) : '',
    job.materials.some(({ spool }) => spool === null) ? formatSpools(spools) : '',
  ];
  return open.filter((id) => id !== '').join(' · ');
}

export function runningPrints({ prints, printers }: Pick<Shop, 'prints' | 'printers'>, job: Job) {
  if (job.running === 0) return [];
  return [...printers.values()].flatMap(({ print }: Printer) => {
    const running = prints.get(print ?? '');
    return running?.job === job.id ? [running] : [];
  });
}
