/**
 * Starts a print: chooses the printer and spool, checks that the job fits, and moves the copy's reservation
 * to that spool. A printer runs at most one print at a time.
 */
import { z } from 'zod';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { newRecord } from '../fields.ts';
import { findMismatches } from '../jobs/fit.ts';
import { freeOn } from '../spools/free-grams.ts';
import { jobForTransition } from '../jobs/handlers.ts';
import type { Job, Printer, Spool } from '../model.ts';
import { printFields } from './schema.ts';
import {
  hasColourDemand,
  reserveForPrint,
  insufficient,
  checkSpoolAvailable,
  adjustReservation,
  waitingCopies,
} from '../jobs/reservations.ts';
import { accept, ById, command, isResult, notFound, refuse, retired } from '../handler.ts';
import { mount } from '../printers/slots.ts';
import { Id, sameText } from '../text.ts';

export const startJob = command(
  ById.extend({
    // Used if the job is not assigned to a printer or spool.
    printer: Id.optional(),
    spool: Id.optional(),
    /** The operator confirms that the build plate is clear. */
    cleared: z.boolean().default(false),
    /** Ignores the job's requirements. The printer must still be free and the spool must have enough left. */
    anyway: z.boolean().default(false),
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Queued', 'Running'], 'Running');
    if (isResult(job)) return job;
    if (waitingCopies(job) === 0)
      return refuse({ code: 'invalidTransition', params: { job: job.id, from: job.status, to: 'Running' } });
    if (job.held) return refuse({ code: 'held', params: { job: job.id } });
    const printer = choosePrinter(draft, job, body.printer);
    if (isResult(printer)) return printer;
    if (printer.print !== null) {
      const running = draft.get('prints', printer.print);
      return refuse({ code: 'printerBusy', params: { printer: printer.id, job: running?.job ?? '' } });
    }
    const ready =
      body.cleared && printer.state === 'plate' ? { ...printer, state: 'ready' as const } : printer;
    const spool = chooseSpool(draft, job, ready, body.spool);
    if (isResult(spool)) return spool;
    const refusal = body.anyway ? null : checkFit(draft, job, ready, spool);
    return refusal ?? createPrint(draft, job, printer, spool, meta);
  },
);

function choosePrinter(draft: Draft, job: Job, requested: Id | undefined): Printer | CommandResult {
  if (job.printer !== null && requested !== undefined && requested !== job.printer)
    return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'printer', id: requested } });
  const id = job.printer ?? requested;
  if (id === undefined) return refuse({ code: 'unchosen', params: { job: job.id, what: 'printer' } });
  const printer = draft.get('printers', id);
  if (printer === undefined) return notFound('printers', id);
  return printer.retired ? retired('printers', id) : printer;
}

/** Returns the assigned or requested spool, or else the first loaded one that fits. */
function chooseSpool(
  draft: Draft,
  job: Job,
  printer: Printer,
  requested: Id | undefined,
): Spool | CommandResult {
  if (job.spool !== null && requested !== undefined && requested !== job.spool)
    return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'spool', id: requested } });
  const id: Id | null | undefined =
    job.spool ??
    requested ??
    printer.loaded.find((loadedId) => loadedId !== null && fitsWithSpool(draft, job, printer, loadedId));
  if (id === undefined || id === null)
    return refuse({ code: 'unchosen', params: { job: job.id, what: 'spool' } });
  const spool = draft.get('spools', id);
  if (spool === undefined) return notFound('spools', id);
  return spool.retired ? retired('spools', id) : spool;
}

function fitsWithSpool(draft: Draft, job: Job, printer: Printer, id: Id): boolean {
  const spool = draft.get('spools', id);
  const filament = spool && draft.get('filaments', spool.filament);
  return !!spool && !!filament && findMismatches(job, printer, { spool, filament }).length === 0;
}

/** Checks the requirements that `anyway` skips. Busy printers and amounts are checked separately. */
function checkFit(draft: Draft, job: Job, printer: Printer, spool: Spool): CommandResult | null {
  const filament = draft.get('filaments', spool.filament);
  if (filament === undefined) return notFound('filaments', spool.filament);
  const reasons = findMismatches(job, printer, { spool, filament }).filter(({ code }) => code !== 'grams');
  if (reasons.length === 0) return null;
  return refuse({ code: 'doesNotFit', params: { job: job.id, printer: printer.id, reasons } });
}

function createPrint(draft: Draft, job: Job, printer: Printer, spool: Spool, meta: Meta): CommandResult {
  const shortage = moveReservation(draft, job, spool);
  if (shortage !== null) return shortage;
  const { operator, workstation } = meta.actor;
  const id = draft.newId('prints');
  draft.put(
    'prints',
    newRecord(printFields, {
      id,
      job: job.id,
      printer: printer.id,
      spool: spool.id,
      plannedMg: job.weightMg,
      startedAt: meta.at,
      operator,
      workstation,
    }),
  );
  draft.put('jobs', { ...job, status: 'Running', print: id, running: job.running + 1 });
  draft.put('printers', { ...printer, print: id, state: 'ready' });
  const [updatedSpool, updatedPrinter] = [draft.get('spools', spool.id), draft.get('printers', printer.id)];
  if (updatedSpool && updatedPrinter) mount(draft, updatedSpool, updatedPrinter);
  return accept(job.id);
}

/** Moves one copy's reservation to the spool. Returns a refusal if too little is available. */
function moveReservation(draft: Draft, job: Job, spool: Spool): CommandResult | null {
  if (job.spool !== null) {
    // A weighing may have left less than is reserved. Running prints take precedence.
    const availableMg = spool.remainingMg - spool.printingMg;
    if (job.weightMg > availableMg) return insufficient(spool.id, availableMg, job.weightMg);
    draft.put('spools', { ...spool, printingMg: spool.printingMg + job.weightMg });
    return null;
  }
  adjustReservation(draft, job, -job.weightMg);
  const shortage = checkCopyAvailable(draft, job, spool);
  if (shortage !== null) return shortage;
  reserveForPrint(draft, spool.id, job.weightMg);
  return null;
}

/**
 * Checks that the spool has enough for one copy. If the copy's demand already covers this filament, the
 * reservation only moves and takes nothing from other jobs, so it is allowed even if the material is
 * overbooked.
 */
function checkCopyAvailable(draft: Draft, job: Job, spool: Spool): CommandResult | null {
  const filament = draft.get('filaments', spool.filament);
  const isOnlyMoved =
    filament !== undefined &&
    filament.material === job.material &&
    (job.colour === null ? !hasColourDemand(draft, filament) : sameText(filament.colour, job.colour));
  if (!isOnlyMoved) return checkSpoolAvailable(draft, spool.id, job.weightMg);
  const availableMg = freeOn(spool);
  return job.weightMg <= availableMg ? null : insufficient(spool.id, availableMg, job.weightMg);
}
