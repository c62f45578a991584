import type { Job, Print, Shop } from '#shared/domain/model.ts';
import { openJobsOf } from '#shared/domain/orders/progress.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { othersWaitingFor } from '#shared/domain/orders/shared-plates.ts';

/** The running prints that make parts of an order. Cancelling it can stop only those without `others`. */
export function runningPlatesOf(
  shop: Pick<Shop, 'jobs' | 'prints' | 'orders'>,
  order: Order,
): Readonly<{ print: Print; others: readonly Job[] }>[] {
  const own = order.items.flatMap((item) => openJobsOf(shop, item));
  const jobs = [...shop.jobs.values()];
  return [...shop.prints.values()].flatMap((print) => {
    const job = print.outcome === 'running' ? shop.jobs.get(print.job) : undefined;
    if (job === undefined) return [];
    const others = othersWaitingFor(jobs, print.id, order.id);
    if (own.includes(job)) return { print, others };
    const isAbandoned = shop.orders.get(job.order)?.state === 'cancelled';
    return own.some(({ coveredBy }) => coveredBy.includes(print.id))
      ? { print, others: isAbandoned ? others : [job, ...others] }
      : [];
  });
}
