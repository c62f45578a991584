/**
 * Removes a job and its running prints from reservations and printer counters, and adds them back after an
 * undo.
 */
import { addTo } from '../../lib/maps.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { adjustOpenJobs } from '../jobs/handlers.ts';
import type { Job, Print } from '../model.ts';
import { lastPrintOf, lastPrintOn, runningPrints } from '../prints/lookup.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import {
  releasePrint,
  releaseWaiting,
  reservePrint,
  tryReserve,
  waitingReservations,
} from '../jobs/reservations.ts';
import { waitingCopies } from '../jobs/schema.ts';
import { edit, refuse, retired } from '../handler.ts';
import { reservationsOf } from '../prints/schema.ts';

/** A job with its running prints. */
export type JobWithPrints = Readonly<{ job: Job; prints: readonly Print[] }>;

export function detachJob(draft: Draft, { job, prints }: JobWithPrints): void {
  for (const print of prints) {
    releasePrint(draft, print);
    if (print.outside === null) edit(draft, 'printers', print.printer, { print: null });
  }
  if (job.completedAt !== null) return;
  adjustOpenJobs(draft, job.printer, -1);
  releaseWaiting(draft, job);
}

/**
 * Adds a restored job and its running prints back to the reservations and printers. Returns a refusal if that is no
 * longer possible, otherwise null.
 * @param next the restored job, apart from the fields derived from its prints
 * @param before what was passed to `detachJob`
 */
export function reattachJob(draft: Draft, next: Job, before: JobWithPrints): CommandResult | null {
  const prints = runningPrints(draft, next);
  const running = prints.length;
  const isOpen = next.completedAt === null;
  if (!isOpen && running > 0) return refuse({ code: 'jobEnded', params: { job: next.id } });
  if (prints.some(({ attempt }) => attempt?.cancelsJob))
    return refuse({ code: 'jobEnded', params: { job: next.id } });
  const status = running > 0 ? 'Running' : next.status === 'Running' ? 'Queued' : next.status;
  const job: Job = { ...next, status, running, print: lastPrintOf(draft, next.id)?.id ?? null };
  if (waitingCopies(job) < 0) return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  draft.put('jobs', job);
  // A print that was started outside PrintRaft reserves neither its printer nor any filament.
  for (const print of prints.filter(({ outside }) => outside === null)) {
    const previous = before.prints.find(({ id }) => id === print.id);
    const refusal = previous === undefined ? checkResumable(draft, print) : null;
    if (refusal !== null) return refusal;
    const reservedBefore = previous === undefined ? [] : reservationsOf(previous);
    for (const { spool, plannedMg } of reservationsOf(print)) {
      const isNeeded =
        spool !== '' && (plannedMg > 0 || !reservedBefore.some((other) => other.spool === spool));
      if (isNeeded && draft.get('spools', spool)?.retired !== false) return retired('spools', spool);
    }
    edit(draft, 'printers', print.printer, { print: print.id });
    reservePrint(draft, print);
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
  // The print cannot resume if the printer has run another since. A connected printer may have done so at any
  // time.
  if (
    printer.connection !== null ||
    printer.state === NEEDS_CLEARING ||
    lastPrintOn(draft, printer.id)?.id !== print.id
  )
    return refuse({ code: 'changedSince', params: { kind: 'printer', id: printer.id } });
  return null;
}

/**
 * Reserves filament for the waiting copies. A reservation can grow only if that takes nothing from other
 * reservations on the spool.
 */
function requeue(draft: Draft, job: Job, before: JobWithPrints): CommandResult | null {
  const printer = draft.get('printers', job.printer);
  if (printer?.retired === true) return retired('printers', printer.id);
  adjustOpenJobs(draft, job.printer, 1);
  const released = waitingReservations(before.job);
  for (const { spool, plannedMg } of before.prints.flatMap(reservationsOf)) addTo(released, spool, plannedMg);
  // Overbooking a spool that nothing else has reserved affects only this job.
  for (const [spool, mg] of waitingReservations(job))
    if (draft.get('spools', spool)?.reservedMg === 0) released.set(spool, mg);
  return tryReserve(draft, job, { released });
}
