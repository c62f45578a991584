/** When an order will be ready, whether that is too late, and what is in the way. */
import type { Job, Shop } from '../domain/model.ts';
import { hasUnknownSku, missingParts, neededParts, type Order } from '../domain/orders/schema.ts';
import { titleOf } from '../domain/catalogue/title.ts';
import type { Library } from '../domain/parts/plates.ts';
import { slicingStep } from '../domain/slicing/tasks.ts';
import { type Id } from '../domain/text.ts';
import { distinct, sumBy } from '../lib/arrays.ts';
import type { Forecast } from './forecast.ts';
import { AT_RISK_MS, type Obstacle, type Outlook } from './outlook.ts';

/** Why an open order has no expected finish. `missing` parts are in no job. */
export type OrderObstacle = Readonly<
  | { code: 'unknownSku'; names: readonly string[] }
  | { code: 'missing'; count: number }
  | { code: 'toFill' | 'toSlice' | 'toReview'; names: readonly string[] }
  | ((Obstacle | { code: 'noPrintTime' }) & { job: Id })
>;

/**
 * Like a job's `Outlook`. `finishAt` is when the last part will be collected or, for a ready order, when it became
 * ready. It is null if there is an obstacle, or the order is cancelled.
 */
export type OrderOutlook = Pick<Outlook, 'finishAt' | 'approximate' | 'late' | 'lateMs'> &
  Readonly<{ obstacle: OrderObstacle | null }>;

/** `now` is the time at which the forecast was made, in epoch milliseconds. */
export type JobOutlooks = Pick<Forecast, 'jobs'> & Readonly<{ now: number }>;

type Planned = Readonly<{ job: Job; outlook: Outlook }>;

/**
 * The only source of an order's expected finish and lateness.
 * @param forecast needed only for an open order
 * @returns null if the forecast is missing or older than one of the order's jobs
 */
export function orderOutlook(
  shop: Pick<Shop, 'jobs' | 'parts' | 'files'>,
  order: Order,
  forecast: JobOutlooks | null,
): OrderOutlook | null {
  const dueAt = order.dueAt ?? Infinity;
  const lateBy = (at: number | null) => (at !== null && at > dueAt ? at - dueAt : null);
  if (order.state !== 'open') {
    const lateMs = lateBy(order.readyAt);
    return { finishAt: order.readyAt, approximate: false, late: lateMs !== null, lateMs, obstacle: null };
  }
  if (forecast === null) return null;
  const planned: Planned[] = [];
  for (const job of awaitedJobs(shop, order)) {
    const outlook = forecast.jobs.get(job.id);
    if (outlook === undefined) return null;
    planned.push({ job, outlook });
  }
  const obstacle = obstacleOf(shop, order, planned);
  const earliest = Math.max(forecast.now, ...planned.map(earliestFinish));
  const isAtRisk = obstacle !== null && obstacle.code !== 'noPrintTime' && dueAt < forecast.now + AT_RISK_MS;
  return {
    finishAt: obstacle === null ? earliest : null,
    approximate: obstacle === null && planned.some(({ outlook }) => outlook.approximate),
    late: isAtRisk || earliest > dueAt,
    lateMs: lateBy(earliest),
    obstacle,
  };
}

/**
 * The open jobs that an order waits for. A job that is finishing a plate of parts that are no longer wanted is left
 * out.
 */
export const awaitedJobs = ({ jobs }: Pick<Shop, 'jobs'>, order: Order): Job[] =>
  order.items
    .flatMap((item) => (neededParts(order, item) > 0 ? item.jobs : []))
    .flatMap((id) => jobs.get(id) ?? [])
    .filter(({ completedAt }) => completedAt === null);

const earliestFinish = ({ job: { dueAt }, outlook: { finishAt, lateMs } }: Planned) =>
  finishAt ?? (dueAt === null || lateMs === null ? 0 : dueAt + lateMs);

/** Returns the order's main obstacle, or null. Obstacles that a person can resolve come first. */
function obstacleOf(
  library: Library & Pick<Shop, 'jobs'>,
  order: Order,
  planned: readonly Planned[],
): OrderObstacle | null {
  const names = distinct(order.lines.filter(hasUnknownSku).map(({ name }) => titleOf(name)));
  if (names.length > 0) return { code: 'unknownSku', names };
  const count = sumBy(order.items, (item) => missingParts(library, order, item));
  if (count > 0) return { code: 'missing', count };
  const step = slicingStep(library, order, order.items);
  if (step !== null) return { code: step.code, names: distinct(step.items.map(({ name }) => name)) };
  const obstacles = planned.flatMap(({ job, outlook: { finishAt, obstacle } }): OrderObstacle[] =>
    finishAt === null ? [{ ...(obstacle ?? { code: 'noPrintTime' }), job: job.id }] : [],
  );
  return (
    obstacles.find(({ code }) => code !== 'beyond' && code !== 'noPrintTime') ??
    obstacles.find(({ code }) => code === 'beyond') ??
    obstacles[0] ??
    null
  );
}
