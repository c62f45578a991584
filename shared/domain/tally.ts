/**
 * Removes a job and its running prints from reservations and printer counters, and adds them back after an
 * undo.
 */
import type { Answer } from './answers.ts';
import type { Draft } from './draft.ts';
import { countOn } from './jobs.ts';
import type { Job, Print } from './model.ts';
import { lastPrintOf, lastPrintOn, plannedMg, runningPrints } from './prints.ts';
import { asksAlone, hold, isSameSource, promise, promisedMg, promiseMore, waiting } from './promises.ts';
import { edit, refuse, retired } from './rule.ts';
import { type Id, sameText } from './text.ts';

/** A job with its running prints. */
export type Underway = Readonly<{ job: Job; prints: readonly Print[] }>;

export function discount(draft: Draft, { job, prints }: Underway): void {
  for (const print of prints) {
    hold(draft, print.spool, -plannedMg(print, job));
    edit(draft, 'printers', print.printer, { print: null });
  }
  if (job.completedAt !== null) return;
  countOn(draft, job.printer, -1);
  promise(draft, job, -promisedMg(job));
}

/**
 * @param next the restored job, apart from the fields derived from its prints
 * @param before what was passed to `detachJob`
 */
export function recount(draft: Draft, next: Job, before: Underway): Answer | null {
  const prints = runningPrints(draft, next);
  const running = prints.length;
  const isOpen = next.completedAt === null;
  if (!isOpen && running > 0) return refuse({ code: 'over', params: { job: next.id } });
  const status = running > 0 ? 'Running' : next.status === 'Running' ? 'Queued' : next.status;
  const job: Job = { ...next, status, running, print: lastPrintOf(draft, next.id)?.id ?? null };
  if (waiting(job) < 0) return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  draft.put('jobs', job);
  for (const print of prints) {
    const was = before.prints.find(({ id }) => id === print.id);
    const refusal = was === undefined ? cannotGoOn(draft, print) : null;
    if (refusal !== null) return refusal;
    if (was?.spool !== print.spool && draft.get('spools', print.spool)?.retired !== false)
      return retired('spools', print.spool);
    edit(draft, 'printers', print.printer, { print: print.id });
    hold(draft, print.spool, plannedMg(print, job));
  }
  return isOpen ? wait(draft, job, before) : null;
}

/** Returns a refusal if an ended print cannot be resumed, otherwise null. */
function cannotGoOn(draft: Draft, print: Print): Answer | null {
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
function wait(draft: Draft, job: Job, before: Underway): Answer | null {
  const printer = job.printer === null ? undefined : draft.get('printers', job.printer);
  if (printer?.retired === true) return retired('printers', printer.id);
  const spool = job.spool === null ? undefined : draft.get('spools', job.spool);
  if (spool?.retired === true && promisedMg(job) > 0) return retired('spools', spool.id);
  countOn(draft, job.printer, 1);
  if (promisedMg(job) > hadMg(draft, job, before) && !asksAlone(draft, job))
    return promiseMore(draft, job, promisedMg(job));
  promise(draft, job, promisedMg(job));
  return null;
}

/** How much of the job's required filament was previously reserved for its waiting and running copies. */
function hadMg(draft: Draft, job: Job, before: Underway): number {
  const waitedMg =
    isSameSource(before.job, job) && before.job.completedAt === null ? promisedMg(before.job) : 0;
  return before.prints
    .filter(({ spool }) => asksFor(draft, job, spool))
    .reduce((sum, print) => sum + plannedMg(print, before.job), waitedMg);
}

function asksFor(draft: Draft, job: Job, id: Id): boolean {
  if (job.spool !== null) return job.spool === id;
  const filament = draft.get('filaments', draft.get('spools', id)?.filament ?? '');
  return (
    filament !== undefined &&
    filament.material === job.material &&
    (job.colour === null || sameText(job.colour, filament.colour))
  );
}
