/**
 * The items about the queue and its settings. Jobs with the same problem share one item, so that 50 held jobs do not
 * bury the rest.
 */
import { latestUse } from '../domain/buying/recent-use.ts';
import { partsToBuy } from '../domain/buying/to-buy.ts';
import { inQueueOrder } from '../domain/jobs/queue.ts';
import { awaitsApproval, isOnHold } from '../domain/jobs/schema.ts';
import type { Shop } from '../domain/model.ts';
import { failureHold } from '../domain/preflight/automatic.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { undecidedOf } from '../domain/orders/undecided.ts';
import { itemBase, type AttentionItem, type Severity, SHOP } from './item.ts';
import { type AttentionPlan, hasDueJobs } from './plan.ts';
import { namedJob, subjectOf } from './printer-facts.ts';
import { jobSubmission } from './submission.ts';

/**
 * Returns the items about jobs, stock and the settings that stop the queue.
 * @param awaitingModel the jobs that may fit a printer once someone has said which model the printer is
 */
export function queueItems(
  shop: Shop,
  plan: AttentionPlan,
  awaitingModel: ReadonlySet<string>,
  now: number,
): AttentionItem[] {
  const open = [...shop.jobs.values()].filter(({ completedAt }) => completedAt === null);
  const jobsItem = (kind: 'unfit' | 'held', severity: Severity, ids: readonly string[] = []) => {
    const jobs = ids.filter((id) => shop.jobs.get(id)?.completedAt === null).map((id) => namedJob(shop, id));
    return jobs.length === 0
      ? []
      : [{ ...itemBase(kind, severity, SHOP), action: 'openJobs', jobs } as const];
  };
  // A job that is being cancelled stays on hold until its printers have stopped, and is not listed as held.
  const beingCancelled = new Set(
    [...shop.printers.values()].flatMap(({ print }) => {
      const { attempt, job } = shop.prints.get(print) ?? {};
      return attempt?.cancelsJob ? job : [];
    }),
  );
  const held = open.filter((job) => isOnHold(job) && !beingCancelled.has(job.id)).sort(inQueueOrder);
  const withOwnItem = new Set(plan.agenda?.held.values());
  const hasPrinters = [...shop.printers.values()].some(({ retired }) => !retired);
  return [
    ...open.filter(awaitsApproval).map((job): AttentionItem => ({
      ...itemBase('approval', 'task', { type: 'job', id: job.id, name: viewJob(shop, job).name }),
      action: 'approve',
      customer: job.customer,
      submission: jobSubmission(shop, viewJob(shop, job)),
    })),
    ...(plan.hasFailed ? [{ ...itemBase('noForecast', 'task', SHOP), action: 'wait' } as const] : []),
    ...jobsItem(
      'unfit',
      'task',
      hasPrinters ? plan.agenda?.unfit.filter((id) => !awaitingModel.has(id)) : [],
    ),
    ...[...(plan.agenda?.held ?? [])].flatMap(([printer, job]) =>
      beingCancelled.has(job) ? [] : heldItem(shop, printer, job),
    ),
    // The notice lists every held job, even one with an item of its own, so that its count matches the filter on Jobs.
    ...jobsItem(
      'held',
      'notice',
      held.some(({ id }) => !withOwnItem.has(id)) ? held.map(({ id }) => id) : [],
    ),
    ...(plan.stock?.colours ?? []),
    ...stockItems(shop, plan, now),
    ...(hasPrinters ? settingsItems(shop) : []),
  ];
}

/** The plan may lag behind the records, so a job that has since been released gives no item. */
function heldItem(shop: Shop, printerId: string, jobId: string): AttentionItem | [] {
  const printer = shop.printers.get(printerId);
  const job = shop.jobs.get(jobId);
  if (!printer || !job || !isOnHold(job)) return [];
  // If the job's order has an open question about a refund, that question's item explains the hold.
  const order = shop.orders.get(job.order ?? '');
  if (order && undecidedOf(order).length > 0) return [];
  const cause = failureHold(job, settingsOf(shop)) ?? { code: job.heldBy === null ? 'held' : 'stopped' };
  return {
    ...itemBase('held', 'task', subjectOf(printer)),
    action: 'release',
    jobs: [namedJob(shop, jobId)],
    cause,
  };
}

/** A bought part is on Today if it is below its reorder level or will run out within 3 days: at 70 a week, below 30. */
const URGENT_WEEKS = 3 / 7;

function stockItems(shop: Shop, { stock }: AttentionPlan, now: number): AttentionItem[] {
  if (!stock) return [];
  const { filaments, shortages } = stock;
  const low = partsToBuy(shop, latestUse(shop, now)).filter(
    ({ free, onOrder, reorderBelow, perWeek }) =>
      free + onOrder < Math.max(reorderBelow, perWeek * URGENT_WEEKS),
  );
  const parts = low.map(({ part: { id, name } }) => ({ id, name }));
  if (filaments.length + shortages.length + parts.length === 0) return [];
  const severity = shortages.length > 0 || low.some(({ free }) => free < 0) ? 'task' : 'notice';
  return [{ ...itemBase('stock', severity, SHOP), action: 'reorder', filaments, shortages, parts }];
}

function settingsItems(shop: Shop): AttentionItem[] {
  const { dispatchPaused, printerControl, staffedHours, staffedHoursSet } = settingsOf(shop);
  const items: AttentionItem[] = [];
  if (!printerControl && [...shop.printers.values()].some(({ connection }) => connection !== null))
    items.push({ ...itemBase('controlOff', 'notice', SHOP), action: 'enableControl' });
  if (dispatchPaused) items.push({ ...itemBase('dispatchPaused', 'task', SHOP), action: 'resumeDispatch' });
  // Staffed hours are asked for only once a job has a due date, because they decide whether it will be on
  // time.
  if (!staffedHoursSet && staffedHours.length === 0 && hasDueJobs(shop))
    items.push({ ...itemBase('staffedHours', 'task', SHOP), action: 'setHours' });
  return items;
}
