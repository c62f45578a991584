/** Gives an order's item or a minimum stock a job. `cover.ts` then decides how much that job prints. */
import { needsApproval } from '../access/actor.ts';
import { isResult, refuse } from '../handler.ts';
import { resolveCopies } from '../jobs/parts.ts';
import { awaitsSlicing, getPart, awaitsVersionAnswer, libraryOf } from '../parts/plates.ts';
import { covering, withEntries } from '../parts/stock.ts';
import { replan } from '../prints/rejects.ts';
import type { CommandResult, Meta } from '../results.ts';
import { viewIn } from '../jobs/figures.ts';
import type { Draft } from '../state/draft.ts';
import { isColourUndecided } from '../catalogue/colours.ts';
import { addJob, asShop, colouredAs } from '../inventory/add-job.ts';
import { isActive, neededParts, type Order, type OrderItem } from './schema.ts';
import { restock, takeStock, usableIn } from '../inventory/stock.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { takePlace } from '../inventory/place.ts';

/**
 * Takes the parts that an item lacks from stock, and queues a job for the rest. A model without a plate waits to be
 * sliced.
 * @param isPending whether a new job needs approval, because the order's sender does
 */
export function supplyItem(
  draft: Draft,
  order: Order,
  given: OrderItem,
  meta: Meta,
  isPending = false,
): OrderItem | CommandResult {
  const [job] = liveJobs(draft, given.jobs);
  const item = job || isPending || needsApproval(draft, meta) ? given : withStock(draft, order, given, meta);
  return withJob(draft, order, item, meta, isPending);
}

/** Like `supplyItem`, for a command that must not be refused. What cannot be queued shows as missing. */
export function trySupplyItem(draft: Draft, order: Order, given: OrderItem, meta: Meta, isPending: boolean) {
  const item =
    isPending || liveJobs(draft, given.jobs).length > 0 ? given : withStock(draft, order, given, meta);
  const supplied = withJob(draft, order, item, asShop(meta), isPending);
  return isResult(supplied) ? item : supplied;
}

/**
 * Sets parts from stock aside for the item. No earlier order loses out, since parts that a waiting job could
 * use would not be in stock.
 */
function withStock(draft: Draft, order: Order, item: OrderItem, meta: Meta): OrderItem {
  if (awaitsVersionAnswer(getPart(draft, item.part))) return item;
  const count = neededParts(order, item);
  const atLeast = isColourUndecided(libraryOf(draft), item, draft.settings.anyColour) ? count : 0;
  const taken = takeStock(draft, item.part, count, covering(atLeast, usableIn(draft, item)));
  if (taken.length === 0) return item;
  restock(draft, item.part, meta);
  return { ...item, allocated: withEntries(item.allocated, taken) };
}

function withJob(
  draft: Draft,
  order: Order,
  given: OrderItem,
  meta: Meta,
  isPending: boolean,
): OrderItem | CommandResult {
  const parts = Math.max(0, neededParts(order, given));
  if (awaitsSlicing(libraryOf(draft), given)) return { ...given, toSlice: parts };
  const { place, ...item } = given;
  if (parts === 0) return item;
  const [job] = liveJobs(draft, item.jobs);
  if (job !== undefined) {
    const copies = resolveCopies({ parts }, { ...viewIn(draft, job), coveredParts: 0 });
    return typeof copies === 'number' ? item : refuse(copies);
  }
  const { id, customer, dueAt, priority, submittedBy } = order;
  const inputs = { customer, dueAt, priority, parts, ...(isPending && PENDING) };
  const result = addJob(draft, item, inputs, { order: id, submittedBy }, meta);
  if (!result.ok) return result;
  const added = draft.get('jobs', result.id);
  if (place && added) takePlace(draft, added, place);
  return { ...item, jobs: [...item.jobs, result.id] };
}

const PENDING = { approval: 'pending', orderDueAt: null } as const;

/**
 * Replaces the parts that a complete item has lost, as when 2 of its 10 are rejected. Its last job is reopened if it
 * can be, and so keeps its place in the queue.
 */
export function replaceLoss(draft: Draft, order: Order, item: OrderItem, meta: Meta): OrderItem {
  const job = draft.get('jobs', item.jobs.at(-1));
  const canReopen = liveJobs(draft, item.jobs).length === 0 && !awaitsSlicing(libraryOf(draft), item);
  if (job?.status !== 'Done' || !canReopen) return trySupplyItem(draft, order, item, meta, false);
  const { dueAt } = order;
  const parts = job.goodParts + neededParts(order, item);
  const dueDates = dueAt !== job.dueAt && { dueAt, orderDueAt: dueAt };
  // If the job made nothing itself, the item's parts came from another job's plate, and the replacements must match
  // their colours.
  const colours = job.goodParts === 0 && !job.ownColourRule && colouredAs(draft, job, item);
  replan(draft, job, { ...job, ...dueDates, ...colours, parts, coveredParts: 0 }, meta.at);
  return item;
}

/** Queues an item's parts once its model has a plate, and makes it wait again if that plate is withdrawn. */
export function followSlicing(draft: Draft, order: Order, given: OrderItem, meta: Meta): OrderItem {
  const { toSlice, ...item } = given;
  if (!isActive(order) || (toSlice !== undefined) === awaitsSlicing(libraryOf(draft), item)) return given;
  return trySupplyItem(draft, order, item, meta, order.needsApproval);
}
