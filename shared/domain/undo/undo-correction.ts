/**
 * Undoes a correction or an assignment of a print. Only the print must be unchanged: its spools, printer and jobs get
 * the difference, so later prints do not stand in the way.
 */
import { edit, refuse } from '../handler.ts';
import type { Activity, ActivityChange, Job, Print } from '../model.ts';
import { checkCopy, recountJobs } from '../prints/assignment.ts';
import { book } from '../prints/booking.ts';
import { findPrint } from '../prints/lookup.ts';
import { replan } from '../prints/rejects.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { isUnchanged } from '../activity/activity.ts';

export const isCorrection = (action: string) => action === 'print.correct' || action === 'print.assign';

/** Returns null on success, otherwise a refusal. */
export function undoCorrection(draft: Draft, { id, changes }: Activity, at: number): CommandResult | null {
  const change = changes.find(({ table }) => table === 'prints');
  const print = change && findPrint(draft, change.id);
  if (change === undefined || print === undefined)
    return refuse({ code: 'notUndoable', params: { activity: id } });
  const restored: Print = { ...print, ...change.before };
  const isMoved = restored.job !== print.job;
  const isRecounted = isMoved || restored.outcome !== print.outcome;
  const wasRejected = isRecounted && print.rejects.length > 0 && change.after?.rejects === undefined;
  const isResumed = print.outcome === 'running' && !isMoved;
  if (!isUnchanged(change, print) || wasRejected || isResumed)
    return refuse({ code: 'changedSince', params: { kind: 'print', id: print.id } });
  const refusal = checkCopy(draft, print, restored);
  if (refusal !== null) return refusal;
  const jobs = changes.filter((one) => one.table === 'jobs' && isUnchanged(one, draft.get('jobs', one.id)));
  if (isMoved) recountJobs(draft, print, restored);
  else book(draft, print, restored, restored.usage);
  for (const job of jobs) restoreUncounted(draft, job, at);
  return null;
}

/** Restores the fields of a job that do not follow from its prints. */
function restoreUncounted(draft: Draft, { id, before }: ActivityChange, at: number): void {
  const job = draft.get('jobs', id);
  if (job === undefined) return;
  const { held = job.held, parts = job.parts, copies = job.copies, completedAt }: Partial<Job> = before ?? {};
  replan(draft, job, { ...job, held, parts, copies }, at);
  if (completedAt && job.completedAt !== null) edit(draft, 'jobs', id, { completedAt });
}
