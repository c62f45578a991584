/** Queue order: priority, then due date, then creation order, unless a job was moved. */
import type { Job } from '../model.ts';
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { byId, Id } from '../text.ts';

type QueuePosition = Pick<Job, 'id' | 'priority' | 'orderDueAt' | 'rank'>;

/** Compares jobs so that the one to print next comes first. */
export function inQueueOrder(job: QueuePosition, other: QueuePosition): number {
  if (job.priority !== other.priority) return other.priority - job.priority;
  const due = job.orderDueAt ?? Infinity;
  const otherDue = other.orderDueAt ?? Infinity;
  if (due !== otherDue) return due - otherDue;
  return job.rank - other.rank || byId(job.id, other.id);
}

/**
 * Moves a job in front of `before`, adopting its priority and sort date. Null moves it to the end of its own
 * priority.
 */
export const moveJob = command(
  {
    permission: 'jobs.manage',
    summary: 'Move a job ahead of another, or to the end of its priority group (before: null).',
    sets: ['jobs.rank'],
    batchable: false,
  },
  ById.extend({ before: Id.nullable() }),
  (draft, { id, before }) => {
    const job = draft.get('jobs', id);
    if (job === undefined)
      return draft.getArchived('jobs', id)
        ? refuse({ code: 'notInQueue', params: { job: id } })
        : notFound('jobs', id);
    const others = [...draft.openJobs()].filter((other) => other.id !== id).sort(inQueueOrder);
    if (job.completedAt !== null) return refuse({ code: 'notInQueue', params: { job: id } });
    if (before === id) return accept(id);
    if (before === null) {
      const last = others.filter(({ priority }) => priority === job.priority).at(-1);
      if (last === undefined || inQueueOrder(last, job) < 0) return accept(id);
      draft.put('jobs', { ...job, orderDueAt: last.orderDueAt, rank: last.rank + 1 });
      return accept(id);
    }
    const index = others.findIndex((other) => other.id === before);
    const next = others[index];
    if (next === undefined)
      return draft.getLiveOrArchived('jobs', before)
        ? refuse({ code: 'notInQueue', params: { job: before } })
        : notFound('jobs', before);
    const previous = others[index - 1];
    const { priority, orderDueAt } = next;
    const lower = previous !== undefined && sameGroup(previous, next) ? previous.rank : next.rank - 2;
    const rank = (lower + next.rank) / 2;
    if (lower < rank && rank < next.rank) {
      draft.put('jobs', { ...job, priority, orderDueAt, rank });
      return accept(id);
    }
    // No rank is left between the two, so shift the following jobs.
    draft.put('jobs', { ...job, priority, orderDueAt, rank: lower + 1 });
    let floor = lower + 1;
    for (const follower of others.slice(index)) {
      if (!sameGroup(follower, next) || follower.rank > floor) break;
      floor += 1;
      draft.shift({ ...follower, rank: floor });
    }
    return accept(id);
  },
);

function sameGroup(job: Job, other: Job): boolean {
  return job.priority === other.priority && job.orderDueAt === other.orderDueAt;
}
