/** Finds the jobs that print for an order or for stock. */
import { isOwned, type Job } from '../jobs/schema.ts';
import { runningPrints } from '../prints/lookup.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/** The job, even if it is archived, provided that it prints for an order or for stock. */
export function findOwnedJob(draft: Draft, id: Id | null): Job | undefined {
  const job = draft.getLiveOrArchived('jobs', id);
  return job && isOwned(job) ? job : undefined;
}

/** Whether the job is open, and not waiting for its printers to stop so that it can be cancelled. */
export const isLive = (draft: Draft, job: Job) =>
  job.completedAt === null &&
  (job.running === 0 || !runningPrints(draft, job).some(({ attempt }) => attempt?.cancelsJob));

export const liveJobs = (draft: Draft, ids: readonly Id[]): Job[] =>
  ids.flatMap((id) => draft.get('jobs', id) ?? []).filter((job) => isLive(draft, job));
