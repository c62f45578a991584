/** Adds, grows and shrinks the jobs that print for an order or for stock. They all count `parts`. */
import { sumBy } from '../../lib/arrays.ts';
import { accept, edit, refuse } from '../handler.ts';
import { closeJob, createJob } from '../jobs/handlers.ts';
import { expectedParts, resolveCopies } from '../jobs/parts.ts';
import { releaseWaiting } from '../jobs/reservations.ts';
import type { Job } from '../model.ts';
import type { PartChoice } from '../parts/schema.ts';
import { runningPrints } from '../prints/lookup.ts';
import { replan } from '../prints/rejects.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { jobInputsOf } from './choices.ts';

/** Drops the actor's principal, for actions that the shop takes by itself whoever's command caused them. */
export const asShop = (meta: Meta): Meta => ({
  ...meta,
  actor: { operator: meta.actor.operator, workstation: meta.actor.workstation },
});

/** The jobs that are open, and not waiting for their printers to stop so that they can be cancelled. */
export const liveJobs = (draft: Draft, ids: readonly Id[]): Job[] =>
  ids
    .flatMap((id) => draft.get('jobs', id) ?? [])
    .filter((job) => job.completedAt === null)
    .filter((job) => !runningPrints(draft, job).some(({ attempt }) => attempt?.cancelsJob));

/** The parts on the plates that are waiting or printing, including spares. */
export const comingParts = (draft: Draft, jobs: readonly Job[]) =>
  sumBy(jobs, (job) => expectedParts(job, [...draft.printsOf(job.id)]) - job.goodParts);

/** The good parts that a job still has to print. */
const owedParts = (draft: Draft, job: Job) =>
  job.parts === null ? comingParts(draft, [job]) : Math.max(0, job.parts - job.goodParts);

export type JobRequest = Readonly<{
  choice: PartChoice;
  inputs: Partial<Pick<Job, 'customer' | 'dueAt' | 'orderDueAt' | 'approval'>> & Pick<Job, 'priority'>;
  owner: Partial<Pick<Job, 'order' | 'stockKey' | 'submittedBy'>>;
}>;

/**
 * Makes sure that at least `needed` more parts get printed, by growing the last of `jobs` or adding one.
 * @returns the id of that job, a refusal, or null if there was nothing to do
 */
export function growJobs(
  draft: Draft,
  jobs: readonly Job[],
  needed: number,
  { choice, inputs, owner }: JobRequest,
  meta: Meta,
): CommandResult | null {
  const lacking = needed - sumBy(jobs, (job) => owedParts(draft, job));
  if (lacking <= 0) return null;
  const last = jobs.at(-1);
  if (last !== undefined) {
    const parts = last.goodParts + owedParts(draft, last) + lacking;
    const copies = resolveCopies({ parts }, last, [...draft.printsOf(last.id)]);
    return typeof copies === 'number' ? replan(draft, last, { ...last, parts }, meta.at) : refuse(copies);
  }
  const body = createJob.schema.safeParse({ ...jobInputsOf(draft, choice), ...inputs, parts: lacking }).data;
  if (body === undefined) return refuse({ code: 'tooManyPlates', params: { copies: lacking } });
  const created = createJob.handle(draft, body, meta);
  return created.ok ? edit(draft, 'jobs', created.id, owner) : created;
}

/** Drops the waiting plates that `needed` more parts do not call for. Running prints go on. */
export function shrinkJobs(draft: Draft, jobs: readonly Job[], needed: number): void {
  const printing = sumBy(jobs, 'runningParts');
  let unstarted = Math.max(0, needed - printing);
  for (const job of jobs) {
    const own = job.runningParts;
    const share = Math.min(Math.max(0, needed), own + unstarted);
    if (share < owedParts(draft, job)) setOwedParts(draft, job, share);
    unstarted = Math.max(0, unstarted + own - comingParts(draft, liveJobs(draft, [job.id])));
  }
}

function setOwedParts(draft: Draft, job: Job, owed: number): CommandResult {
  const parts = job.goodParts + owed;
  // A running print keeps its job open. If it fails, the job is shrunk again.
  if (parts > 0 || job.running > 0)
    return replan(draft, job, { ...job, parts: Math.max(parts, Math.min(1, job.runningParts)) }, draft.at);
  releaseWaiting(draft, job);
  closeJob(draft, job, 'Cancelled', draft.at);
  return accept(job.id);
}
