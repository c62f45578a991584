/** Finds the jobs that print for an order or for stock. */
import { isOwned, type Job } from '../jobs/schema.ts';
import { runningPrints } from '../prints/lookup.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { type Share, sharesOf } from '../jobs/parts.ts';
import type { Print } from '../model.ts';
import { getPart } from '../parts/plates.ts';
import { partMadeBy } from '../prints/substitutes.ts';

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

/**
 * What a print makes of one part, and the job that those pieces are for, if any. `isStarter` says that this
 * job started the print.
 */
export type Yield = Readonly<{ print: Share; part: Id | null; job: Job | undefined; isStarter: boolean }>;

/** What a print makes, for each of its parts. Empty unless the print is for an order or for stock. */
export function yieldsOf(draft: Draft, print: Print): Yield[] {
  const starter = findOwnedJob(draft, print.job);
  if (starter === undefined) return [];
  if (print.members.length === 0)
    return [{ print, part: partMadeBy(draft, print, starter), job: starter, isStarter: true }];
  return sharesOf(print).map((share) => {
    const part = getPart(draft, share.part)?.id ?? null;
    const job = findOwnedJob(draft, share.job);
    // A member's job may have moved to a new version of the part since, if it has printed nothing itself.
    // These pieces are then not for that job.
    const isForPart = getPart(draft, job?.part)?.id === part;
    return { print: share, part, job: isForPart ? job : undefined, isStarter: share.job === print.job };
  });
}
