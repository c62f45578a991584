/**
 * Command handlers for running prints: ending them, deducting their usage and updating their jobs. See
 * `start.ts` for starting one.
 */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { takePlateFromStack } from '../ejection/handlers.ts';
import type { Ejection } from '../ejection/schema.ts';
import { closeJob, jobForTransition, unassignSpools } from '../jobs/handlers.ts';
import { perTool, Tool } from '../jobs/materials.ts';
import type { Job, Print } from '../model.ts';
import { releasePrint, releaseWaiting, reserveWaiting } from '../jobs/reservations.ts';
import { holdFields, isOwned, staysOpen, waitingCopies } from '../jobs/schema.ts';
import { Mg } from '../quantities.ts';
import { accept, ById, command, edit, isResult, notFound, refuse } from '../handler.ts';
import { markUsed } from '../slots/slots.ts';
import { Id } from '../text.ts';
import { countedMg, expectedUsageMg, splitMg, withMaterialTotals } from './usage.ts';
import { UsageAllocation } from './allocation.ts';
import { recountJobs, withJob } from './assignment.ts';
import { bookUsage } from './booking.ts';
import { readingWhenEnded } from './checkpoint.ts';
import { lastPrintOf, runningPrints } from './lookup.ts';
import { durationByClock } from './duration.ts';
import { postPrints } from './posting.ts';
import { BadParts, finishParts, recountParts, SKIPPED } from './rejects.ts';
import { CONTROL_OFF, editConnection, occupyPlate } from '../machines/connected.ts';
import { type Attempt, type AttemptedPrint, hasLiveAttempt } from './schema.ts';
import { goodObjectsOn, otherJobsOn, withBadObjects } from './members.ts';

/** Returns the requested or only running print, or a refusal. */
export function runningPrint(draft: Draft, job: Job, requested: Id | undefined): Print | CommandResult {
  const running = runningPrints(draft, job);
  if (requested !== undefined) {
    const print = running.find(({ id }) => id === requested);
    return print ?? refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: requested } });
  }
  const [only, another] = running;
  if (only === undefined || another !== undefined)
    return refuse({ code: 'choiceRequired', params: { job: job.id, detail: 'print' } });
  return only;
}

/** What a print used since its last spool change, including what weighing has already deducted. */
const Usage = z.object({
  /** The total. What `materials` does not account for is split in proportion between the other materials. */
  usedMg: Mg.optional(),
  materials: perTool(
    z.object({
      tool: Tool,
      usedMg: Mg,
      estimated: z
        .boolean()
        .optional()
        .meta({ description: 'A better figure from the printer may replace it.' }),
    }),
  ).optional(),
});
type Usage = z.output<typeof Usage>;
type Outcome = Exclude<Print['outcome'], 'running' | 'unknown'>;

/**
 * Returns the usage by tool. Unless a person gives figures, a finished print used what was planned, and any
 * other print what has been counted so far.
 */
function usageByTool(
  print: Print,
  outcome: Outcome,
  { usedMg, materials: listed = [] }: Usage,
): ReadonlyMap<number, number> | CommandResult {
  const unknown = listed.find(({ tool }) => !print.materials.some((material) => material.tool === tool));
  if (unknown) return refuse({ code: 'noSuchTool', params: { job: print.job ?? '', tool: unknown.tool } });
  const usage = new Map(listed.map((material) => [material.tool, material.usedMg]));
  const others = print.materials.filter(({ tool }) => !usage.has(tool));
  const restMg = usedMg === undefined ? 0 : usedMg - sumBy(listed, 'usedMg');
  if (restMg < 0 || (restMg > 0 && others.length === 0))
    return refuse({ code: 'materialsConflict', params: { field: 'usedMg' } });
  const expected = others.map(expectedUsageMg);
  const unstated = outcome === 'done' ? expected : others.map(countedMg);
  const shares = usedMg === undefined ? unstated : splitMg(restMg, expected);
  others.forEach(({ tool }, position) => usage.set(tool, shares[position] ?? 0));
  return usage;
}

/**
 * Ends a job's print: books its usage, releases its reservations and frees the printer. Returns a refusal or null.
 * @param stated a person's figures, which outrank the print's `reading`
 */
export function endPrint(
  draft: Draft,
  print: Print,
  outcome: Outcome,
  stated: Usage,
  { at }: Meta,
): CommandResult | null {
  const usage = usageByTool(print, outcome, stated);
  if (isResult(usage)) return usage;
  const { printer, reading, materials } = print;
  const isStated = (tool: number) =>
    stated.usedMg !== undefined || stated.materials?.some((material) => material.tool === tool) === true;
  const sourceOf = (tool: number) =>
    stated.materials?.find((material) => material.tool === tool)?.estimated ? 'estimated' : 'entered';
  // If PrintRaft lost track of the print, only part of its file may have been printed, so the plan is just an
  // estimate.
  const isUnwatched = Boolean(print.attempt?.reason) && !print.recordOnly;
  const planned = outcome !== 'done' ? 'unknown' : isUnwatched ? 'estimated' : 'computed';
  const allocation = new UsageAllocation(draft, print);
  for (const material of materials) {
    const { tool } = material;
    releasePrint(draft, { materials: [material] });
    markUsed(draft, material.spool);
    const metered = reading?.usage.filter((figure) => figure.tool === tool) ?? [];
    if (metered.length > 0 && !isStated(tool)) allocation.addMetered(material, metered);
    else
      allocation.addStated(
        material,
        usage.get(tool) ?? 0,
        isStated(tool) ? sourceOf(tool) : planned,
        metered,
      );
  }
  const duration = reading?.duration ?? durationByClock(print, draft.get('jobs', print.job), at);
  occupyPlate(draft, printer, print.id);
  if (print.attempt === null || print.attempt.ejection?.source) takePlateFromStack(draft, printer);
  closePrint(
    draft,
    bookUsage(draft, print, { ...print, endedAt: at, outcome, duration }, allocation.figures),
  );
  return null;
}

const endByHand: typeof endPrint = (draft, print, outcome, stated, meta) => {
  const reading = readingWhenEnded(print, outcome === 'done');
  // The print ends when the printer was found to have left it, since the person may answer days later, and
  // after a weighing.
  const at = Math.min(meta.at, Math.max(print.startedAt + 1, print.attempt?.overAt ?? meta.at));
  return endPrint(draft, { ...print, reading }, outcome, stated, { ...meta, at });
};

/** Ends a print that never started, like an undone start. It leaves the plate and the spools' weights as they are. */
export function discardPrint(draft: Draft, print: Print): void {
  releasePrint(draft, print);
  const unused = print.materials.map((material) => ({
    ...material,
    usedMg: 0,
    plannedMg: 0,
    earlier: [],
    next: [],
  }));
  closePrint(draft, {
    ...print,
    ...withMaterialTotals(unused),
    endedAt: print.startedAt,
    outcome: 'cancelled',
  });
}

/**
 * The most uploads that may await deletion, so that the record of a printer that refuses every deletion does
 * not grow for ever.
 */
const MAX_OWED_FILES = 100;

const withoutUpload = ({ macros, maxHeightMm, ...kept }: Ejection) => ({ ...kept, addedText: '' });

function closePrint(draft: Draft, print: Print): void {
  const { attempt, printer } = print;
  edit(draft, 'printers', printer, { print: null });
  const emptied = attempt?.ejection && { ejection: withoutUpload(attempt.ejection) };
  draft.put('prints', { ...print, attempt: attempt && { ...attempt, ...emptied, state: 'ended' } });
  postPrints(draft);
  if (attempt !== null) scheduleFileDeletion(draft, printer, attempt.fileName);
}

/** Has the printer's owner delete an upload. */
export function scheduleFileDeletion(draft: Draft, printer: Id, name: string): void {
  const owed = draft.get('printers', printer)?.connection?.owedFiles ?? [];
  editConnection(draft, printer, { owedFiles: [...owed, name].slice(-MAX_OWED_FILES) });
}

export function editAttempt(draft: Draft, { id, attempt }: AttemptedPrint, fields: Partial<Attempt>): void {
  edit(draft, 'prints', id, { attempt: { ...attempt, ...fields } });
}

/** Returns a refusal if only the printer may report this print's outcome. */
export function checkSettleable(draft: Draft, { attempt, outside, printer }: Print): CommandResult | null {
  const isReported = attempt !== null && attempt.state !== 'unknown' && draft.settings.printerControl;
  return isReported || outside !== null ? refuse({ code: 'printerReports', params: { printer } }) : null;
}

/** Updates a job's status after one of its prints has ended. */
function updateJobStatus(draft: Draft, job: Job, at: number): void {
  if (job.running === 0 && waitingCopies(job) === 0 && !staysOpen(job)) closeJob(draft, job, 'Done', at);
  else draft.put('jobs', { ...job, status: job.running > 0 ? 'Running' : 'Queued' });
}

/**
 * Counts the bad parts of a mixed print. A number does not say whose parts are bad, so only none or all are
 * accepted.
 */
function finishMixed(
  draft: Draft,
  job: Job,
  id: Id,
  bad: z.output<typeof BadParts>,
  at: number,
): CommandResult {
  const print = draft.get('prints', id);
  if (print === undefined) return notFound('prints', id);
  if (bad.badParts > 0 && bad.badParts !== print.parts)
    return refuse({ code: 'whichParts', params: { print: id } });
  recountJobs(draft, print, withBadObjects(print, bad.badParts > 0 ? goodObjectsOn(print) : [], bad.reason));
  return recountParts(draft, job.id, at);
}

/** Counts the copy of a print that has just finished. */
export function finishCopy(
  draft: Draft,
  job: Job,
  print: Print,
  bad: z.output<typeof BadParts>,
  at: number,
): CommandResult {
  updateJobStatus(draft, { ...job, done: job.done + 1, running: job.running - 1 }, at);
  const skipped = Math.min(print.parts, print.reading?.skippedParts ?? 0);
  // A person's count of bad parts wins over the skipped parts, because they have seen the plate.
  const counted = bad.badParts === 0 && skipped > 0 ? { badParts: skipped, reason: SKIPPED } : bad;
  const result =
    print.members.length > 0
      ? finishMixed(draft, job, print.id, bad, at)
      : finishParts(draft, job, print, counted, at);
  completeCancellation(draft, print, at);
  return result;
}

/**
 * Returns the copy of a print that has just ended to the queue. The copy gets its reservation back, even if
 * that overbooks a spool.
 */
export function requeueCopy(draft: Draft, job: Job, print: Print, at: number): CommandResult {
  const next = {
    ...job,
    ...unassignSpools(draft, job, ({ retired }) => retired),
    running: job.running - 1,
    print: lastPrintOf(draft, job.id)?.id ?? null,
  };
  releaseWaiting(draft, job);
  reserveWaiting(draft, next);
  updateJobStatus(draft, next, at);
  const result = recountParts(draft, job.id, at);
  completeCancellation(draft, print, at);
  return result;
}

/** Closes a job whose cancellation was waiting for this print to stop. */
function completeCancellation(draft: Draft, print: Print, at: number): void {
  const job = draft.get('jobs', print.job);
  if (print.attempt?.cancelsJob !== true || job?.status !== 'Queued') return;
  releaseWaiting(draft, job);
  closeJob(draft, job, 'Cancelled', at);
}

/** Identifies a job's running print. `print` is required if several are running. */
export const ByPrint = ById.extend({ print: Id.optional() });

export const finishJob = command(
  {
    permission: 'prints.control',
    summary:
      "Mark a running copy as done and deduct the filament used. For a print that has ended, correct the print's outcome.",
    sets: ['jobs.status', 'jobs.done'],
  },
  ByPrint.extend({
    ...Usage.shape,
    ...BadParts.shape,
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Running'], 'Done', meta);
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    const refusal = checkSettleable(draft, print) ?? endByHand(draft, print, 'done', body, meta);
    if (refusal !== null) return refusal;
    return finishCopy(draft, job, print, body, meta.at);
  },
);

export const failJob = command(
  {
    permission: 'prints.control',
    summary: 'Mark a copy as failed. With `retry`, it is queued again.',
    sets: ['jobs.status', 'jobs.failed'],
  },
  ByPrint.extend({
    ...Usage.shape,
    /** Puts the copy back in the queue. */
    retry: z.boolean().default(true),
    reason: BadParts.shape.reason,
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Running'], 'Queued', meta);
    if (isResult(job)) return job;
    const print = runningPrint(draft, job, body.print);
    if (isResult(print)) return print;
    const refusal =
      checkSettleable(draft, print) ??
      endByHand(draft, { ...print, failureReason: body.reason }, 'failed', body, meta);
    if (refusal !== null) return refusal;
    if (body.retry || print.attempt?.cancelsJob)
      return requeueCopy(draft, { ...job, failed: job.failed + 1 }, print, meta.at);
    const after = { ...job, failed: job.failed + 1, running: job.running - 1 };
    if (job.copies === 1) {
      closeJob(draft, after, 'Cancelled', meta.at);
      return accept(job.id);
    }
    // A job for an order or for stock cannot drop a copy by itself, so it is put on hold instead.
    if (isOwned(job)) return requeueCopy(draft, { ...job, failed: after.failed, held: true }, print, meta.at);
    const next = { ...after, copies: job.copies - 1 };
    releaseWaiting(draft, job);
    reserveWaiting(draft, next);
    updateJobStatus(draft, next, meta.at);
    return recountParts(draft, job.id, meta.at, true);
  },
);

/**
 * Ends a print of a cancelled job, or asks its printer to stop. A print that was started outside PrintRaft
 * goes on without the job. Returns a refusal or null.
 */
function cancelPrint(draft: Draft, print: Print, usage: Usage, meta: Meta): CommandResult | null {
  if (print.outside !== null) {
    draft.put('prints', withJob(draft, print, null));
    return null;
  }
  if (!hasLiveAttempt(print) || print.attempt.state === 'unknown')
    return endByHand(draft, print, 'cancelled', usage, meta);
  if (print.attempt.state === 'uploading') discardPrint(draft, print);
  else if (draft.settings.printerControl)
    editAttempt(draft, print, {
      cancelRequested: true,
      cancelRequestedAt: print.attempt.cancelRequestedAt ?? meta.at,
      cancelsJob: true,
    });
  else return CONTROL_OFF;
  return null;
}

/** Cancels a job. If it is printing on connected printers, it stays Running until they have all stopped. */
export const cancelJob = command(
  {
    permission: 'jobs.submit',
    summary: 'Cancel a job and its running prints, except a mixed plate that other jobs need.',
    sets: ['jobs.status'],
  },
  ById.extend({
    /** Filament used by each running print. */
    used: z
      .array(Usage.extend({ print: Id }))
      .max(200, 'must be at most 200')
      .default([]),
  }),
  (draft, body, meta) => {
    const job = jobForTransition(draft, body.id, ['Queued', 'Running'], 'Cancelled', meta);
    if (isResult(job)) return job;
    const running = runningPrints(draft, job);
    const unknownPrint = body.used.find(({ print }) => !running.some(({ id }) => id === print));
    if (unknownPrint !== undefined)
      return refuse({ code: 'notOfJob', params: { job: job.id, kind: 'print', id: unknownPrint.print } });
    const shared = running.filter((print) => otherJobsOn(draft, print).length > 0).map(({ id }) => id);
    return cancelWithPrints(draft, job, body.used, meta, shared);
  },
);

/**
 * Cancels an open job.
 * @param kept prints that go on, and keep the job open until they end
 */
export function cancelWithPrints(
  draft: Draft,
  job: Job,
  used: readonly (Usage & Readonly<{ print: Id }>)[],
  meta: Meta,
  kept: readonly Id[] = [],
): CommandResult {
  for (const print of runningPrints(draft, job).filter(({ id }) => !kept.includes(id))) {
    const refusal = cancelPrint(draft, print, used.find((entry) => entry.print === print.id) ?? {}, meta);
    if (refusal !== null) return refusal;
  }
  releaseWaiting(draft, job);
  const next = {
    ...job,
    running: runningPrints(draft, job).length,
    print: lastPrintOf(draft, job.id)?.id ?? null,
  };
  if (next.running === 0) {
    closeJob(draft, next, 'Cancelled', meta.at);
    return accept(job.id);
  }
  const stopping = { ...next, ...unassignSpools(draft, job, ({ retired }) => retired), ...holdFields(true) };
  reserveWaiting(draft, stopping);
  draft.put('jobs', stopping);
  return recountParts(draft, job.id, meta.at);
}
