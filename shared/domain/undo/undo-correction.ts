/**
 * Undoes a correction, an assignment or an acceptance of a print. Only the print itself must be unchanged. Its spools,
 * printer and jobs are adjusted by the difference, so later prints are no obstacle.
 */
import { isSameValue } from '../canonical.ts';
import { edit, refuse } from '../handler.ts';
import type { Activity, ActivityChange, Job, Print } from '../model.ts';
import { checkMove, recountJobs } from '../prints/assignment.ts';
import { rebook } from '../prints/correction.ts';
import { cancelJob } from '../prints/handlers.ts';
import { viewIn } from '../jobs/figures.ts';
import { replan } from '../prints/rejects.ts';
import { isFullyShipped } from '../prints/substitutes.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { isUnchanged } from '../activity/activity.ts';

export const isCorrection = (action: string) =>
  ['print.correct', 'print.assign', 'print.accept'].includes(action);

/** Reverts the activity's change to its print. Returns null on success, otherwise a refusal. */
export function undoCorrection(draft: Draft, { id, changes }: Activity, meta: Meta): CommandResult | null {
  const change = changes.find(({ table }) => table === 'prints');
  const print = change && draft.getLiveOrArchived('prints', change.id);
  if (change === undefined || print === undefined)
    return refuse({ code: 'notUndoable', params: { activity: id } });
  const restored: Print = { ...print, ...change.before };
  const isMoved = restored.job !== print.job;
  const isRecounted = isMoved || restored.outcome !== print.outcome;
  const wasRejected = isRecounted && print.rejects.length > 0 && change.after?.rejects === undefined;
  const isRebooked = !isMoved && !isSameValue(restored, { ...print, substitute: restored.substitute });
  const isRunningAgain = print.outcome === 'running' && isRebooked;
  const isTooLate = restored.substitute && isFullyShipped(draft, print);
  if (!isUnchanged(change, print) || wasRejected || isRunningAgain || isTooLate)
    return refuse({ code: 'changedSince', params: { kind: 'print', id: print.id } });
  const jobs = changes.filter(
    (candidate) =>
      candidate.table === 'jobs' &&
      isUnchanged(candidate, viewIn(draft, draft.getLiveOrArchived('jobs', candidate.id))),
  );
  const refusal = isRebooked
    ? rebook(draft, print, restored, restored.usage, meta)
    : isMoved && checkMove(draft, print, restored);
  if (refusal) return refusal;
  if (!isRebooked) recountJobs(draft, print, restored);
  for (const job of jobs) restoreUncounted(draft, job, meta);
  return null;
}

/**
 * Restores the fields of a job that are not derived from its live prints. A job that the activity created, to
 * replace an archived job's parts, is cancelled.
 */
function restoreUncounted(draft: Draft, { id, before }: ActivityChange, meta: Meta): void {
  const job = draft.getLiveOrArchived('jobs', id);
  if (job === undefined) return;
  if (draft.get('jobs', id) === undefined) draft.updateArchived('jobs', job, { ...job, ...before });
  else if (before === null) cancelJob.handle(draft, { id, used: [] }, meta);
  else {
    const { held, heldBy, failedStarts, parts, copies, completedAt }: Job = { ...job, ...before };
    replan(draft, job, { ...job, held, heldBy, failedStarts, parts, copies }, meta.at);
    if (completedAt && job.completedAt !== null) edit(draft, 'jobs', id, { completedAt });
  }
}
