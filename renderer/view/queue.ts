/** Queue selectors: where each job can start, what each printer could print next, and what blocks them. */
import { misfitWords } from '../../shared/contract/words.ts';
import type { Misfit } from '../../shared/domain/fit.ts';
import type { Job, Printer, Shop } from '../../shared/domain/model.ts';
import { type Place, type Waiting, waitingJobs } from '../../shared/domain/suggest.ts';
import type { Words } from '../../shared/words/words.ts';
import { deal } from './deal.ts';
import { perObject } from './memo.ts';

/** One way to start a job. Flat, so that it can be compared shallowly. */
export type Start = Readonly<{
  job: string;
  printer: string | null;
  spool: string | null;
  /** Whether the spool must be loaded first. */
  load: boolean;
  /** Whether the plate must be cleared first. */
  clear: boolean;
  /** The other obstacles as text; empty if there are none. */
  blocked: string;
}>;

type Queue = Readonly<{
  /** Jobs with waiting copies, in queue order. */
  waiting: ReadonlyMap<string, Waiting>;
  order: readonly string[];
  next: ReadonlyMap<string, Next>;
}>;
type Next = Readonly<{ offer: Offer; count: number }>;

/** Temporary obstacles. A job blocked only by these can still be next. */
const PASSING: ReadonlySet<Misfit['code']> = new Set(['busy', 'plate', 'maintenance']);

const queueOf = perObject((shop: Shop): Queue => {
  const queue = new Map([...waitingJobs(shop)].map((each) => [each.job, each] as const));
  return { waiting: queue, order: [...queue.keys()], next: nextJobs(shop, queue) };
});

type Offer = Readonly<{ job: string; place: Place | null; printer: string; reasons: readonly Misfit[] }>;

/**
 * Returns each printer's next job and waiting count. The next job is the one assigned to it, else the first
 * that could start there, else the first that names it.
 */
function nextJobs({ jobs }: Shop, queue: ReadonlyMap<string, Waiting>): ReadonlyMap<string, Next> {
  const found = new Map<string, { offer: Offer; sure: boolean; count: number }>();
  for (const { job, held, places, reasons } of queue.values()) {
    if (held) continue;
    const named = jobs.get(job)?.printer ?? null;
    const offer = (printer: string, place: Place | null, sure: boolean) => {
      const known = found.get(printer);
      if (known === undefined)
        found.set(printer, { offer: { job, place, printer, reasons }, sure, count: 1 });
      else {
        known.count += 1;
        if (known.sure || !sure) return;
        known.offer = { job, place, printer, reasons };
        known.sure = true;
      }
    };
    for (const place of places) {
      const sure = place.obstacles.every(({ code }) => PASSING.has(code));
      if (sure || named !== null) offer(place.printer, place, sure);
    }
    if (named !== null && places.length === 0) offer(named, null, false);
  }
  for (const [printer, { to, place }] of deal(jobs, queue.values())) {
    const next = found.get(printer);
    if (next !== undefined) next.offer = { job: to.job, place, printer, reasons: to.reasons };
  }
  return found;
}

// Format on demand: a thousand jobs can have two hundred thousand placements.
function startOf(words: Words, { job, place, printer, reasons }: Offer): Start {
  return place === null ? startNowhere(words, job, printer, reasons) : startAt(words, job, place);
}

const listed = (words: Words, reasons: readonly Misfit[]) =>
  reasons.map((reason) => misfitWords(words, reason)).join(' · ');

function startAt(words: Words, job: string, { printer, spool, changes, obstacles }: Place): Start {
  const others = obstacles.filter(({ code }) => code !== 'plate');
  const clear = others.length < obstacles.length;
  return { job, printer, spool, load: changes > 0, clear, blocked: listed(words, others) };
}

function startNowhere(words: Words, job: string, printer: string | null, reasons: readonly Misfit[]): Start {
  return { job, printer, spool: null, load: false, clear: false, blocked: listed(words, reasons) };
}

/** Returns the printer's next job, or null if none is waiting. */
export function nextOn(words: Words, shop: Shop, printer: string): Start | null {
  const next = queueOf(shop).next.get(printer);
  return next === undefined ? null : startOf(words, next.offer);
}

/** Counts the waiting jobs that name or fit the printer. */
export function countFor(shop: Shop, printer: string): number {
  return queueOf(shop).next.get(printer)?.count ?? 0;
}

/** Returns the jobs that name or fit the printer, in queue order. */
export function jobsFor(shop: Shop, printer: string): readonly string[] {
  const { waiting, order } = queueOf(shop);
  return order.filter((id) => {
    if (shop.jobs.get(id)?.printer === printer) return true;
    const { held = true, places = [] } = waiting.get(id) ?? {};
    const place = held ? undefined : places.find((each) => each.printer === printer);
    return place?.obstacles.every(({ code }) => PASSING.has(code)) === true;
  });
}

/** Returns the best start option, or null if the job is held or has no waiting copies. */
export function bestStart(words: Words, shop: Shop, job: string): Start | null {
  const found = queueOf(shop).waiting.get(job);
  if (found === undefined || found.held) return null;
  const [best] = found.places;
  return best === undefined
    ? startNowhere(words, job, shop.jobs.get(job)?.printer ?? null, found.reasons)
    : startAt(words, job, best);
}

/** Returns all start options, best first. */
export function startsOf(words: Words, shop: Shop, job: string): readonly Start[] {
  const found = queueOf(shop).waiting.get(job);
  if (found === undefined || found.held) return [];
  return found.places.map((place) => startAt(words, job, place));
}

export function startCommand({ job, printer, spool, clear, blocked }: Start) {
  return {
    type: 'job.start',
    id: job,
    ...(printer !== null && { printer }),
    ...(spool !== null && { spool }),
    // The button's label makes the operator confirm that the plate is clear.
    ...(clear && blocked === '' && { cleared: true }),
  } as const;
}

export function startLabel({ t }: Words, { clear, blocked }: Start): string {
  return clear && blocked === '' ? t('jobs.startClear') : t('jobs.start');
}

/** Formats all obstacles; empty if there are none. */
export function obstacles(words: Words, { clear, blocked }: Start): string {
  const plate = clear ? misfitWords(words, { code: 'plate' }) : '';
  return [plate, blocked].filter((each) => each !== '').join(' · ');
}

/** Formats the obstacles with their printer: `MK4S-1: printing`. */
export function whyWaits(words: Words, start: Start): string {
  const why = obstacles(words, start);
  if (why === '' || start.printer === null) return why;
  return words.t('jobs.waitsFor', { printer: start.printer, why });
}

/** Returns the suggested printer and spool, omitting those the job names. Empty if it cannot start now. */
export function whereFits({ printer, spool, clear, blocked }: Start, job: Job): string {
  if (clear || blocked !== '' || printer === null) return '';
  const open = [job.printer === null ? printer : '', job.spool === null ? (spool ?? '') : ''];
  return open.filter((id) => id !== '').join(' · ');
}

export function runningPrints({ prints, printers }: Pick<Shop, 'prints' | 'printers'>, job: Job) {
  if (job.running === 0) return [];
  return [...printers.values()].flatMap(({ print }: Printer) => {
    const running = prints.get(print ?? '');
    return running?.job === job.id ? [running] : [];
  });
}
