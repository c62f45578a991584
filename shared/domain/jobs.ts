/**
 * Command handlers for jobs. A job goes from Queued to Running while a copy prints, then back to Queued, or
 * to Done after the last copy. It can be Cancelled while queued or running. Waiting copies reserve filament
 * (`reservations.ts`); `../prints/` handles the printing.
 */
import { z } from 'zod';
import type { Answer, Meta } from './answers.ts';
import type { Draft } from './draft.ts';
import { createSchema, editSchema, fieldNames, type InputsOf, inputsOf, newRecord } from './fields.ts';
import { jobFields } from './jobs/schema.ts';
import type { Job, JobStatus } from './model.ts';
import { isSameSource, promise, promisedMg, promiseMore, waiting } from './promises.ts';
import { Copies } from './quantities.ts';
import { accept, ById, command, duplicateId, edit, notFound, refuse, retired } from './rule.ts';
import { same } from './activity.ts';
import { Id } from './text.ts';

/** Base of the ranks given to new jobs, which follow the order of the log. */
const FIRST_RANK = 2 ** 42;
/** Gives each job in a batch its own rank. Must exceed `MAX_BATCH`. */
const RANKS_AN_ENTRY = 1_024;

type Order = InputsOf<typeof jobFields>;

export const createJob = command(createSchema(jobFields), (draft, { id, ...order }, meta) => {
  if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
  return placeOrder(draft, id, order, meta);
});

function placeOrder(
  draft: Draft,
  chosen: Id | undefined,
  order: Order,
  { at, index, position = 0 }: Meta,
): Answer {
  const unfit = namesUnfit(draft, order);
  if (unfit !== null) return unfit;
  const job = newRecord(jobFields, {
    ...order,
    id: '',
    createdAt: at,
    orderDueAt: order.dueAt,
    rank: FIRST_RANK + index + position / RANKS_AN_ENTRY,
  });
  const refusal = promiseMore(draft, job, promisedMg(job));
  if (refusal !== null) return refusal;
  const id = chosen ?? draft.newId('jobs');
  draft.put('jobs', { ...job, id });
  countOn(draft, job.printer, 1);
  return accept(id);
}

/** Returns a refusal if the printer or spool is missing or retired, otherwise null. */
function namesUnfit(draft: Draft, { printer, spool }: Pick<Job, 'printer' | 'spool'>): Answer | null {
  const [onPrinter, fromSpool] = [
    printer && draft.get('printers', printer),
    spool && draft.get('spools', spool),
  ];
  if (onPrinter === undefined) return notFound('printers', printer ?? '');
  if (fromSpool === undefined) return notFound('spools', spool ?? '');
  if (onPrinter && onPrinter.retired) return retired('printers', onPrinter.id);
  if (fromSpool && fromSpool.retired) return retired('spools', fromSpool.id);
  return null;
}

export function countOn(draft: Draft, printer: Id | null, by: 1 | -1): void {
  const counted = printer === null ? undefined : draft.get('printers', printer);
  if (counted !== undefined) draft.put('printers', { ...counted, openJobs: counted.openJobs + by });
}

/**
 * If the original spool is retired or has too little left, the new job requires its material and colour
 * instead.
 */
export const repeatJob = command(
  z.object({ id: Id.optional(), job: Id, copies: Copies.optional() }),
  (draft, { id, job: old, copies }, meta) => {
    if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
    const job = draft.get('jobs', old) ?? draft.filed('jobs', old);
    if (job === undefined) return notFound('jobs', old);
    const order = { ...job, copies: copies ?? job.copies, dueAt: null };
    const spool = job.spool === null ? undefined : draft.get('spools', job.spool);
    const filament = spool && draft.get('filaments', spool.filament);
    const lasts =
      spool && !spool.retired && spool.remainingMg - spool.reservedMg >= order.copies * job.weightMg;
    const fromSpool =
      filament === undefined || lasts
        ? {}
        : { spool: null, material: filament.material, colour: filament.colour };
    const printer = job.printer === null ? undefined : draft.get('printers', job.printer);
    return placeOrder(
      draft,
      id,
      {
        ...inputsOf(jobFields, { ...order, ...fromSpool }),
        printer: printer && !printer.retired ? printer.id : null,
      },
      meta,
    );
  },
);

/** The fields that an edit would change. */
const changedBy = (fields: Partial<Job>, job: Job) =>
  fieldNames(jobFields).filter((name) => fields[name] !== undefined && !same(fields[name], job[name]));

export const editJob = command(editSchema(jobFields), (draft, { id, ...fields }, meta) => {
  const job = draft.get('jobs', id);
  if (job === undefined) return editFiled(draft, id, fields);
  const changed = changedBy(fields, job);
  const requirement = changed.find((name) => jobFields[name].lockedWhen === 'printing');
  const needsOpenJob =
    requirement !== undefined || changed.some((name) => jobFields[name].lockedWhen === 'finished');
  if (!needsOpenJob) return edit(draft, 'jobs', id, withOrder(job, fields));
  if (job.completedAt !== null) return refuse({ code: 'over', params: { job: id } });
  if (requirement !== undefined && job.running > 0)
    return refuse({ code: 'running', params: { job: id, field: requirement } });
  return remake(draft, job, { ...job, ...given(withOrder(job, fields)) }, meta);
});

/** A new due date also resets the date that the queue sorts by. */
function withOrder(job: Job, fields: Partial<Job>): Partial<Job> {
  const { dueAt } = fields;
  return dueAt === undefined || dueAt === job.dueAt ? fields : { ...fields, orderDueAt: dueAt };
}

const given = (fields: Partial<Job>): Partial<Job> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]: [string, unknown]) => value !== undefined));

/** Replaces a job with its edited version and updates its reservation. */
function remake(draft: Draft, job: Job, wanted: Job, { at }: Meta): Answer {
  if (wanted.copies < Math.max(1, wanted.done + wanted.running))
    return refuse({ code: 'tooFewCopies', params: { job: job.id, copies: wanted.done + wanted.running } });
  const renamed = wanted.printer !== job.printer || wanted.spool !== job.spool;
  // Its spool may have been retired while the last copy was printing from another.
  const asksMore = promisedMg(wanted) > promisedMg(job);
  const unfit = renamed || asksMore ? namesUnfit(draft, wanted) : null;
  if (unfit !== null) return unfit;
  promise(draft, job, -promisedMg(job));
  // Shrinking a reservation is always allowed, even if the source is overbooked.
  if (isSameSource(job, wanted) && promisedMg(wanted) <= promisedMg(job))
    promise(draft, wanted, promisedMg(wanted));
  else {
    const refusal = promiseMore(draft, wanted, promisedMg(wanted));
    if (refusal !== null) return refusal;
  }
  countOn(draft, job.printer, -1);
  countOn(draft, wanted.printer, 1);
  draft.put('jobs', wanted);
  if (waiting(wanted) === 0 && wanted.running === 0) close(draft, wanted, 'Done', at);
  return accept(job.id);
}

/** Only descriptive fields of an archived job can be edited. */
function editFiled(draft: Draft, id: Id, fields: Partial<Job>): Answer {
  const job = draft.filed('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  const changed = changedBy(fields, job);
  if (changed.some((name) => jobFields[name].lockedWhen !== undefined))
    return refuse({ code: 'over', params: { job: id } });
  if (changed.length > 0) draft.refile(job, { ...job, ...given(fields) });
  return accept(id);
}

export const holdJob = command(ById.extend({ held: z.boolean() }), (draft, { id, held }) => {
  const job = draft.get('jobs', id) ?? draft.filed('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (job.completedAt !== null) return refuse({ code: 'over', params: { job: id } });
  return edit(draft, 'jobs', id, { held });
});

/** Returns the job if its status is in `from`, otherwise a refusal of the transition to `to`. */
export function openJob(draft: Draft, id: Id, from: readonly JobStatus[], to: JobStatus): Job | Answer {
  const job = draft.get('jobs', id) ?? draft.filed('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (from.includes(job.status)) return job;
  return refuse({ code: 'invalidTransition', params: { job: id, from: job.status, to } });
}

/** Completes a job that has no running or waiting copies. */
export function close(draft: Draft, job: Job, status: 'Done' | 'Cancelled', at: number): void {
  draft.put('jobs', { ...job, status, held: false, completedAt: at });
  countOn(draft, job.printer, -1);
}
