/** A submitter's own jobs, and where each stands. */
import { awaitsApproval, isOnHold } from '#shared/domain/jobs/schema.ts';
import type { Job, Order, Shop } from '#shared/domain/model.ts';
import { partsToSlice } from '#shared/domain/orders/schema.ts';
import type { Library } from '#shared/domain/parts/plates.ts';
import { slicingStep } from '#shared/domain/slicing/tasks.ts';

export type Stage =
  'toSlice' | 'pending' | 'held' | 'queued' | 'printing' | 'ready' | 'declined' | 'cancelled';

export function stageOf(job: Job): Stage {
  if (job.status === 'Done') return 'ready';
  if (job.status === 'Cancelled') return job.approval === 'declined' ? 'declined' : 'cancelled';
  if (job.running > 0) return 'printing';
  if (awaitsApproval(job)) return 'pending';
  return isOnHold(job) ? 'held' : 'queued';
}

export function stageOfOrder(library: Library, order: Order): Stage {
  if (order.state === 'cancelled') return order.declineReason === null ? 'cancelled' : 'declined';
  if (order.state !== 'open') return 'ready';
  return slicingStep(library, order, order.items)?.code === 'toReview' ? 'pending' : 'toSlice';
}

const hasNoJob = (order: Order) =>
  order.items.some((item) => item.jobs.length === 0 || partsToSlice(order, item) > 0);

/** Their jobs, and their orders that have none. Newest first, so that each appears next to the button that sent it. */
export const ownWork = ({ jobs, orders }: Pick<Shop, 'jobs' | 'orders'>, person: string): (Job | Order)[] =>
  [...jobs.values(), ...[...orders.values()].filter(hasNoJob)]
    .filter(({ submittedBy }) => submittedBy === person)
    .sort((a, b) => b.createdAt - a.createdAt);
