/** Records that the person who sent a job has collected its parts. */
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import type { Draft } from '../state/draft.ts';
import { isHandedOver, isOwned, type Job } from './schema.ts';

export function setHandedOver(draft: Draft, job: Job, handedOverAt: number | null): void {
  if (draft.get('jobs', job.id)) edit(draft, 'jobs', job.id, { handedOverAt });
  else draft.updateArchived('jobs', job, { ...job, handedOverAt });
}

export const handOverJob = command(
  {
    permission: 'jobs.manage',
    summary: "Record that a finished job's parts have been collected. An order's parts are shipped instead.",
    sets: ['jobs.handedOverAt'],
  },
  ById,
  (draft, { id }, { at }) => {
    const job = draft.getLiveOrArchived('jobs', id);
    if (job === undefined) return notFound('jobs', id);
    if (isOwned(job)) return refuse({ code: 'ownedHandOver', params: { job: id } });
    if (job.status !== 'Done') return refuse({ code: 'notFinished', params: { job: id } });
    // The hand-over is never dated before the job's end, which another workstation's clock may have put in
    // the future.
    if (!isHandedOver(job)) setHandedOver(draft, job, Math.max(at, job.completedAt ?? at));
    return accept(id);
  },
);
