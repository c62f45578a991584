/**
 * Command handlers for jobs. A job goes from Queued to Running while a copy prints, then back to Queued, or
 * to Done after the last copy. It can be Cancelled while queued or running. Waiting copies reserve filament
 * (`reservations.ts`); `../prints/` handles the printing.
 */
import { z } from 'zod';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import {
  createSchema,
  editSchema,
  fieldNames,
  inputsOf,
  type NewRecord,
  newRecord,
  omitUndefined,
} from '../fields.ts';
import { jobFields } from './schema.ts';
import type { Job, JobStatus, Spool } from '../model.ts';
import {
  assignedMg,
  availableOn,
  releaseWaiting,
  tryReserve,
  waitingCopies,
  waitingReservations,
} from './reservations.ts';
import { type MaterialFields, MaterialsInput, resolveMaterials, withMaterials } from './materials.ts';
import { Copies, Parts } from '../quantities.ts';
import { accept, ById, command, duplicateId, edit, notFound, refuse, retired } from '../handler.ts';
import { isSameValue } from '../activity/activity.ts';
import { Id } from '../text.ts';
import { AlternateFilesInput, checkFilesExist, resolveFiles, withoutDeletedFiles } from './files.ts';
import { resolveCopies } from './parts.ts';

/** Base of the ranks given to new jobs, which follow the order of the log. */
const FIRST_RANK = 2 ** 42;
/** Gives each job in a batch its own rank. Must exceed `MAX_BATCH`. */
const RANKS_PER_ENTRY = 1_024;
const newRank = ({ index, position = 0 }: Meta) => FIRST_RANK + index + position / RANKS_PER_ENTRY;

type JobInputs = Omit<NewRecord<typeof jobFields>, 'id' | 'createdAt' | 'rank'>;

const JobEdit = editSchema(jobFields).extend({
  materials: MaterialsInput.optional(),
  alternateFiles: AlternateFilesInput.optional(),
});

/** Fields that can follow from a file or from other fields have no default, to tell whether they were given. */
const NewJob = createSchema(jobFields)
  .extend(
    JobEdit.pick({
      file: true,
      weightMg: true,
      materials: true,
      alternateFiles: true,
      copies: true,
      partsPerPlate: true,
      printerModel: true,
      nozzleUm: true,
      estimateSeconds: true,
    }).shape,
  )
  .extend({
    anyway: z.boolean().optional().meta({
      description: 'Reserves the assigned spools even if that leaves jobs ahead of this one short.',
    }),
  });

export const createJob = command(NewJob, (draft, { id, anyway, ...body }, meta) => {
  if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
  const inputs = resolveFiles(draft, body);
  if ('code' in inputs) return refuse(inputs);
  const { file } = inputs;
  if (file === undefined) return refuse({ code: 'noFile', params: {} });
  const materials = resolveMaterials(inputs);
  if ('code' in materials) return refuse(materials);
  return addJob(draft, id, { ...inputs, ...materials, file }, meta, anyway);
});

function addJob(
  draft: Draft,
  requestedId: Id | undefined,
  inputs: JobInputs,
  meta: Meta,
  anyway = false,
): CommandResult {
  const copies = resolveCopies(inputs);
  if (typeof copies !== 'number') return refuse(copies);
  const job = newRecord(jobFields, {
    ...inputs,
    copies,
    id: '',
    createdAt: meta.at,
    orderDueAt: inputs.dueAt,
    rank: newRank(meta),
  });
  const refusal = checkAssignment(draft, job) ?? tryReserve(draft, job, { anyway });
  if (refusal !== null) return refusal;
  const id = requestedId ?? draft.newId('jobs');
  draft.put('jobs', { ...job, id });
  adjustOpenJobs(draft, job.printer, 1);
  return accept(id);
}

/** Returns a refusal if the printer or a spool is missing, or the printer is retired, otherwise null. */
function checkAssignment(
  draft: Draft,
  { printer, materials }: Pick<Job, 'printer' | 'materials'>,
): CommandResult | null {
  const assigned = printer === null ? null : draft.get('printers', printer);
  if (assigned === undefined) return notFound('printers', printer ?? '');
  for (const { spool } of materials)
    if (spool !== null && draft.get('spools', spool) === undefined) return notFound('spools', spool);
  return assigned?.retired === true ? retired('printers', assigned.id) : null;
}

export function adjustOpenJobs(draft: Draft, printer: Id | null, by: 1 | -1): void {
  const record = printer === null ? undefined : draft.get('printers', printer);
  if (record !== undefined) draft.put('printers', { ...record, openJobs: record.openJobs + by });
}

/**
 * If the original spool is retired or has too little left, the new job requires its material and colour
 * instead. Files that have been deleted are left out.
 */
export const repeatJob = command(
  z.object({ id: Id.optional(), job: Id, copies: Copies.optional(), parts: Parts.optional() }),
  (draft, { id, job: old, ...amount }, meta) => {
    if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
    const job = draft.get('jobs', old) ?? draft.getArchived('jobs', old);
    if (job === undefined) return notFound('jobs', old);
    const parts = amount.parts ?? (amount.copies === undefined ? job.parts : null);
    const copies = resolveCopies({ ...amount, parts }, job);
    if (typeof copies !== 'number') return refuse(copies);
    const inputs = { ...job, copies, parts, dueAt: null };
    const queued = { ...job, id: '', orderDueAt: null, rank: newRank(meta) };
    const materials = unassignSpools(
      draft,
      job,
      (spool, mg) => spool.retired || availableOn(draft, spool, queued) < inputs.copies * mg,
    );
    const printer = job.printer === null ? undefined : draft.get('printers', job.printer);
    return addJob(
      draft,
      id,
      {
        ...inputsOf(jobFields, inputs),
        ...materials,
        ...withoutDeletedFiles(draft, job),
        printer: printer && !printer.retired ? printer.id : null,
      },
      meta,
    );
  },
);

/**
 * Returns the job's materials, with each unusable assigned spool replaced by its material and colour.
 * @param isUnusable receives the spool and what one copy needs from it
 */
export function unassignSpools(
  draft: Draft,
  job: Job,
  isUnusable: (spool: Spool, mg: number) => boolean,
): MaterialFields {
  return withMaterials(
    job.materials.map((entry) => {
      const spool = entry.spool === null ? undefined : draft.get('spools', entry.spool);
      const filament = spool && draft.get('filaments', spool.filament);
      if (!spool || !filament || !isUnusable(spool, assignedMg(job, spool.id))) return entry;
      return {
        ...entry,
        spool: null,
        material: filament.material,
        colour: filament.colour,
        colourRequired: true,
      };
    }),
  );
}

/** The fields that an edit would change. */
const changedFields = (fields: Partial<Job>, job: Job) =>
  fieldNames(jobFields).filter((name) => fields[name] !== undefined && !isSameValue(fields[name], job[name]));

export const editJob = command(JobEdit, (draft, { id, ...body }, meta) => {
  const job = draft.get('jobs', id) ?? draft.getArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  const fields = resolveFiles(draft, body, job);
  if ('code' in fields) return refuse(fields);
  const materials = resolveMaterials(fields, job);
  if ('code' in materials) return refuse(materials);
  return updateJob(draft, job, { ...fields, ...materials }, meta);
});

/** Puts back the values that an edit replaced. Unlike `editJob`, it takes nothing from the job's file. */
export function revertJobEdit(draft: Draft, id: Id, before: Partial<Job>, meta: Meta): CommandResult {
  const job = draft.get('jobs', id) ?? draft.getArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  const fields: Partial<Job> = Object.fromEntries(
    Object.entries(before).filter(([name]) => name in JobEdit.shape),
  );
  const restored = { ...job, ...fields };
  const missing = checkFilesExist(draft, restored);
  if (missing !== null) return refuse(missing);
  return updateJob(draft, job, restored.parts === null ? fields : { ...fields, copies: undefined }, meta);
}

function updateJob(draft: Draft, job: Job, fields: Partial<Job>, meta: Meta): CommandResult {
  const { id } = job;
  if (draft.get('jobs', id) === undefined) return editArchivedJob(draft, job, fields);
  const changed = changedFields(fields, job);
  const requirement = changed.find((name) => jobFields[name].lockedWhen === 'printing');
  const needsOpenJob =
    requirement !== undefined || changed.some((name) => jobFields[name].lockedWhen === 'finished');
  if (!needsOpenJob) return edit(draft, 'jobs', id, withQueueDate(job, fields));
  if (job.completedAt !== null) return refuse({ code: 'over', params: { job: id } });
  if (requirement !== undefined && job.running > 0)
    return refuse({ code: 'running', params: { job: id, field: requirement } });
  const copies = resolveCopies(fields, job, [...draft.printsOf(id)]);
  if (typeof copies !== 'number') return refuse(copies);
  return replaceJob(draft, job, { ...job, ...omitUndefined(withQueueDate(job, fields)), copies }, meta);
}

/** A new due date also resets the date that the queue sorts by. */
function withQueueDate(job: Job, fields: Partial<Job>): Partial<Job> {
  const { dueAt } = fields;
  return dueAt === undefined || dueAt === job.dueAt ? fields : { ...fields, orderDueAt: dueAt };
}

/** Replaces a job with its edited version and updates its reservation. */
function replaceJob(draft: Draft, job: Job, edited: Job, { at }: Meta): CommandResult {
  if (edited.copies < Math.max(1, edited.done + edited.running))
    return refuse({ code: 'tooFewCopies', params: { job: job.id, copies: edited.done + edited.running } });
  releaseWaiting(draft, job);
  const refusal =
    checkAssignment(draft, edited) ?? tryReserve(draft, edited, { released: waitingReservations(job) });
  if (refusal !== null) return refusal;
  adjustOpenJobs(draft, job.printer, -1);
  adjustOpenJobs(draft, edited.printer, 1);
  draft.put('jobs', edited);
  if (waitingCopies(edited) === 0 && edited.running === 0) closeJob(draft, edited, 'Done', at);
  return accept(job.id);
}

/** Only descriptive fields of an archived job can be edited. */
function editArchivedJob(draft: Draft, job: Job, fields: Partial<Job>): CommandResult {
  const { id } = job;
  const changed = changedFields(fields, job);
  if (changed.some((name) => jobFields[name].lockedWhen !== undefined))
    return refuse({ code: 'over', params: { job: id } });
  if (changed.length > 0) draft.updateArchived(job, { ...job, ...omitUndefined(fields) });
  return accept(id);
}

export const holdJob = command(ById.extend({ held: z.boolean() }), (draft, { id, held }) => {
  const job = draft.get('jobs', id) ?? draft.getArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (job.completedAt !== null) return refuse({ code: 'over', params: { job: id } });
  return edit(draft, 'jobs', id, { held });
});

/** Returns the job if its status is in `from`, otherwise a refusal of the transition to `to`. */
export function jobForTransition(
  draft: Draft,
  id: Id,
  from: readonly JobStatus[],
  to: JobStatus,
): Job | CommandResult {
  const job = draft.get('jobs', id) ?? draft.getArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (from.includes(job.status)) return job;
  return refuse({ code: 'invalidTransition', params: { job: id, from: job.status, to } });
}

/** Completes a job that has no running or waiting copies. */
export function closeJob(draft: Draft, job: Job, status: 'Done' | 'Cancelled', at: number): void {
  draft.put('jobs', { ...job, status, held: false, completedAt: at });
  adjustOpenJobs(draft, job.printer, -1);
}
