/**
 * Command handlers for running prints: ending them, deducting their usage and updating their jobs. See
 * `start.ts` for starting one.
 */
import { z } from 'zod';
import type { Answer, Meta } from './answers.ts';
import type { Draft } from './draft.ts';
import { close, openJob } from './jobs.ts';
import type { Job, Print, Printer, Spool } from './model.ts';
import { hold, lacksSpool, promise, promisedMg, waiting } from './promises.ts';
import { Mg } from './quantities.ts';
import { accept, ById, command, isAnswer, notFound, refuse, retired } from './rule.ts';
import { load, unload } from './slots.ts';
import { byId, Id } from './text.ts';
import { weighedMg } from './weighed.ts';

/** The amount still reserved for a print on its spool. */
export const plannedMg = (print: Pick<Print, 'plannedMg'>, job: Pick<Job, 'weightMg'>) =>
  print.plannedMg ?? job.weightMg;

/** The job's running prints, in start order. */
export function runningPrints(draft: Draft, job: Job): readonly Print[] {
  const running = [...draft.printsOf(job.id)].filter(({ outcome }) => outcome === 'running');
  return running.sort(asBegun);
}

/** Print ids are sequential. */
const asBegun = (one: Print, other: Print) => byId(one.id, other.id);

/** Whether the print's start was undone, which leaves it cancelled with zero duration. */
export const neverBegan = ({ outcome, startedAt, endedAt, usedMg }: Print) =>
  outcome === 'cancelled' && endedAt === startedAt && usedMg === 0;

const lastOf = (prints: Iterable<Print>): Print | undefined =>
  [...prints]
    .filter((print) => !neverBegan(print))
    .sort(asBegun)
    .at(-1);

/** The job's most recently started print. */
export const lastPrintOf = (draft: Draft, job: Id) => lastOf(draft.printsOf(job));

/** The printer's most recently started print, ignoring archived ones. */
export const lastPrintOn = (draft: Draft, printer: Id) =>
  lastOf([...draft.all('prints')].filter((print) => print.printer === printer));

/** Returns the requested or only running print, or a refusal. */
function runningPrint(draft: Draft, job: Job, asked: Id | undefined): Print | Answer {
  const running = runningPrints(draft, job);
  if (asked !== undefined) {
    const print = running.find(({ id }) => id === asked);
    return print ?? refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: asked } });
  }
  const [only, another] = running;
  if (only === undefined || another !== undefined)
    return refuse({ code: 'unchosen', params: { job: job.id, what: 'print' } });
  return only;
}

/**
 * Ends a print: deducts its usage, releases its reservation and frees the printer.
 * @param usedMg total used from the current spool
 */
function end(
  draft: Draft,
  job: Job,
  print: Print,
  { outcome, usedMg }: Readonly<{ outcome: Exclude<Print['outcome'], 'running'>; usedMg: number }>,
  { at }: Meta,
): void {
  const spool = draft.get('spools', print.spool);
  const bookedMg = Math.min(Math.max(0, usedMg - weighedMg(print)), spool?.remainingMg ?? 0);
  if (spool !== undefined) release(draft, spool, bookedMg, plannedMg(print, job));
  const printer = draft.get('printers', print.printer);
  if (printer !== undefined) {
    // The plate now needs clearing, but maintenance takes precedence.
    const state = printer.state === 'ready' ? 'plate' : printer.state;
    draft.put('printers', { ...printer, print: null, state });
  }
  // `plannedMg` is kept so that undoing the end can reserve it again.
  draft.put('prints', { ...print, endedAt: at, outcome, usedMg: print.usedMg + bookedMg });
}

/** Deducts a print's usage from a spool and releases its reservation. */
function release(draft: Draft, spool: Spool, bookedMg: number, plannedMg: number): void {
  draft.put('spools', {
    ...spool,
    remainingMg: spool.remainingMg - bookedMg,
    reservedMg: spool.reservedMg - plannedMg,
    printingMg: spool.printingMg - plannedMg,
  });
}

/** Updates a job's status after one of its prints has ended. */
function settle(draft: Draft, job: Job, at: number): void {
  if (job.running === 0 && waiting(job) === 0) close(draft, job, 'Done', at);
  else draft.put('jobs', { ...job, status: job.running > 0 ? 'Running' : 'Queued' });
}

type Taking = Pick<Print, 'plannedMg' | 'usedMg' | 'earlier'>;

/** A print's expected total usage from its current spool. */
export const wholeMg = (print: Taking, job: Pick<Job, 'weightMg'>) =>
  weighedMg(print) + plannedMg(print, job);

/** Identifies a job's running print. `print` is required if several are running. */
const ByPrint = ById.extend({ print: Id.optional() });

export const finishJob = command(
  ByPrint.extend({
    /** Total used from the current spool, including what weighing has already deducted. */
    usedMg: Mg.optional(),
  }),
  (draft, body, meta) => {
    const job = openJob(draft, body.id, ['Running'], 'Done');
    if (isAnswer(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isAnswer(print)) return print;
    end(draft, job, print, { outcome: 'done', usedMg: body.usedMg ?? wholeMg(print, job) }, meta);
    settle(draft, { ...job, done: job.done + 1, running: job.running - 1 }, meta.at);
    return accept(job.id);
  },
);

export const failJob = command(
  ByPrint.extend({
    usedMg: Mg.default(0),
    /** Puts the copy back in the queue. */
    retry: z.boolean().default(true),
  }),
  (draft, body, meta) => {
    const job = openJob(draft, body.id, ['Running'], 'Queued');
    if (isAnswer(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isAnswer(print)) return print;
    end(draft, job, print, { outcome: 'failed', usedMg: body.usedMg }, meta);
    const after = { ...job, failed: job.failed + 1, running: job.running - 1 };
    if (!body.retry && job.copies === 1) {
      close(draft, after, 'Cancelled', meta.at);
      return accept(job.id);
    }
    const named = job.spool === null ? undefined : draft.get('spools', job.spool);
    const kind = named && draft.get('filaments', named.filament);
    if (body.retry && named?.retired === true && kind !== undefined) {
      // The assigned spool has been retired, so require its material and colour instead.
      const freed = { ...after, spool: null, material: kind.material, colour: kind.colour };
      const waitedMg = promisedMg(job);
      promise(draft, job, -waitedMg);
      promise(draft, freed, waitedMg + job.weightMg);
      settle(draft, freed, meta.at);
      return accept(job.id);
    }
    // The failed copy had a reservation, so it gets it back even if that overbooks.
    if (body.retry) promise(draft, job, job.weightMg);
    settle(draft, body.retry ? after : { ...after, copies: job.copies - 1 }, meta.at);
    return accept(job.id);
  },
);

export const cancelJob = command(
  ById.extend({
    /** Filament used by each running print. */
    used: z
      .array(z.object({ print: Id, usedMg: Mg }))
      .max(200, 'must be at most 200')
      .default([]),
  }),
  (draft, body, meta) => {
    const job = openJob(draft, body.id, ['Queued', 'Running'], 'Cancelled');
    if (isAnswer(job)) return job;
    const running = runningPrints(draft, job);
    const stranger = body.used.find(({ print }) => !running.some(({ id }) => id === print));
    if (stranger !== undefined)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: stranger.print } });
    for (const print of running) {
      const usedMg = body.used.find((used) => used.print === print.id)?.usedMg ?? 0;
      end(draft, job, print, { outcome: 'cancelled', usedMg }, meta);
    }
    promise(draft, job, -promisedMg(job));
    close(draft, { ...job, running: 0 }, 'Cancelled', meta.at);
    return accept(job.id);
  },
);

/**
 * Limit per print. Each change logs all earlier ones, so the cost is quadratic: a thousand stall every
 * workstation for seconds.
 */
export const MAX_SPOOL_CHANGES = 32;

/** Continues a print from another spool, which must have enough unreserved filament for the remainder. */
export const changeSpool = command(
  ByPrint.extend({
    spool: Id,
    /** Total used from the old spool. */
    usedMg: Mg.optional(),
  }),
  (draft, body) => {
    const job = openJob(draft, body.id, ['Running'], 'Running');
    if (isAnswer(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isAnswer(print)) return print;
    const [from, to] = [draft.get('spools', print.spool), draft.get('spools', body.spool)];
    if (from === undefined) return notFound('spools', print.spool);
    if (to === undefined) return notFound('spools', body.spool);
    if (to.retired) return retired('spools', to.id);
    if (to.id === from.id)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'spool', id: to.id } });
    // The spool is physically in use in another printer.
    if (to.printingMg > 0 && to.printer !== null && to.printer !== print.printer)
      return refuse({ code: 'printing', params: { kind: 'spool', id: to.id } });
    if (print.earlier.length >= MAX_SPOOL_CHANGES)
      return refuse({ code: 'tooManySpoolChanges', params: { job: job.id, changes: print.earlier.length } });
    const planned = plannedMg(print, job);
    const usedMg = body.usedMg ?? wholeMg(print, job);
    // Negative if the operator reports less than a weighing recorded. The operator's figure wins.
    const bookedMg = Math.min(usedMg - weighedMg(print), from.remainingMg);
    release(draft, from, Math.max(0, bookedMg), planned);
    const restMg = Math.max(0, planned - bookedMg);
    const lacks = lacksSpool(draft, to.id, restMg);
    if (lacks !== null) return lacks;
    hold(draft, to.id, restMg);
    draft.put('prints', {
      ...print,
      spool: to.id,
      plannedMg: restMg,
      earlier: [...print.earlier, { spool: from.id, usedMg: weighedMg(print) + bookedMg }],
      usedMg: print.usedMg + bookedMg,
    });
    const [reel, printer] = [draft.get('spools', to.id), draft.get('printers', print.printer)];
    if (reel && printer) replace(draft, from.id, reel, printer);
    return accept(job.id);
  },
);

/** Loads the new spool into the old one's slot, if that is in this printer. */
function replace(draft: Draft, old: Id, spool: Spool, printer: Printer): void {
  const slot = printer.loaded.indexOf(old) + 1;
  if (slot === 0 || (spool.printer !== null && spool.printer !== printer.id && spool.printingMg > 0)) return;
  if (spool.printer === printer.id) return;
  unload(draft, old, '');
  load(draft, spool.id, printer.id, slot);
}
