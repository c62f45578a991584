/**
 * Brings orders and stock up to date after a command. It runs after the command has been logged and looks only at the
 * records that changed, so no handler for jobs or prints, and no undo, needs to know about orders.
 */
import { addTo } from '../../lib/maps.ts';
import { clamp } from '../../lib/numbers.ts';
import { edit } from '../handler.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import type { Job, Print } from '../model.ts';
import { getPart, hasOtherPlates } from '../parts/plates.ts';
import type { StockEntry } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, sameAs, stockKey, suiting, withEntries } from '../parts/stock.ts';
import { otherPartOf } from '../prints/substitutes.ts';
import type { Meta } from '../results.ts';
import type { Draft, Touched } from '../state/draft.ts';
import { byId, type Id, inIdOrder } from '../text.ts';
import { libraryBefore, withCurrentPart } from './choices.ts';
import { bookCost, findOwnedJob } from './cost.ts';
import { balanceItem, followSlicing, releaseSurplus, trySupplyItem, withoutParts } from './items.ts';
import { asShop } from './jobs.ts';
import { byAwaitedPart, byPart } from '../state/keys.ts';
import {
  goodPartsOf,
  hasUnknownSku,
  missingParts,
  neededParts,
  type Order,
  type OrderItem,
} from './schema.ts';
import { addStock, restock, shrinkStockJobs, stockOf, takeStock } from './stock.ts';

/**
 * @param changed the parts whose plates the command has changed
 * @param isUndo whether the command was an undo
 */
export function settle(draft: Draft, changed: ReadonlySet<Id>, meta: Meta, isUndo: boolean): void {
  for (const part of changed)
    if (hasOtherPlates(libraryBefore(draft).parts.get(part), draft.get('parts', part)))
      restock(draft, part, meta);
  const touched = [...draft.touched()];
  if (!touched.some((one) => concernsOrders(draft, one))) return;
  bookCosts(draft, touched);
  const counted = countPrints(draft, touched, meta);
  const orders = new Set<Id>();
  const parts = new Set<Id>();
  for (const { table, id, before } of touched) {
    if (table === 'products')
      for (const { part } of [...(before?.parts ?? []), ...(draft.get(table, id)?.parts ?? [])])
        parts.add(part);
    const job = table === 'jobs' ? findOwnedJob(draft, id) : undefined;
    if (job === undefined) continue;
    if (job.order !== null) orders.add(job.order);
    else if (job.part !== null) parts.add(job.part);
    // A job that is new has printed nothing, or has been restored with its order.
    if (before !== undefined) countJob(draft, before as Job, job, counted.get(id) ?? 0, meta);
  }
  for (const id of ordersOfModels(draft, changed)) orders.add(id);
  for (const id of touchedIds(draft, 'orders', orders)) balanceOrder(draft, id, meta, isUndo);
  for (const id of touchedIds(draft, 'parts', parts)) {
    offerStock(draft, id, meta);
    shrinkStockJobs(draft, id);
  }
}

function concernsOrders(draft: Draft, { table, id, before }: Touched): boolean {
  if (table === 'jobs') return findOwnedJob(draft, id) !== undefined;
  if (table === 'prints')
    return (
      Boolean(before?.bookedCost) ||
      findOwnedJob(draft, draft.getLiveOrArchived('prints', id)?.job ?? null) !== undefined
    );
  return table === 'orders' || table === 'products' || table === 'parts' || table === 'firstPrices';
}

/** The orders of those parts that have a model or had one, the most urgent first. */
const ordersOfModels = (draft: Draft, parts: ReadonlySet<Id>): Id[] =>
  [...parts]
    .filter((id) => draft.get('parts', id)?.model ?? draft.original('parts', id)?.model)
    .flatMap((id) => draft.find('orders', byPart(id)))
    .sort(byUrgency)
    .map(({ id }) => id);

function touchedIds(draft: Draft, table: 'orders' | 'parts', ids: Set<Id>): Set<Id> {
  for (const one of draft.touched()) if (one.table === table) ids.add(one.id);
  return ids;
}

function bookCosts(draft: Draft, touched: readonly Touched[]): void {
  for (const { table, id, before } of touched) if (table === 'prints') bookCost(draft, id, before);
  if (!touched.some(({ table }) => table === 'firstPrices')) return;
  // A price that is set for the first time also applies to earlier prints.
  const booked = [...draft.all('prints')].filter(({ bookedCost }) => bookedCost !== null);
  for (const print of booked.sort(inIdOrder)) bookCost(draft, print.id, print);
}

function replaceItem(draft: Draft, order: Order, old: OrderItem, item: OrderItem): void {
  draft.put('orders', { ...order, items: order.items.map((one) => (one === old ? item : one)) });
}

/** The good parts of a print for an order or for stock. */
type Output = Readonly<{ job: Job; part: Id | null; entry: StockEntry; substitute: boolean }>;

function outputOf(draft: Draft, print: Print | undefined): Output | undefined {
  const job = findOwnedJob(draft, print?.job ?? null);
  if (print === undefined || job === undefined || goodPartsOn(print) === 0) return undefined;
  const { substitute } = print;
  const part = (substitute ? otherPartOf(draft, print, job)?.id : null) ?? job.part;
  const entry = { ...(print.madeOf ?? madeOf(job.materials)), quantity: goodPartsOn(print) };
  return { job, part, entry, substitute };
}

const kindOf = ({ job, part, substitute, entry }: Output) =>
  [job.id, part, substitute, stockKey(entry)].join();

/**
 * Books the difference in what each changed print has made. Returns the good parts that this gave each job.
 *
 * If a print of 4 good parts has 1 rejected, 3 are kept and 1 is taken back. If its colour is corrected instead, 4
 * parts of the new colour are added, and then the 4 of the old one are taken back.
 */
function countPrints(draft: Draft, touched: readonly Touched[], meta: Meta): Map<Id, number> {
  const counted = new Map<Id, number>();
  const book = (output: Output, quantity: number) => {
    if (!output.substitute) addTo(counted, output.job.id, quantity);
    return quantity === 0 ? 0 : bookParts(draft, output, quantity, sameAs(output.entry), meta);
  };
  for (const { table, id, before } of touched) {
    if (table !== 'prints') continue;
    const old = outputOf(draft, before);
    const now = outputOf(draft, draft.getLiveOrArchived('prints', id));
    const kept =
      old && now && kindOf(old) === kindOf(now) ? Math.min(old.entry.quantity, now.entry.quantity) : 0;
    // Gaining first keeps a corrected colour from reopening the order.
    if (now) book(now, now.entry.quantity - kept);
    const gone = old ? book(old, kept - old.entry.quantity) : 0;
    if (now) dropExcess(draft, now, Math.min(gone, now.entry.quantity - kept), meta);
  }
  return counted;
}

/**
 * Gives up the new parts that an order does not need, so that it keeps those that may be packed already.
 * @param gone how many of them had left the shop before their print was corrected or accepted
 */
function dropExcess(draft: Draft, output: Output, gone: number, meta: Meta): void {
  const filter = sameAs(output.entry);
  const { order, item } = itemOf(draft, output) ?? {};
  if (order === undefined || item === undefined)
    return void takeStock(draft, output.part, gone, filter, meta);
  const { item: rest } = withoutParts(item, gone, 'printed', filter);
  const next = releaseSurplus(draft, order, { ...rest, spare: rest.spare + gone }, filter);
  replaceItem(draft, order, item, gone > 0 ? replaceLoss(draft, order, item, next, meta) : next);
}

/**
 * Books what no print explains, which is a rejection in an archived job, and replaces a plate of bad parts.
 * @param counted the good parts that its prints explain
 */
function countJob(draft: Draft, before: Job, job: Job, counted: number, meta: Meta): void {
  const quantity = job.goodParts - before.goodParts - counted;
  if (quantity === 0 && job.rejectedParts <= before.rejectedParts) return;
  const last = draft.getLiveOrArchived('prints', job.print);
  const made = (last?.substitute ? null : last?.madeOf) ?? madeOf(job.materials);
  const output = { job, part: job.part, entry: { ...made, quantity }, substitute: false };
  bookParts(draft, output, quantity, (one) => sameAs(made)(one) || suiting(job.materials)(one), meta);
}

/** The order and item that the parts are for, if any. */
function itemOf(draft: Draft, { job, substitute }: Output) {
  const order = substitute ? undefined : draft.get('orders', job.order);
  const item = order?.items.find(({ jobs }) => jobs.includes(job.id));
  return order && item && { order, item };
}

/** Adds parts, or takes back those that the filter accepts. Returns how many could not be found. */
function bookParts(draft: Draft, output: Output, quantity: number, filter: Filter, meta: Meta): number {
  const part = getPart(draft, output.part);
  if (part !== undefined) edit(draft, 'parts', part.id, { printed: Math.max(0, part.printed + quantity) });
  if (quantity <= 0) return loseParts(draft, output, -quantity, filter, meta);
  const added = [{ ...output.entry, quantity }];
  const { order, item } = itemOf(draft, output) ?? {};
  if (order === undefined || item === undefined) addStock(draft, output.part, added);
  else
    replaceItem(draft, order, item, {
      ...item,
      printed: item.printed + quantity,
      held: withEntries(item.held, added),
    });
  return 0;
}

/**
 * Takes back parts that turn out not to exist: the job's spares first, then its order's own, then those of other
 * orders.
 *
 * An order for 10 has printed 12, and its 2 spares are in stock. Rejecting 3 removes both spares and 1 of the order's
 * own, which is printed again.
 */
function loseParts(draft: Draft, output: Output, lost: number, filter: Filter, meta: Meta): number {
  const { order, item } = itemOf(draft, output) ?? {};
  if (order === undefined || item === undefined) return withdrawStock(draft, output.part, lost, filter, meta);
  const spares = countOf(takeStock(draft, item.part, Math.min(lost, item.spare), filter, meta));
  const { taken, item: rest } = withoutParts(item, Math.min(lost - spares, item.printed), 'printed', filter);
  const own = countOf(taken);
  // Parts in another colour that counted as printed must have come from stock.
  const printed = clamp(item.printed + item.spare - lost, 0, rest.printed);
  const spare = Math.max(0, item.spare - (lost - own));
  const next = { ...rest, printed, spare, fromStock: goodPartsOf(rest) - printed };
  // The customer is owed a replacement.
  const isOwed = order.state === 'delivered' && neededParts(order, next) > 0;
  const reopened: Order = isOwed ? { ...order, state: 'open' } : order;
  const isReplaced = output.job.status !== 'Cancelled';
  replaceItem(draft, reopened, item, isReplaced ? replaceLoss(draft, reopened, item, next, meta) : next);
  return withdrawStock(draft, item.part, lost - spares - own, filter, meta);
}

/**
 * Replaces the parts that an item has just lost, but not those that a person had cancelled before.
 *
 * If a person has cancelled 3 of its parts and 2 others are rejected, 2 are queued and 3 stay missing.
 */
const replaceLoss = (draft: Draft, order: Order, before: OrderItem, item: OrderItem, meta: Meta) =>
  trySupplyItem(draft, order, item, asShop(meta), { except: missingParts(order, before) });

/** Higher priority first, then by due date and arrival, as in the queue. */
const byUrgency = (a: Order, b: Order) =>
  b.priority - a.priority ||
  (a.dueAt ?? Number.MAX_SAFE_INTEGER) - (b.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  a.createdAt - b.createdAt ||
  byId(a.id, b.id);

/**
 * Removes parts that went to stock but turn out not to exist. If the stock has too few, the least urgent orders that
 * took some give them up. Delivered orders are left alone.
 *
 * If 5 are withdrawn and 2 are in stock, the least urgent order gives up 3 of those that it took, and prints them
 * instead.
 * @returns how many could not be found
 */
export function withdrawStock(
  draft: Draft,
  id: Id | null,
  count: number,
  filter: Filter,
  meta: Meta,
): number {
  const part = getPart(draft, id)?.id;
  let left = count - countOf(takeStock(draft, id, count, filter, meta));
  if (part === undefined || left === 0) return 0;
  for (const order of draft.find('orders', byPart(part)).sort(byUrgency).reverse()) {
    const items = order.items.map((item) => {
      const most = item.part === part ? Math.min(left, item.fromStock) : 0;
      const { taken, item: rest } = withoutParts(item, most, 'fromStock', filter);
      left -= countOf(taken);
      return taken.length === 0 ? item : replaceLoss(draft, order, item, rest, meta);
    });
    edit(draft, 'orders', order.id, { items });
    if (left === 0) break;
  }
  return left;
}

/**
 * Lets orders that are waiting for plates of a part take it from stock instead.
 *
 * If an order waits for 2 plates of 4 and the stock rises by 5, it takes them, and drops 1 plate.
 */
function offerStock(draft: Draft, part: Id, meta: Meta): void {
  if (stockOf(draft, part).length === 0) return;
  for (const { id } of draft.find('orders', byAwaitedPart(part)).sort(byUrgency))
    if (stockOf(draft, part).length > 0) balanceOrder(draft, id, meta, false);
}

function balanceOrder(draft: Draft, id: Id, meta: Meta, isUndo: boolean): void {
  const order = draft.get('orders', id);
  if (order === undefined) return;
  // Its parts may have been merged while it was closed.
  const items = order.items
    .map((item) => followSlicing(draft, order, withCurrentPart(draft, item), meta))
    .map((item) => balanceItem(draft, order, item, meta));
  const lines = order.lines.map((line) => withCurrentPart(draft, line));
  edit(draft, 'orders', id, { items, lines, ...progressOf({ ...order, items }, meta.at, isUndo) });
}

function progressOf(order: Order, at: number, isUndo: boolean): Pick<Order, 'state' | 'readyAt'> {
  const { state, lines, items, readyAt, deliveredAt } = order;
  if (state === 'cancelled') return { state, readyAt: null };
  if (lines.some(hasUnknownSku) || items.some((item) => neededParts(order, item) > 0))
    return { state: 'open', readyAt: null };
  // Undoing the rejection that reopened a delivered order leaves nothing to deliver.
  const isDelivered = state === 'delivered' || (isUndo && state === 'open' && deliveredAt !== null);
  return { state: isDelivered ? 'delivered' : 'ready', readyAt: readyAt ?? (isDelivered ? deliveredAt : at) };
}
