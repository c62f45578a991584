/** Counts a print as a copy of a job, when a person assigns an outside print or a print's outcome changes. */
import { distinct } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { expectedParts, finishedOutcome, jobPartsOn, jobRejectsOn } from '../jobs/parts.ts';
import { awaitsApproval, isOwned, waitingCopies } from '../jobs/schema.ts';
import { jobPlateWithFile } from '../jobs/plates.ts';
import type { Job, Print } from '../model.ts';
import { viewIn } from '../jobs/figures.ts';
import { libraryOf, partOf } from '../parts/plates.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { lastPrintOf } from './lookup.ts';
import { replan, SKIPPED } from './rejects.ts';
import { mixedContents, skippedObjectsOn, withBadObjects } from './members.ts';

export const assignPrint = command(
  {
    permission: 'jobs.manage',
    summary: 'Count a print that was started outside PrintRaft as a copy of a job.',
    sets: ['prints.job'],
  },
  ById.extend({ job: Id.nullable().meta({ description: 'Null takes the print away from its job.' }) }),
  (draft, { id, job: jobId }) => {
    const print = draft.getLiveOrArchived('prints', id);
    if (print === undefined) return notFound('prints', id);
    if (print.outside === null) return refuse({ code: 'notOutside', params: { print: id } });
    if (print.job === jobId) return accept(id);
    const job = jobId === null ? null : draft.getLiveOrArchived('jobs', jobId);
    if (job === undefined) return notFound('jobs', jobId ?? '');
    const next = withJob(draft, print, job);
    const refusal = checkMove(draft, print, next);
    if (refusal !== null) return refusal;
    recountJobs(draft, print, next);
    return accept(id);
  },
);

/**
 * The print, assigned to another job or to none. Its rejects were counted for the old job, so they are
 * dropped.
 */
export function withJob(draft: Draft, print: Print, job: Job | null): Print {
  const jobPlate = job && jobPlateWithFile(libraryOf(draft), job, print);
  return {
    ...print,
    job: job?.id ?? null,
    parts: jobPlate?.partsPerPlate ?? print.parts,
    members: [],
    ...(job && jobPlate?.member && mixedContents(draft, job, print)),
    estimateSeconds: print.estimateSeconds ?? jobPlate?.estimateSeconds ?? null,
    rejects: [],
    outcome: print.rejects.length > 0 ? 'done' : print.outcome,
  };
}

/** Whether a print takes up one of its job's copies. */
const isCopy = ({ outcome }: Print): boolean => outcome === 'running' || outcome === 'done';

/** Returns a refusal if an outside print cannot move to the job of `next`, otherwise null. */
export function checkMove(draft: Draft, print: Print, next: Print): CommandResult | null {
  if (draft.get('prints', print.id) === undefined)
    return refuse({ code: 'printArchived', params: { print: print.id } });
  if (next.job === null) return null;
  const job = draft.get('jobs', next.job);
  if (job === undefined) return refuse({ code: 'jobEnded', params: { job: next.job } });
  if (isOwned(job) && (partOf(draft, print, job.part)?.id ?? job.part) !== job.part)
    return refuse({ code: 'otherPart', params: { name: viewIn(draft, job).name } });
  if (!isCopy(next)) return null;
  if (awaitsApproval(job)) return refuse({ code: 'unapproved', params: { job: job.id } });
  const isStopping = [...draft.printsOf(job.id)].some(
    ({ outcome, attempt }) => outcome === 'running' && attempt?.cancelsJob,
  );
  if (isStopping || job.status === 'Cancelled') return refuse({ code: 'jobEnded', params: { job: job.id } });
  return waitingCopies(job) > 0 ? null : refuse({ code: 'noCopyLeft', params: { job: job.id } });
}

/**
 * Stores a print whose job or outcome has changed, and updates the jobs' copies, parts and reservations. The print and
 * its job may be archived.
 */
export function recountJobs(draft: Draft, before: Print, changed: Print): Print {
  const after = withSkippedParts(draft, changed);
  storePrint(draft, after);
  for (const id of distinct([before.job, after.job].filter((job) => job !== null))) {
    const job = draft.getLiveOrArchived('jobs', id);
    if (job === undefined) continue;
    const added = (count: (print: Print) => number) =>
      (after.job === id ? count(after) : 0) - (before.job === id ? count(before) : 0);
    const addedAs = (outcome: Print['outcome']) => added((print) => Number(print.outcome === outcome));
    const running = job.running + addedAs('running');
    const done = job.done + addedAs('done');
    // A print may turn out to be good after its copy has been printed again, so `copies` may have to grow.
    const copies = Math.max(job.copies, done + running);
    const counted = { ...job, running, done, copies, failed: job.failed + addedAs('failed') };
    const losesParts = after.job === id && after.outcome === 'done' && after.rejects.length > 0;
    const { partsPerPlate } = viewIn(draft, job);
    const hasOtherQuantity = before.job !== id && after.parts !== partsPerPlate;
    // A count of plates cannot express a partly bad plate, a spare one or another quantity, so the job then counts parts.
    const needsParts = job.parts === null && (losesParts || hasOtherQuantity || copies > job.copies);
    if (draft.get('jobs', id) === undefined)
      draft.updateArchived('jobs', job, {
        ...counted,
        parts: needsParts ? job.copies * partsPerPlate : job.parts,
        goodParts: Math.max(0, job.goodParts + added(jobPartsOn)),
        rejectedParts: Math.max(0, job.rejectedParts + added(jobRejectsOn)),
      });
    else {
      const others = [...draft.printsOf(id)].filter((print) => print.id !== after.id);
      const parts = needsParts ? expectedParts(viewIn(draft, job), others) : job.parts;
      replan(draft, job, { ...counted, parts, print: lastPrintOf(draft, id)?.id ?? null }, draft.at);
    }
  }
  return after;
}

/** Replaces a print, or appends a new version of an archived one. */
export function storePrint(draft: Draft, print: Print): void {
  const archived = draft.get('prints', print.id) ? undefined : draft.getArchived('prints', print.id);
  if (archived === undefined) draft.put('prints', print);
  else if (!isSameValue(archived, print)) draft.updateArchived('prints', archived, print);
}

function withSkippedParts(draft: Draft, print: Print): Print {
  const parts = Math.min(print.parts, print.reading?.skippedParts ?? 0);
  if (print.job === null || print.outcome !== 'done' || print.rejects.length > 0 || parts === 0) return print;
  if (print.members.length > 0) return withBadObjects(print, skippedObjectsOn(draft, print), SKIPPED);
  const rejects = [{ parts, reason: SKIPPED }];
  return { ...print, rejects, outcome: finishedOutcome({ parts: print.parts, rejects }) };
}
