/** Counts an outside print as a copy of a job. Its usage is booked in the same way with or without one. */
import { distinct } from '../../lib/arrays.ts';
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { expectedParts, finishedOutcome } from '../jobs/parts.ts';
import { awaitsApproval, waitingCopies } from '../jobs/schema.ts';
import type { Job, Print } from '../model.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { findPrint, lastPrintOf } from './lookup.ts';
import { replan, SKIPPED } from './rejects.ts';

export const assignPrint = command(
  {
    permission: 'jobs.manage',
    summary: 'Count a print that was started outside PrintRaft as a copy of a job.',
    sets: ['prints.job'],
  },
  ById.extend({ job: Id.nullable().meta({ description: 'Null takes the print away from its job.' }) }),
  (draft, { id, job: jobId }) => {
    const print = findPrint(draft, id);
    if (print === undefined) return notFound('prints', id);
    if (print.outside === null) return refuse({ code: 'notOutside', params: { print: id } });
    if (print.job === jobId) return accept(id);
    const job = jobId === null ? null : (draft.get('jobs', jobId) ?? draft.getArchived('jobs', jobId));
    if (job === undefined) return notFound('jobs', jobId ?? '');
    const next = withJob(print, job);
    const refusal = checkCopy(draft, print, next);
    if (refusal !== null) return refusal;
    recountJobs(draft, print, next);
    return accept(id);
  },
);

/** Parts, good or bad, are counted for a job, so they do not follow the print to another. */
export const withJob = (print: Print, job: Job | null): Print => ({
  ...print,
  job: job?.id ?? null,
  parts: job?.partsPerPlate ?? print.parts,
  rejects: [],
  outcome: print.rejects.length > 0 ? 'done' : print.outcome,
});

/** Whether a print takes up one of its job's copies. */
const isCopy = ({ outcome }: Print): boolean => outcome === 'running' || outcome === 'done';

/** Returns a refusal if an outside print cannot have the job and the outcome of `next`, otherwise null. */
export function checkCopy(draft: Draft, print: Print, next: Print): CommandResult | null {
  const isMoved = print.job !== next.job;
  if (draft.get('prints', print.id) === undefined)
    return isMoved ? refuse({ code: 'printArchived', params: { print: print.id } }) : null;
  if (next.job === null) return null;
  const job = draft.get('jobs', next.job);
  if (job === undefined) return refuse({ code: 'jobEnded', params: { job: next.job } });
  if (!isCopy(next) || (!isMoved && isCopy(print))) return null;
  if (awaitsApproval(job)) return refuse({ code: 'unapproved', params: { job: job.id } });
  const isStopping = [...draft.printsOf(job.id)].some(
    ({ outcome, attempt }) => outcome === 'running' && attempt?.cancelsJob,
  );
  if (isStopping || (isMoved && job.status === 'Cancelled'))
    return refuse({ code: 'jobEnded', params: { job: job.id } });
  return waitingCopies(job) > 0 ? null : refuse({ code: 'noCopyLeft', params: { job: job.id } });
}

/** Stores an outside print whose job or outcome has changed, and updates the jobs' copies, parts and reservations. */
export function recountJobs(draft: Draft, before: Print, changed: Print): Print {
  const after = withSkippedParts(changed);
  draft.put('prints', after);
  for (const id of distinct([before.job, after.job].filter((job) => job !== null))) {
    const job = draft.get('jobs', id);
    if (job === undefined) continue;
    const added = (outcome: Print['outcome']) =>
      Number(after.job === id && after.outcome === outcome) -
      Number(before.job === id && before.outcome === outcome);
    const others = [...draft.printsOf(id)].filter((print) => print.id !== after.id);
    const losesParts = after.job === id && after.outcome === 'done' && after.rejects.length > 0;
    // As with our own prints, a stopped run puts the job on hold until a person decides whether to print it again.
    const hasStopped = before.outcome === 'running' && !isCopy(after);
    const counted: Job = {
      ...job,
      running: job.running + added('running'),
      done: job.done + added('done'),
      failed: job.failed + added('failed'),
      parts: job.parts ?? (losesParts ? expectedParts(job, others) : null),
      held: job.held || hasStopped,
      print: lastPrintOf(draft, id)?.id ?? null,
    };
    // The printer may report a finished print late, after its copy has been printed again.
    const copies = Math.max(job.copies, counted.done + counted.running);
    replan(draft, job, { ...counted, copies }, draft.at);
  }
  return after;
}

function withSkippedParts(print: Print): Print {
  const parts = Math.min(print.parts, print.reading?.skippedParts ?? 0);
  if (print.job === null || print.outcome !== 'done' || print.rejects.length > 0 || parts === 0) return print;
  const rejects = [{ parts, reason: SKIPPED }];
  return { ...print, rejects, outcome: finishedOutcome({ parts: print.parts, rejects }) };
}
