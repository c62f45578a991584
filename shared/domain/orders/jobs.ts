/** Adds, sizes and closes the jobs that print for an order or for stock. They all count `parts`. */
import { isSameValue } from '../canonical.ts';
import { edit, refuse } from '../handler.ts';
import { closeJob, createJob } from '../jobs/handlers.ts';
import { countParts } from '../jobs/parts.ts';
import { releaseWaiting } from '../jobs/reservations.ts';
import type { Job } from '../model.ts';
import type { PartChoice } from '../parts/schema.ts';
import { runningPrints } from '../prints/lookup.ts';
import { replan } from '../prints/rejects.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { jobInputsOf } from './choices.ts';
import { colouredAs } from './job-colours.ts';

/** Drops the actor's principal, for actions that the shop takes by itself whoever's command caused them. */
export const asShop = (meta: Meta): Meta => ({
  ...meta,
  actor: { operator: meta.actor.operator, workstation: meta.actor.workstation },
});

/** Whether the job is open, and not waiting for its printers to stop so that it can be cancelled. */
export const isLive = (draft: Draft, job: Job) =>
  job.completedAt === null &&
  (job.running === 0 || !runningPrints(draft, job).some(({ attempt }) => attempt?.cancelsJob));

export const liveJobs = (draft: Draft, ids: readonly Id[]): Job[] =>
  ids.flatMap((id) => draft.get('jobs', id) ?? []).filter((job) => isLive(draft, job));

export function addJob(
  draft: Draft,
  choice: PartChoice,
  inputs: Partial<Pick<Job, 'customer' | 'dueAt' | 'orderDueAt' | 'approval' | 'priority'>> & {
    parts: number;
  },
  owner: Partial<Pick<Job, 'order' | 'stockKey' | 'submittedBy'>>,
  meta: Meta,
): CommandResult {
  const body = createJob.schema.safeParse({ ...jobInputsOf(draft, choice), ...inputs }).data;
  if (body === undefined) return refuse({ code: 'tooManyPlates', params: { copies: inputs.parts } });
  const created = createJob.handle(draft, body, meta);
  const job = created.ok ? draft.get('jobs', created.id) : undefined;
  return job ? edit(draft, 'jobs', job.id, { ...owner, ...colouredAs(draft, job, choice) }) : created;
}

/** What a job has left to do. Its own finished parts that are still on a printer are `uncollected`. */
type Task = Readonly<{ lacks: number; uncollected: number; toPrint: number; coveredBy: Id[] }>;

/** Makes the job wait with `toPrint` parts. */
export function sizeJob(draft: Draft, job: Job, { lacks, uncollected, toPrint, coveredBy }: Task): void {
  const planned = job.goodParts + job.runningParts + toPrint;
  const parts = Math.max(job.goodParts - uncollected + lacks, toPrint > 0 ? planned : 1);
  resize(draft, job, { parts, coveredParts: Math.max(0, parts - planned), coveredBy });
}

function resize(draft: Draft, job: Job, size: Pick<Job, 'parts' | 'coveredParts' | 'coveredBy'>): void {
  const isSame = size.parts === job.parts && size.coveredParts === job.coveredParts;
  if (!isSame) replan(draft, job, { ...job, ...size }, draft.at);
  else if (!isSameValue(size.coveredBy, job.coveredBy)) draft.put('jobs', { ...job, ...size });
}

/**
 * Ends a job that has nothing left to do. A running print keeps it open.
 * @param filled how many parts it was for, at most, if they have all arrived. 0 if they are no longer wanted.
 */
export function endJob(draft: Draft, job: Job, filled: number): void {
  const started = job.goodParts + job.runningParts;
  const parts = Math.max(1, Math.min(job.parts ?? started, filled || started));
  const size = { parts, coveredParts: Math.max(0, parts - started), coveredBy: [] };
  if (job.running > 0) return resize(draft, job, size);
  releaseWaiting(draft, job);
  if (filled === 0 && job.goodParts === 0) return closeJob(draft, job, 'Cancelled', draft.at);
  closeJob(draft, countParts({ ...job, ...size }, [...draft.printsOf(job.id)], draft.at), 'Done', draft.at);
}
