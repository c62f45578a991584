/** Rules of prints that run: how one ends, what it took, and what becomes of its job. How one begins: `starts.ts`. */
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

/** What a print is still promised from its spool. */
export const plannedMg = (print: Pick<Print, 'plannedMg'>, job: Pick<Job, 'weightMg'>) =>
  print.plannedMg ?? job.weightMg;

/** The copies of a job that are being printed, in the order they started. */
export function runningPrints(draft: Draft, job: Job): readonly Print[] {
  const running = [...draft.printsOf(job.id)].filter(({ outcome }) => outcome === 'running');
  return running.sort(asBegun);
}

/** As their ids are counted up. */
const asBegun = (one: Print, other: Print) => byId(one.id, other.id);

/** Whether its start was taken back: then it was over as it began. */
export const neverBegan = ({ outcome, startedAt, endedAt, usedMg }: Print) =>
  outcome === 'cancelled' && endedAt === startedAt && usedMg === 0;

const lastOf = (prints: Iterable<Print>): Print | undefined =>
  [...prints]
    .filter((print) => !neverBegan(print))
    .sort(asBegun)
    .at(-1);

/** The copy of a job that began last. */
export const lastPrintOf = (draft: Draft, job: Id) => lastOf(draft.printsOf(job));

/** What began last on a printer, as far as it is not in the archive. */
export const lastPrintOn = (draft: Draft, printer: Id) =>
  lastOf([...draft.all('prints')].filter((print) => print.printer === printer));

/** The running print that is meant, or why none is. */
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

/** Ends a print: books what it took, gives back what it was promised, frees the printer. @param usedMg from its spool */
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
    // Something is on its plate now, unless it went to be mended with it.
    const state = printer.state === 'ready' ? 'plate' : printer.state;
    draft.put('printers', { ...printer, print: null, state });
  }
  // `plannedMg` is kept so that undoing the end can reserve it again.
  draft.put('prints', { ...print, endedAt: at, outcome, usedMg: print.usedMg + bookedMg });
}

/** Takes grams off a spool, and what was promised of it to the print that took them. */
function release(draft: Draft, spool: Spool, bookedMg: number, plannedMg: number): void {
  draft.put('spools', {
    ...spool,
    remainingMg: spool.remainingMg - bookedMg,
    reservedMg: spool.reservedMg - plannedMg,
    printingMg: spool.printingMg - plannedMg,
  });
}

/** A job of which a copy ended: over, or back in the queue with what is left. */
function settle(draft: Draft, job: Job, at: number): void {
  if (job.running === 0 && waiting(job) === 0) close(draft, job, 'Done', at);
  else draft.put('jobs', { ...job, status: job.running > 0 ? 'Running' : 'Queued' });
}

type Taking = Pick<Print, 'plannedMg' | 'usedMg' | 'earlier'>;

/** What a print takes from the spool that it prints from now, in all, if nobody says otherwise. */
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
      // Its spool was thrown away meanwhile: one like it will do.
      const freed = { ...after, spool: null, material: kind.material, colour: kind.colour };
      const waitedMg = promisedMg(job);
      promise(draft, job, -waitedMg);
      promise(draft, freed, waitedMg + job.weightMg);
      settle(draft, freed, meta.at);
      return accept(job.id);
    }
    // The copy that failed is promised its grams again, whatever is left: it was promised them before.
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

/** In one print. Each change files all earlier ones, so their cost grows by the square: a thousand held every workstation for seconds. */
export const MAX_SPOOL_CHANGES = 32;

/** The spool ran out, or was the wrong one: the rest comes from another, which has to have it to spare. */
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
    // Somebody would have had to take it out there.
    if (to.printingMg > 0 && to.printer !== null && to.printer !== print.printer)
      return refuse({ code: 'printing', params: { kind: 'spool', id: to.id } });
    if (print.earlier.length >= MAX_SPOOL_CHANGES)
      return refuse({ code: 'tooManySpoolChanges', params: { job: job.id, changes: print.earlier.length } });
    const planned = plannedMg(print, job);
    const usedMg = body.usedMg ?? wholeMg(print, job);
    // Less than the scale told: whoever stands there knows better what is still to be printed.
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

/** The new spool takes the old one's slot, where that was in this printer. */
function replace(draft: Draft, old: Id, spool: Spool, printer: Printer): void {
  const slot = printer.loaded.indexOf(old) + 1;
  if (slot === 0 || (spool.printer !== null && spool.printer !== printer.id && spool.printingMg > 0)) return;
  if (spool.printer === printer.id) return;
  unload(draft, old, '');
  load(draft, spool.id, printer.id, slot);
}
