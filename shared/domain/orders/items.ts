/** Moves parts between one item of an order, its jobs and the stock. Each function returns the changed item. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { needsApproval } from '../access/actor.ts';
import { isResult } from '../handler.ts';
import { awaitsSlicing, getPart, libraryOf } from '../parts/plates.ts';
import { countOf, type Filter, take, withEntries } from '../parts/stock.ts';
import { matchColours } from '../jobs/colours.ts';
import { awaitsApproval } from '../jobs/schema.ts';
import { withdrawUploads } from '../prints/attempts.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { addCost } from '../prints/usage-schema.ts';
import { findOwnedJob, shareOf, stockCostOf } from './cost.ts';
import { asShop, comingParts, growJobs, type JobRequest, liveJobs, shrinkJobs } from './jobs.ts';
import { isActive, neededParts, type Order, type OrderItem } from './schema.ts';
import { addStock, takeStock, usableIn } from './stock.ts';

function takeFromStock(draft: Draft, item: OrderItem, count: number, meta: Meta): OrderItem {
  if (count <= 0) return item;
  const entries = takeStock(draft, item.part, count, usableIn(draft, item), meta);
  const taken = countOf(entries);
  const cost = stockCostOf(getPart(draft, item.part), taken);
  const held = withEntries(item.held, entries);
  return { ...item, held, fromStock: item.fromStock + taken, stockCost: addCost(item.stockCost, cost) };
}

/**
 * Takes up to `count` good parts away from the item. The caller decides where they go.
 * @param first which of them go first: those that its own jobs printed, or those from stock
 */
export function withoutParts(
  item: OrderItem,
  count: number,
  first: 'printed' | 'fromStock',
  filter?: Filter,
) {
  const { taken, rest: held } = take(item.held, count, filter);
  const lost = countOf(taken);
  const fromFirst = Math.min(lost, item[first]);
  const printed = item.printed - (first === 'printed' ? fromFirst : lost - fromFirst);
  const fromStock = item.fromStock + item.printed - printed - lost;
  const stockCost = shareOf(item.stockCost, fromStock, item.fromStock);
  return { taken, item: { ...item, held, printed, fromStock, stockCost } };
}

/** Gives up the parts that the order does not need, as far as the filter accepts them. */
export function releaseSurplus(draft: Draft, order: Order, item: OrderItem, filter?: Filter): OrderItem {
  const surplus = -neededParts(order, item);
  if (surplus <= 0) return item;
  const { taken, item: rest } = withoutParts(item, surplus, 'printed', filter);
  addStock(draft, item.part, taken);
  return { ...rest, spare: item.spare + item.printed - rest.printed };
}

/** Gives up surplus parts, replaces approved waiting plates with parts from stock, and drops the plates that are not needed. */
export function balanceItem(draft: Draft, order: Order, given: OrderItem, meta: Meta): OrderItem {
  const released = releaseSurplus(draft, order, given);
  withdrawUploads(draft, liveJobs(draft, given.jobs), neededParts(order, released));
  const jobs = liveJobs(draft, given.jobs);
  const printable = given.toSlice ? sumBy(jobs, 'runningParts') : Infinity;
  const approved = jobs.filter((job) => !awaitsApproval(job));
  const waiting =
    Math.min(neededParts(order, released), comingParts(draft, approved)) - sumBy(approved, 'runningParts');
  const item = takeFromStock(draft, released, waiting, meta);
  shrinkJobs(draft, jobs, Math.min(printable, neededParts(order, item)));
  return { ...item, coming: comingParts(draft, liveJobs(draft, item.jobs)) };
}

type SupplyOptions = Readonly<{
  /** The number of parts to leave missing, because a person has cancelled them. */
  except?: number;
  /** Whether new jobs need approval, because the order's sender does. */
  isPending?: boolean;
}>;

/** Finds the parts that the item lacks: in stock, and then by printing them, once they are sliced. */
export function supplyItem(
  draft: Draft,
  order: Order,
  given: OrderItem,
  meta: Meta,
  { except = 0, isPending = false }: SupplyOptions = {},
): OrderItem | CommandResult {
  const needed = (one: OrderItem) => Math.max(0, neededParts(order, one) - except);
  const jobs = liveJobs(draft, given.jobs);
  // Until they are approved, parts are only asked for. `balanceItem` then takes them from stock.
  const allowed = isPending || needsApproval(draft, meta) ? 0 : needed(given) - comingParts(draft, jobs);
  const item = takeFromStock(draft, given, allowed, meta);
  if (awaitsSlicing(libraryOf(draft), item)) return { ...item, toSlice: true };
  const result = growJobs(draft, jobs, needed(item), requestFor(order, item, isPending), meta);
  if (result === null) return item;
  if (!result.ok) return result;
  if (!item.jobs.includes(result.id)) keepColours(draft, item, result.id);
  return { ...item, jobs: distinct([...item.jobs, result.id]) };
}

/** Like `supplyItem`, for a command that must not be refused. What cannot be queued shows as missing. */
export function trySupplyItem(...args: Parameters<typeof supplyItem>): OrderItem {
  const [draft, order, given, meta, options] = args;
  const uncovered = neededParts(order, given) - comingParts(draft, liveJobs(draft, given.jobs));
  // A refusal would lose what had been taken from stock, so that is taken first.
  const item = takeFromStock(draft, given, options?.isPending ? 0 : uncovered - (options?.except ?? 0), meta);
  const supplied = supplyItem(draft, order, item, meta, options);
  return isResult(supplied) ? item : supplied;
}

/** Queues an item's parts once its model has a plate, and makes it wait again if that plate is withdrawn. */
export function followSlicing(draft: Draft, order: Order, given: OrderItem, meta: Meta): OrderItem {
  const { toSlice, ...item } = given;
  if (!isActive(order) || !(toSlice ?? awaitsSlicing(libraryOf(draft), item))) return given;
  return trySupplyItem(draft, order, item, asShop(meta), { isPending: order.needsApproval });
}

function requestFor(order: Order, item: OrderItem, isPending: boolean): JobRequest {
  const { id, customer, dueAt, priority, submittedBy } = order;
  return {
    choice: item,
    inputs: { customer, dueAt, priority, ...(isPending && { approval: 'pending', orderDueAt: null }) },
    owner: { order: id, submittedBy },
  };
}

/** Gives a new job the colours in which the item's earlier parts were printed. */
function keepColours(draft: Draft, item: OrderItem, job: Id): void {
  const original = item.jobs
    .map((id) => findOwnedJob(draft, id))
    .findLast((one) => one !== undefined && one.goodParts > 0);
  if (original?.askedColours.length && item.printed > 0) matchColours(draft, job, original);
}
