/**
 * Command handlers for jobs. A job goes from Queued to Running while a copy prints, then back to Queued, or
 * to Done after the last copy. It can be Cancelled while queued or running. Waiting copies reserve filament
 * (`reservations.ts`); `../prints/` handles the printing.
 */
import { z } from 'zod';
import { fullMaterial } from '../filaments/materials.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../canonical.ts';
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
import { holdFields, isOwned, jobViewFields, staysOpen, storedJob, waitingCopies } from './schema.ts';
import type { Job, JobStatus, JobView, Spool } from '../model.ts';
import { copyMgOn, availableOn, releaseWaiting, tryReserve, waitingReservations } from './reservations.ts';
import { type MaterialFields, MaterialsInput, resolveMaterials, withMaterials } from './materials.ts';
import { Copies, Parts, Timestamp } from '../quantities.ts';
import { viewIn, withFigures } from './figures.ts';
import { lookUpPart, libraryOf } from '../parts/plates.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  forbidden,
  notFound,
  refuse,
  retired,
} from '../handler.ts';
import { Id } from '../text.ts';
import { checkFilesExist, resolveFiles, withCurrentPlate, withPrintersPlate } from './files.ts';
import { differOnlyInColour, followShopColourRule, releaseColours, resolveColours } from './colours.ts';
import { askedMaterials } from './plates.ts';
import { resolveCopies } from './parts.ts';
import { checkJobAccess } from './access.ts';
import { actorCan, isFromV1, needsApproval } from '../access/actor.ts';
import { isSamePlate } from '../parts/schema.ts';
import { markQueued } from '../files/handlers.ts';

/** Base of the ranks given to new jobs, which follow the order of the log. */
const FIRST_RANK = 2 ** 42;
/** Gives each job in a batch its own rank. Must exceed `MAX_BATCH`. */
const RANKS_PER_ENTRY = 1_024;
const newRank = ({ index, position = 0 }: Meta) => FIRST_RANK + index + position / RANKS_PER_ENTRY;

type JobInputs = Omit<NewRecord<typeof jobViewFields>, 'id' | 'createdAt' | 'rank'>;

const JobEdit = editSchema(jobViewFields).extend({
  materials: MaterialsInput.optional(),
  anyColour: z.boolean().nullable().optional().meta({
    description:
      "True lets the next copy start in any colour, and later copies keep that colour. False requires the job's colours. Null follows the shop's setting.",
  }),
});

/** Fields that can follow from a file or from other fields have no default, so that we can tell if they were given. */
const NewJob = createSchema(jobViewFields)
  .extend(
    JobEdit.pick({
      file: true,
      weightMg: true,
      materials: true,
      anyColour: true,
      copies: true,
      partsPerPlate: true,
      printerModel: true,
      nozzleUm: true,
      estimateSeconds: true,
    }).shape,
  )
  .extend({
    // These three let an import keep a job's restrictions and its place in the queue.
    approval: z.enum(['pending', 'approved']).nullable().optional(),
    recordOnly: z.boolean().optional(),
    orderDueAt: Timestamp.nullable().optional().meta({ description: 'The date to sort by, if not `dueAt`.' }),
    awaitedPart: Id.optional().meta({
      description:
        'For imports: the part of a job whose file is not in the library. The job gets the file once that is added.',
    }),
    anyway: z.boolean().optional().meta({
      description: 'Reserves the assigned spools even if that leaves jobs ahead of this one short.',
    }),
  });

export const createJob = command(
  { permission: 'jobs.submit', summary: 'Add a job to the queue and reserve its filament.' },
  NewJob,
  (draft, { id, anyway, anyColour, awaitedPart, ...body }, meta) => {
    if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
    if ((anyway === true || body.priority > 0) && !actorCan(draft, meta, 'jobs.manage'))
      return forbidden('jobs.manage');
    if (body.approval === 'approved' && !actorCan(draft, meta, 'jobs.approve'))
      return forbidden('jobs.approve');
    if (awaitedPart !== undefined && !actorCan(draft, meta, 'data.import')) return forbidden('data.import');
    const awaited = awaitedPart === undefined ? undefined : lookUpPart(draft, { part: awaitedPart });
    if (awaited !== undefined && 'code' in awaited) return refuse(awaited);
    const inputs = resolveFiles(draft, body);
    if ('code' in inputs) return refuse(inputs);
    const { file, fileId = null, plateIndex = null } = inputs;
    if (file === undefined) return refuse({ code: 'noFile', params: {} });
    const materials = resolveMaterials(inputs);
    if ('code' in materials) return refuse(materials);
    const request = { anyColour, colour: body.colour, materials: body.materials && inputs.materials };
    const colours = resolveColours(draft, { ...materials, fileId, plateIndex }, request);
    const part = inputs.part ?? awaited?.part.id ?? null;
    return addJob(draft, id, { ...inputs, ...colours, file, part }, meta, anyway);
  },
);

function addJob(
  draft: Draft,
  requestedId: Id | undefined,
  inputs: JobInputs,
  meta: Meta,
  anyway = false,
): CommandResult {
  const { at, actor } = meta;
  const { orderDueAt = inputs.dueAt } = inputs;
  const copies = resolveCopies(inputs);
  if (typeof copies !== 'number') return refuse(copies);
  const isUnreviewed = draft.settings.approvalRequired && draft.get('parts', inputs.part)?.unreviewed;
  const given = newRecord(jobViewFields, {
    ...inputs,
    name: inputs.name ?? inputs.file,
    copies,
    id: '',
    createdAt: at,
    submittedBy: actor.principal && 'id' in actor.principal ? actor.principal.id : null,
    approval: needsApproval(draft, meta) ? 'pending' : (inputs.approval ?? (isUnreviewed ? 'pending' : null)),
    recordOnly: isFromV1(meta) || inputs.recordOnly,
    // An early due date must not let a submitter jump the queue.
    orderDueAt: actorCan(draft, meta, 'jobs.manage') ? orderDueAt : null,
    rank: newRank(meta),
  });
  const job = withPrintersPlate(draft, withFigures(libraryOf(draft), given));
  const refusal = checkAssignment(draft, job) ?? tryReserve(draft, job, { anyway });
  if (refusal !== null) return refusal;
  const id = requestedId ?? draft.newId('jobs');
  draft.put('jobs', followShopColourRule(draft, { ...job, id }));
  adjustOpenJobs(draft, job.printer, 1);
  if (draft.submitter === null) markQueued(draft, given);
  return accept(id);
}

/** Returns a refusal if the job cannot have its file, printer or spools, otherwise null. */
function checkAssignment(draft: Draft, job: Job): CommandResult | null {
  const { printer, materials } = job;
  if (job.recordOnly && job.part !== null) return refuse({ code: 'recordOnly', params: {} });
  const assigned = printer === null ? null : draft.get('printers', printer);
  if (assigned === undefined) return notFound('printers', printer ?? '');
  for (const { spool } of materials)
    if (spool !== null && draft.get('spools', spool) === undefined) return notFound('spools', spool);
  return assigned?.retired === true ? retired('printers', assigned.id) : null;
}

export function adjustOpenJobs(draft: Draft, printer: Id | null, by: 1 | -1): void {
  const record = draft.get('printers', printer);
  if (record !== undefined) draft.put('printers', { ...record, openJobs: record.openJobs + by });
}

/**
 * Duplicates a job, with the plates that its part has now. If an assigned spool is retired or has too little
 * left, the new job requires that spool's material and colour instead.
 */
export const repeatJob = command(
  {
    permission: 'jobs.submit',
    summary: 'Duplicate a job. `id` in the body is the ID of the new job.',
    route: { creates: true, idField: 'job' },
    batchable: false,
  },
  z.object({ id: Id.optional(), job: Id, copies: Copies.optional(), parts: Parts.optional() }),
  (draft, { id, job: originalId, ...amount }, meta) => {
    if (id !== undefined && draft.isTaken('jobs', id)) return duplicateId('jobs', id);
    const original = draft.getLiveOrArchived('jobs', originalId);
    if (original === undefined) return notFound('jobs', originalId);
    // The repeat is not for the original's order or stock, so it also moves to the latest version of the
    // part.
    const job = withCurrentPlate(draft, { ...viewIn(draft, original), order: null, stockKey: null });
    const priority = actorCan(draft, meta, 'jobs.manage') ? job.priority : Math.min(job.priority, 0);
    const parts = amount.parts ?? (amount.copies === undefined ? job.parts : null);
    const copies = resolveCopies({ ...amount, parts }, { ...job, coveredParts: 0 });
    if (typeof copies !== 'number') return refuse(copies);
    const inputs = { ...job, copies, parts, priority, dueAt: null };
    const queued = { ...job, priority, id: '', orderDueAt: null, rank: newRank(meta) };
    const materials = unassignSpools(
      draft,
      { ...job, materials: askedMaterials(job) },
      (spool, mg) => spool.retired || availableOn(draft, spool, queued) < inputs.copies * mg,
    );
    const printer = draft.get('printers', job.printer);
    return addJob(
      draft,
      id,
      {
        ...inputsOf(jobViewFields, inputs),
        ...materials,
        name: job.name,
        namedPlate: job.namedPlate,
        anyColour: job.anyColour,
        ownColourRule: job.ownColourRule,
        recordOnly: job.recordOnly,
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
      const spool = draft.get('spools', entry.spool);
      const filament = spool && draft.get('filaments', spool.filament);
      if (!spool || !filament || !isUnusable(spool, copyMgOn(job, spool.id))) return entry;
      return {
        ...entry,
        spool: null,
        material: fullMaterial(filament),
        colour: filament.colour,
        colourRequired: true,
      };
    }),
  );
}

/** The fields that an edit would change. */
const changedFields = (fields: Partial<JobView>, job: JobView) =>
  fieldNames(jobViewFields).filter(
    (name) => fields[name] !== undefined && !isSameValue(fields[name], job[name]),
  );

const isResized = (
  job: Job,
  { parts = job.parts, copies = job.copies }: Partial<Pick<Job, 'parts' | 'copies'>>,
) => parts !== job.parts || copies !== job.copies;

export const editJob = command(
  {
    permission: 'jobs.submit',
    summary: 'Update a job. Of its filament settings, only colours can change while it is printing.',
  },
  JobEdit,
  (draft, { id, anyColour, ...body }, meta) => {
    const job = viewIn(draft, draft.getLiveOrArchived('jobs', id));
    if (job === undefined) return notFound('jobs', id);
    const denied = checkJobAccess(draft, job, meta);
    if (denied !== null) return denied;
    const mayReorder = actorCan(draft, meta, 'jobs.manage');
    if (!mayReorder && (body.priority ?? job.priority) > job.priority) return forbidden('jobs.manage');
    if (isOwned(job) && isResized(job, body)) return refuse({ code: 'ownedJob', params: { job: id } });
    const fields = resolveFiles(draft, body, job);
    if ('code' in fields) return refuse(fields);
    const materials = resolveMaterials(fields, job);
    if ('code' in materials) return refuse(materials);
    const { fileId = job.fileId, plateIndex = job.plateIndex } = fields;
    const request = { anyColour, colour: body.colour, materials: body.materials && fields.materials };
    const colours = resolveColours(draft, { ...materials, fileId, plateIndex }, request, job);
    const before = draft.get('jobs', id);
    const queueDate = mayReorder ? {} : { orderDueAt: job.orderDueAt };
    const result = updateJob(draft, job, { ...fields, ...colours, ...queueDate }, meta);
    const edited = draft.get('jobs', id);
    // Even an edit that completes the job needs approval, since rejecting a part would reopen the job.
    const needsReview =
      result.ok && edited !== before && job.completedAt === null && needsApproval(draft, meta);
    return needsReview && edited ? setApproval(draft, edited, 'pending') : result;
  },
);

/** Puts back the values that an edit replaced. Unlike `editJob`, it takes nothing from the job's file. */
export function revertJobEdit(draft: Draft, id: Id, before: Partial<JobView>, meta: Meta): CommandResult {
  const job = viewIn(draft, draft.getLiveOrArchived('jobs', id));
  if (job === undefined) return notFound('jobs', id);
  const fields: Partial<JobView> = Object.fromEntries(
    Object.entries(before).filter(
      ([name]) => name in JobEdit.shape || name === 'ownColourRule' || name === 'askedColours',
    ),
  );
  const restored = { ...job, ...fields };
  const missing = checkFilesExist(draft, restored);
  if (missing !== null) return refuse(missing);
  return updateJob(draft, job, restored.parts === null ? fields : { ...fields, copies: undefined }, meta);
}

function updateJob(draft: Draft, job: JobView, given: Partial<JobView>, meta: Meta): CommandResult {
  const { id } = job;
  const { part = job.part, file = job.file } = given;
  const fields = { ...given, name: part === null ? file : (draft.get('parts', part)?.name ?? job.name) };
  if (draft.get('jobs', id) === undefined) return editArchivedJob(draft, job, fields);
  const changed = changedFields(fields, job);
  const needsOpenJob = changed.some((name) =>
    ['printing', 'finished'].includes(jobViewFields[name].lockedWhen ?? ''),
  );
  const next = withFigures(libraryOf(draft), { ...job, ...omitUndefined(withQueueDate(job, fields)) });
  if (!needsOpenJob) return edit(draft, 'jobs', id, storedJob(next));
  if (job.completedAt !== null) return refuse({ code: 'jobEnded', params: { job: id } });
  const isRecoloured = differOnlyInColour(job.materials, fields.materials ?? job.materials);
  const locked = changed.find(
    (name) =>
      jobViewFields[name].lockedWhen === 'printing' &&
      !(isRecoloured && (name === 'materials' || name === 'colour')),
  );
  if (locked !== undefined && job.running > 0)
    return refuse({ code: 'running', params: { job: id, field: locked } });
  const copies = resolveCopies(fields, job, [...draft.printsOf(id)]);
  if (typeof copies !== 'number') return refuse(copies);
  const edited = { ...next, copies };
  const hasSamePlate = edited.printer === job.printer && isSamePlate(edited, job);
  return replaceJob(draft, job, hasSamePlate ? edited : withPrintersPlate(draft, edited), meta);
}

/** A new due date also resets the date that the queue sorts by, unless `fields` sets that too. */
function withQueueDate(job: Job, fields: Partial<JobView>): Partial<JobView> {
  const { dueAt } = fields;
  return dueAt === undefined || dueAt === job.dueAt ? fields : { orderDueAt: dueAt, ...fields };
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
  // An undo may bring back colours from before the shop's setting changed.
  draft.put('jobs', followShopColourRule(draft, edited));
  if (waitingCopies(edited) === 0 && edited.running === 0 && !staysOpen(edited))
    closeJob(draft, edited, 'Done', at);
  return accept(job.id);
}

/** Only descriptive fields of an archived job can be edited. */
function editArchivedJob(draft: Draft, job: JobView, fields: Partial<JobView>): CommandResult {
  const { id } = job;
  const changed = changedFields(fields, job);
  if (changed.some((name) => jobViewFields[name].lockedWhen !== undefined))
    return refuse({ code: 'jobEnded', params: { job: id } });
  if (changed.length > 0)
    draft.updateArchived('jobs', job, withFigures(libraryOf(draft), { ...job, ...omitUndefined(fields) }));
  return accept(id);
}

export const holdJob = command(
  { permission: 'jobs.manage', summary: 'Put a job on hold, or release it.', sets: ['jobs.held'] },
  ById.extend({ held: z.boolean() }),
  (draft, { id, held }) => {
    const job = draft.getLiveOrArchived('jobs', id);
    if (job === undefined) return notFound('jobs', id);
    if (job.completedAt !== null) return refuse({ code: 'jobEnded', params: { job: id } });
    return job.held === held ? accept(id) : edit(draft, 'jobs', id, holdFields(held));
  },
);

/** Changes a job's approval, and reserves or releases its filament to match. */
export function setApproval(draft: Draft, job: Job, approval: Job['approval']): CommandResult {
  releaseWaiting(draft, job);
  return tryReserve(draft, { ...job, approval }) ?? edit(draft, 'jobs', job.id, { approval });
}

/** Returns the job if the actor may change it and its status is in `from`, otherwise a refusal. */
export function jobForTransition(
  draft: Draft,
  id: Id,
  from: readonly JobStatus[],
  to: JobStatus,
  meta: Meta,
): Job | CommandResult {
  const job = draft.getLiveOrArchived('jobs', id);
  if (job === undefined) return notFound('jobs', id);
  if (from.includes(job.status)) return checkJobAccess(draft, job, meta) ?? job;
  return refuse({ code: 'invalidTransition', params: { job: id, from: job.status, to } });
}

/** Completes a job that has no running or waiting copies. */
export function closeJob(draft: Draft, job: Job, status: 'Done' | 'Cancelled', at: number): void {
  const ended: JobView = {
    ...viewIn(draft, releaseColours(draft, job)),
    status,
    runningParts: 0,
    coveredBy: [],
    held: false,
    completedAt: at,
  };
  draft.put('jobs', withFigures(libraryOf(draft), ended));
  adjustOpenJobs(draft, job.printer, -1);
}
