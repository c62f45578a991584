/**
 * Command handlers for running prints: ending them, deducting their usage and updating their jobs. See
 * `start.ts` for starting one.
 */
import { z } from 'zod';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { closeJob, jobForTransition } from '../jobs/handlers.ts';
import type { Job, Print, Printer, Spool } from '../model.ts';
import {
  reserveForPrint,
  checkSpoolAvailable,
  adjustReservation,
  reservationMg,
  waitingCopies,
} from '../jobs/reservations.ts';
import { Mg } from '../quantities.ts';
import { accept, ById, command, isResult, notFound, refuse, retired } from '../handler.ts';
import { load, unload } from '../printers/slots.ts';
import { byId, Id } from '../text.ts';
import { weighedMg } from '../spools/weighing.ts';

/** The amount still reserved for a print on its spool. */
export const plannedMg = (print: Pick<Print, 'plannedMg'>, job: Pick<Job, 'weightMg'>) =>
  print.plannedMg ?? job.weightMg;

/** The job's running prints, in start order. */
export function runningPrints(draft: Draft, job: Job): readonly Print[] {
  const running = [...draft.printsOf(job.id)].filter(({ outcome }) => outcome === 'running');
  return running.sort(compareByStart);
}

/** Print ids are sequential. */
const compareByStart = (a: Print, b: Print) => byId(a.id, b.id);

/** Whether the print's start was undone, which leaves it cancelled with zero duration. */
export const isUndoneStart = ({ outcome, startedAt, endedAt, usedMg }: Print) =>
  outcome === 'cancelled' && endedAt === startedAt && usedMg === 0;

const lastOf = (prints: Iterable<Print>): Print | undefined =>
  [...prints]
    .filter((print) => !isUndoneStart(print))
    .sort(compareByStart)
    .at(-1);

/** The job's most recently started print. */
export const lastPrintOf = (draft: Draft, job: Id) => lastOf(draft.printsOf(job));

/** The printer's most recently started print, ignoring archived ones. */
export const lastPrintOn = (draft: Draft, printer: Id) =>
  lastOf([...draft.all('prints')].filter((print) => print.printer === printer));

/** Returns the requested or only running print, or a refusal. */
function runningPrint(draft: Draft, job: Job, requested: Id | undefined): Print | CommandResult {
  const running = runningPrints(draft, job);
  if (requested !== undefined) {
    const print = running.find(({ id }) => id === requested);
    return print ?? refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: requested } });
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
function endPrint(
  draft: Draft,
  job: Job,
  print: Print,
  { outcome, usedMg }: Readonly<{ outcome: Exclude<Print['outcome'], 'running'>; usedMg: number }>,
  { at }: Meta,
): void {
  const spool = draft.get('spools', print.spool);
  const deductedMg = Math.min(Math.max(0, usedMg - weighedMg(print)), spool?.remainingMg ?? 0);
  if (spool !== undefined) release(draft, spool, deductedMg, plannedMg(print, job));
  const printer = draft.get('printers', print.printer);
  if (printer !== undefined) {
    // The plate now needs clearing, but maintenance takes precedence.
    const state = printer.state === 'ready' ? 'plate' : printer.state;
    draft.put('printers', { ...printer, print: null, state });
  }
  // `plannedMg` is kept so that undoing the end can reserve it again.
  draft.put('prints', { ...print, endedAt: at, outcome, usedMg: print.usedMg + deductedMg });
}

/** Deducts a print's usage from a spool and releases its reservation. */
function release(draft: Draft, spool: Spool, deductedMg: number, plannedMg: number): void {
  draft.put('spools', {
    ...spool,
    remainingMg: spool.remainingMg - deductedMg,
    reservedMg: spool.reservedMg - plannedMg,
    printingMg: spool.printingMg - plannedMg,
  });
}

/** Updates a job's status after one of its prints has ended. */
function updateJobStatus(draft: Draft, job: Job, at: number): void {
  if (job.running === 0 && waitingCopies(job) === 0) closeJob(draft, job, 'Done', at);
  else draft.put('jobs', { ...job, status: job.running > 0 ? 'Running' : 'Queued' });
}

type PrintUsage = Pick<Print, 'plannedMg' | 'usedMg' | 'earlier'>;

/** A print's expected total usage from its current spool. */
export const expectedUsageMg = (print: PrintUsage, job: Pick<Job, 'weightMg'>) =>
  weighedMg(print) + plannedMg(print, job);

/** Identifies a job's running print. `print` is required if several are running. */
const ByPrint = ById.extend({ print: Id.optional() });

export const finishJob = command(
  ByPrint.extend({
    /** Total used from the current spool, including what weighing has already deducted. */
    usedMg: Mg.optional(),
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Running'], 'Done');
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    endPrint(
      draft,
      job,
      print,
      { outcome: 'done', usedMg: body.usedMg ?? expectedUsageMg(print, job) },
      meta,
    );
    updateJobStatus(draft, { ...job, done: job.done + 1, running: job.running - 1 }, meta.at);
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
    const job = jobForTransition(draft, body.id, ['Running'], 'Queued');
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    endPrint(draft, job, print, { outcome: 'failed', usedMg: body.usedMg }, meta);
    const after = { ...job, failed: job.failed + 1, running: job.running - 1 };
    if (!body.retry && job.copies === 1) {
      closeJob(draft, after, 'Cancelled', meta.at);
      return accept(job.id);
    }
    const assigned = job.spool === null ? undefined : draft.get('spools', job.spool);
    const filament = assigned && draft.get('filaments', assigned.filament);
    if (body.retry && assigned?.retired === true && filament !== undefined) {
      // The assigned spool has been retired, so require its material and colour instead.
      const unassigned = { ...after, spool: null, material: filament.material, colour: filament.colour };
      const waitingMg = reservationMg(job);
      adjustReservation(draft, job, -waitingMg);
      adjustReservation(draft, unassigned, waitingMg + job.weightMg);
      updateJobStatus(draft, unassigned, meta.at);
      return accept(job.id);
    }
    // The failed copy had a reservation, so it gets it back even if that overbooks.
    if (body.retry) adjustReservation(draft, job, job.weightMg);
    updateJobStatus(draft, body.retry ? after : { ...after, copies: job.copies - 1 }, meta.at);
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
    const job = jobForTransition(draft, body.id, ['Queued', 'Running'], 'Cancelled');
    if (isResult(job)) return job;
    const running = runningPrints(draft, job);
    const unknownPrint = body.used.find(({ print }) => !running.some(({ id }) => id === print));
    if (unknownPrint !== undefined)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: unknownPrint.print } });
    for (const print of running) {
      const usedMg = body.used.find((used) => used.print === print.id)?.usedMg ?? 0;
      endPrint(draft, job, print, { outcome: 'cancelled', usedMg }, meta);
    }
    adjustReservation(draft, job, -reservationMg(job));
    closeJob(draft, { ...job, running: 0 }, 'Cancelled', meta.at);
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
    const job = jobForTransition(draft, body.id, ['Running'], 'Running');
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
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
    const usedMg = body.usedMg ?? expectedUsageMg(print, job);
    // Negative if the operator reports less than a weighing recorded. The operator's figure wins.
    const deductedMg = Math.min(usedMg - weighedMg(print), from.remainingMg);
    release(draft, from, Math.max(0, deductedMg), planned);
    const remainderMg = Math.max(0, planned - deductedMg);
    const shortage = checkSpoolAvailable(draft, to.id, remainderMg);
    if (shortage !== null) return shortage;
    reserveForPrint(draft, to.id, remainderMg);
    draft.put('prints', {
      ...print,
      spool: to.id,
      plannedMg: remainderMg,
      earlier: [...print.earlier, { spool: from.id, usedMg: weighedMg(print) + deductedMg }],
      usedMg: print.usedMg + deductedMg,
    });
    const [newSpool, printer] = [draft.get('spools', to.id), draft.get('printers', print.printer)];
    if (newSpool && printer) swapSpool(draft, from.id, newSpool, printer);
    return accept(job.id);
  },
);

/** Loads the new spool into the old one's slot, if that is in this printer. */
function swapSpool(draft: Draft, old: Id, spool: Spool, printer: Printer): void {
  const slot = printer.loaded.indexOf(old) + 1;
  if (slot === 0 || (spool.printer !== null && spool.printer !== printer.id && spool.printingMg > 0)) return;
  if (spool.printer === printer.id) return;
  unload(draft, old, '');
  load(draft, spool.id, printer.id, slot);
}
