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
 * Books what the command did to prints and jobs, and then rebalances the orders and the stock that this affects. If
 * an order for 10 clips finishes a plate of 12, it keeps 10 and is ready. The 2 spares go to stock, and from there
 * to the next order that waits for clips.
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

/**
 * The orders for those of the parts that have or had a model, the most urgent first. They may be waiting for it to
 * be sliced.
 */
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

/**
 * Books the cost of each changed print. A first price also applies to earlier prints: once PLA is priced at 20.00 a
 * kg, last week's print of 100 g costs its order 2.00.
 */
function bookCosts(draft: Draft, touched: readonly Touched[]): void {
  for (const { table, id, before } of touched) if (table === 'prints') bookCost(draft, id, before);
  if (!touched.some(({ table }) => table === 'firstPrices')) return;
  const booked = [...draft.all('prints')].filter(({ bookedCost }) => bookedCost !== null);
  for (const print of booked.sort(inIdOrder)) bookCost(draft, print.id, print);
}

function replaceItem(draft: Draft, order: Order, old: OrderItem, item: OrderItem): void {
  draft.put('orders', { ...order, items: order.items.map((one) => (one === old ? item : one)) });
}

/**
 * The good parts of a print for an order or for stock. A substitute is not what the job asked for, so it goes to
 * stock.
 */
type Output = Readonly<{ job: Job; part: Id | null; entry: StockEntry; substitute: boolean }>;

function outputOf(draft: Draft, print: Print | undefined): Output | undefined {
  const job = findOwnedJob(draft, print?.job ?? null);
  if (print === undefined || job === undefined || goodPartsOn(print) === 0) return undefined;
  const { substitute } = print;
  const part = (substitute ? otherPartOf(draft, print, job)?.id : null) ?? job.part;
  const entry = { ...(print.madeOf ?? madeOf(job.materials)), quantity: goodPartsOn(print) };
  return { job, part, entry, substitute };
}

/** Outputs of one kind differ only in their quantity. */
const kindOf = ({ job, part, substitute, entry }: Output) =>
  [job.id, part, substitute, stockKey(entry)].join();

/**
 * Books the difference between what each changed print had made and what it has made now. If a plate of 12 black
 * clips is corrected to 9, 3 are taken back. If it is corrected to 12 red ones, 12 red clips are added and 12 black
 * ones taken back.
 * @returns the good parts that each job has gained, or lost if negative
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
    // The new parts come first. Otherwise a delivered order would be short for a moment, and be reopened.
    if (now) book(now, now.entry.quantity - kept);
    const gone = old ? book(old, kept - old.entry.quantity) : 0;
    if (now) dropExcess(draft, now, Math.min(gone, now.entry.quantity - kept), meta);
  }
  return counted;
}

/**
 * Removes the newly booked parts that are too many, so that the order keeps those that may be packed already. If a
 * plate of 12 black clips for stock is corrected to red after 5 have been delivered, the 12 red ones that were just
 * booked become 7.
 * @param gone how many of the print's parts had left the shop before it was corrected or accepted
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
 * Books the change in a job's good parts that its prints do not explain. If 3 parts of an archived job are
 * rejected, its good parts fall from 12 to 9 while no print changes, so 3 are taken back here. A plate whose 12
 * parts are all bad adds no good parts, but its replacement is queued here too.
 * @param counted the change that `countPrints` has booked for the job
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

/**
 * Adds parts to the job's order, or to stock if it has none. A negative quantity takes back parts that the filter
 * accepts.
 * @returns how many of those could not be found
 */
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
 * Takes back parts that turn out not to exist: first the job's spares in stock, then its order's own parts, then
 * any others in stock, then those that other orders took from stock. An order for 10 has printed 12, and 5 are
 * rejected: the 2 spares leave the stock, the order is left with 7, and 3 are supplied again.
 * @returns how many could not be found
 */
function loseParts(draft: Draft, output: Output, lost: number, filter: Filter, meta: Meta): number {
  const { order, item } = itemOf(draft, output) ?? {};
  if (order === undefined || item === undefined) return withdrawStock(draft, output.part, lost, filter, meta);
  const spares = countOf(takeStock(draft, item.part, Math.min(lost, item.spare), filter, meta));
  const { taken, item: rest } = withoutParts(item, Math.min(lost - spares, item.printed), 'printed', filter);
  const own = countOf(taken);
  // The item cannot have printed more than is left of its output: 12 made less 5 lost is 7. Any more that it
  // holds, such as parts in another colour, came from stock.
  const printed = clamp(item.printed + item.spare - lost, 0, rest.printed);
  const spare = Math.max(0, item.spare - (lost - own));
  const next = { ...rest, printed, spare, fromStock: goodPartsOf(rest) - printed };
  // A delivered order that now has 7 of its 10 parts is reopened, since the customer is owed 3.
  const isOwed = order.state === 'delivered' && neededParts(order, next) > 0;
  const reopened: Order = isOwed ? { ...order, state: 'open' } : order;
  const isReplaced = output.job.status !== 'Cancelled';
  replaceItem(draft, reopened, item, isReplaced ? replaceLoss(draft, reopened, item, next, meta) : next);
  return withdrawStock(draft, item.part, lost - spares - own, filter, meta);
}

/**
 * Replaces the parts that an item has just lost, but not those that a person had cancelled before. If an order for
 * 10 has 6 because a plate of 4 was cancelled, and then loses 2, only 2 are supplied again.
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
 * Removes parts that went to stock but turn out not to exist. If the stock has too few, the least urgent orders
 * that took some give them up. Delivered orders are left alone. If 5 are rejected while 2 are in stock and an open
 * order has taken 4, the stock is emptied, and the order gives up 3, which are printed again.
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
 * Lets the orders that are waiting for plates of a part take it from stock instead, the most urgent first. If 6
 * clips reach the stock and two orders wait for 4 each, the first takes 4 and drops its plate, and the second takes
 * 2.
 */
function offerStock(draft: Draft, part: Id, meta: Meta): void {
  if (stockOf(draft, part).length === 0) return;
  for (const { id } of draft.find('orders', byAwaitedPart(part)).sort(byUrgency))
    if (stockOf(draft, part).length > 0) balanceOrder(draft, id, meta, false);
}

/**
 * Makes an order's parts and jobs match what it wants, and updates its state. If it wants 10 and holds 12, 2 go to
 * stock and its waiting plates are dropped.
 */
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

/**
 * An order is ready once it has all its parts and every SKU is known: with 10 of 10 clips but 3 of 4 lids, it is
 * open.
 */
function progressOf(order: Order, at: number, isUndo: boolean): Pick<Order, 'state' | 'readyAt'> {
  const { state, lines, items, readyAt, deliveredAt } = order;
  if (state === 'cancelled') return { state, readyAt: null };
  if (lines.some(hasUnknownSku) || items.some((item) => neededParts(order, item) > 0))
    return { state: 'open', readyAt: null };
  // Rejecting 3 of 10 delivered parts reopens the order. If that is undone, the customer has all 10 again, so
  // the order is delivered rather than ready.
  const isDelivered = state === 'delivered' || (isUndo && state === 'open' && deliveredAt !== null);
  return { state: isDelivered ? 'delivered' : 'ready', readyAt: readyAt ?? (isDelivered ? deliveredAt : at) };
}
