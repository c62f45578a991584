/**
 * The items for orders and jobs that are late, or will be. If another item is the cause, such as a spool to
 * buy, that item lists the late orders instead, so that one cause makes one row.
 */
import { type OrderObstacle, orderOutlook } from '../dispatch/order-outlook.ts';
import type { Obstacle } from '../dispatch/outlook.ts';
import type { Shop } from '../domain/model.ts';
import { isUnavailability } from '../domain/preflight/blockers.ts';
import { byId } from '../domain/text.ts';
import { getOrAdd } from '../lib/maps.ts';
import { itemBase, type AttentionItem, type Named, SHOP } from './item.ts';
import type { Lateness } from './plan.ts';
import { namedJob } from './printer-facts.ts';

/**
 * An order with one of these obstacles has an item for the obstacle already, and gets no second one for being
 * late.
 */
const ALREADY_LISTED: readonly OrderObstacle['code'][] = [
  'unknownSku',
  'missing',
  'toFill',
  'toSlice',
  'toReview',
];

/** Returns a function that finds the item whose button would remove a job's obstacle. */
function causeFinder(items: readonly AttentionItem[]) {
  const byItemId = new Map(items.map((item) => [item.id, item]));
  const byJob = new Map<string, AttentionItem>();
  const byPrinter = new Map<string, AttentionItem>();
  for (const item of items.toReversed()) {
    if (item.kind === 'colour' || item.kind === 'unfit' || item.kind === 'held' || item.kind === 'model')
      for (const { id } of item.jobs) byJob.set(id, item);
    if (item.subject.type === 'printer' && item.severity !== 'notice') byPrinter.set(item.subject.id, item);
  }
  return (job: string, obstacle: Obstacle | OrderObstacle | null): AttentionItem | undefined => {
    if (obstacle?.code === 'paused') return byItemId.get('dispatchPaused');
    if (obstacle?.code === 'controlOff') return byItemId.get('controlOff');
    if (obstacle?.code === 'unapproved') return byItemId.get(`approval/${job}`);
    if (obstacle?.code === 'held' || obstacle?.code === 'failedStarts') return byJob.get(job);
    if (obstacle?.code !== 'blocked') return undefined;
    const stock = byItemId.get('stock');
    const isShort =
      stock?.kind === 'stock' &&
      stock.shortages.length > 0 &&
      obstacle.blockers.some(({ code }) => code === 'shortfall');
    const isDown = obstacle.blockers.some(isUnavailability);
    return byJob.get(job) ?? (isShort ? stock : isDown ? byPrinter.get(obstacle.printer ?? '') : undefined);
  };
}

/**
 * Adds the late orders and jobs to `items`, each as a new item or under the item that causes the delay.
 * @param items worst first
 */
export function withLateness(
  shop: Shop,
  lateness: Lateness,
  items: readonly AttentionItem[],
  now: number,
): AttentionItem[] {
  const causeOf = causeFinder(items);
  const delays = new Map<AttentionItem, { orders: Named[]; jobs: Named[] }>();
  const delaysOf = (cause: AttentionItem) => getOrAdd(delays, cause, () => ({ orders: [], jobs: [] }));
  const lateItems: AttentionItem[] = [];

  const dated = [...shop.orders.values()].filter(({ state, dueAt }) => state === 'open' && dueAt !== null);
  for (const order of dated.sort((a, b) => (a.dueAt ?? 0) - (b.dueAt ?? 0) || byId(a.id, b.id))) {
    const outlook = orderOutlook(shop, order, lateness);
    if (!outlook?.late) continue;
    const { obstacle, lateMs } = outlook;
    if (obstacle && ALREADY_LISTED.includes(obstacle.code)) continue;
    const named = { id: order.id, name: order.customer };
    const cause = obstacle && 'job' in obstacle ? causeOf(obstacle.job, obstacle) : undefined;
    const overdue = (order.dueAt ?? Infinity) < now;
    if (cause) delaysOf(cause).orders.push(named);
    else
      lateItems.push({
        ...itemBase('lateOrder', 'task', { type: 'order', ...named }),
        action: 'openOrder',
        lateMs,
        overdue,
      });
  }

  const jobs: Named[] = [];
  for (const { job: id, obstacle } of lateness.late) {
    const job = shop.jobs.get(id);
    if (job?.order !== null || job.completedAt !== null) continue;
    const cause = causeOf(id, obstacle);
    (cause ? delaysOf(cause).jobs : jobs).push(namedJob(shop, id));
  }
  if (jobs.length > 0) lateItems.push({ ...itemBase('late', 'task', SHOP), action: 'openJobs', jobs });

  const withDelays = items.map((item): AttentionItem => {
    const delayed = delays.get(item);
    // A notice that makes work late becomes a task.
    return delayed
      ? { ...item, delays: delayed, severity: item.severity === 'notice' ? 'task' : item.severity }
      : item;
  });
  return [...withDelays, ...lateItems];
}
