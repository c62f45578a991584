/** A submitter's own jobs, and where each stands. */
import { awaitsApproval, isOnHold } from '#shared/domain/jobs/schema.ts';
import type { Job, Shop } from '#shared/domain/model.ts';

export type Stage = 'pending' | 'held' | 'queued' | 'printing' | 'ready' | 'declined' | 'cancelled';

export function stageOf(job: Job): Stage {
  if (job.status === 'Done') return 'ready';
  if (job.status === 'Cancelled') return job.approval === 'declined' ? 'declined' : 'cancelled';
  if (job.running > 0) return 'printing';
  if (awaitsApproval(job)) return 'pending';
  return isOnHold(job) ? 'held' : 'queued';
}

/** Newest first, so that a job appears next to the button that sent it. */
export const ownJobs = (jobs: Shop['jobs'], person: string): Job[] =>
  [...jobs.values()].filter((job) => job.submittedBy === person).sort((a, b) => b.createdAt - a.createdAt);
