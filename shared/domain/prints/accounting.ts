/**
 * Removes a job and its running prints from reservations and printer counters, and adds them back after an
 * undo.
 */
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { adjustOpenJobs } from '../jobs/handlers.ts';
import type { Job, Print } from '../model.ts';
import { lastPrintOf, lastPrintOn, plannedMg, runningPrints } from './handlers.ts';
import {
  isUncontended,
  reserveForPrint,
  isSameSource,
  adjustReservation,
  reservationMg,
  tryReserve,
  waitingCopies,
} from '../jobs/reservations.ts';
import { edit, refuse, retired } from '../handler.ts';
import { type Id, sameText } from '../text.ts';

/** A job with its running prints. */
export type JobWithPrints = Readonly<{ job: Job; prints: readonly Print[] }>;

export function detachJob(draft: Draft, { job, prints }: JobWithPrints): void {
  for (const print of prints) {
    reserveForPrint(draft, print.spool, -plannedMg(print, job));
    edit(draft, 'printers', print.printer, { print: null });
  }
  if (job.completedAt !== null) return;
  adjustOpenJobs(draft, job.printer, -1);
  adjustReservation(draft, job, -reservationMg(job));
}

/**
 * @param next the restored job, apart from the fields derived from its prints
 * @param before what was passed to `detachJob`
 */
export function reattachJob(draft: Draft, next: Job, before: JobWithPrints): CommandResult | null {
  const prints = runningPrints(draft, next);
  const running = prints.length;
  const isOpen = next.completedAt === null;
  if (!isOpen && running > 0) return refuse({ code: 'over', params: { job: next.id } });
  const status = running > 0 ? 'Running' : next.status === 'Running' ? 'Queued' : next.status;
  const job: Job = { ...next, status, running, print: lastPrintOf(draft, next.id)?.id ?? null };
  if (waitingCopies(job) < 0) return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  draft.put('jobs', job);
  for (const print of prints) {
    const previous = before.prints.find(({ id }) => id === print.id);
    const refusal = previous === undefined ? checkResumable(draft, print) : null;
    if (refusal !== null) return refusal;
    if (previous?.spool !== print.spool && draft.get('spools', print.spool)?.retired !== false)
      return retired('spools', print.spool);
    edit(draft, 'printers', print.printer, { print: print.id });
    reserveForPrint(draft, print.spool, plannedMg(print, job));
  }
  return isOpen ? requeue(draft, job, before) : null;
}

/** Returns a refusal if an ended print cannot be resumed, otherwise null. */
function checkResumable(draft: Draft, print: Print): CommandResult | null {
  const printer = draft.get('printers', print.printer);
  if (printer === undefined || printer.retired) return retired('printers', print.printer);
  if (printer.print !== null) {
    const other = draft.get('prints', printer.print);
    return refuse({ code: 'printerBusy', params: { printer: printer.id, job: other?.job ?? '' } });
  }
  // The printer has run another print since.
  if (printer.state === 'plate' || lastPrintOn(draft, printer.id)?.id !== print.id)
    return refuse({ code: 'changedSince', params: { kind: 'printer', id: printer.id } });
  return null;
}

/**
 * Reserves filament for the waiting copies. A reservation can grow only if that takes nothing from other
 * jobs.
 */
function requeue(draft: Draft, job: Job, before: JobWithPrints): CommandResult | null {
  const printer = job.printer === null ? undefined : draft.get('printers', job.printer);
  if (printer?.retired === true) return retired('printers', printer.id);
  const spool = job.spool === null ? undefined : draft.get('spools', job.spool);
  if (spool?.retired === true && reservationMg(job) > 0) return retired('spools', spool.id);
  adjustOpenJobs(draft, job.printer, 1);
  if (reservationMg(job) > previouslyReservedMg(draft, job, before) && !isUncontended(draft, job))
    return tryReserve(draft, job, reservationMg(job));
  adjustReservation(draft, job, reservationMg(job));
  return null;
}

/** How much of the job's required filament was previously reserved for its waiting and running copies. */
function previouslyReservedMg(draft: Draft, job: Job, before: JobWithPrints): number {
  const waitingMg =
    isSameSource(before.job, job) && before.job.completedAt === null ? reservationMg(before.job) : 0;
  return before.prints
    .filter(({ spool }) => acceptsSpool(draft, job, spool))
    .reduce((sum, print) => sum + plannedMg(print, before.job), waitingMg);
}

function acceptsSpool(draft: Draft, job: Job, id: Id): boolean {
  if (job.spool !== null) return job.spool === id;
  const filament = draft.get('filaments', draft.get('spools', id)?.filament ?? '');
  return (
    filament !== undefined &&
    filament.material === job.material &&
    (job.colour === null || sameText(job.colour, filament.colour))
  );
}
