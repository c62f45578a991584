/** Puts the good parts of collected prints into orders and stock, and takes back those that turn out not to exist. */
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { goodPartsOn, rejectedOn } from '../jobs/parts.ts';
import type { Job, Print } from '../model.ts';
import { getPart } from '../parts/plates.ts';
import type { StockEntry } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, sameAs, suiting, take, withEntries } from '../parts/stock.ts';
import { storePrint } from '../prints/assignment.ts';
import { partMadeBy } from '../prints/substitutes.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { byId, type Id } from '../text.ts';
import { countPrinted, withHeld } from '../orders/cost.ts';
import { findOwnedJob } from './owned-jobs.ts';
import { neededParts, type Order, type OrderItem } from '../orders/schema.ts';
import { addStock, takeStock } from './stock.ts';

type Booked = NonNullable<Print['booked']>;
/** Where parts go: to the item of `job`, as far as it lacks them, and otherwise to the stock of `part`. */
type Place = Pick<Booked, 'part' | 'job'>;

/** `rejection` is a person's word that parts are bad. Only that, and its undo, reach a delivered order. */
type Cause = 'rejection' | 'undoneRejection' | 'otherKind' | 'other';

const causeOf = (rejected: number, isUndo: boolean): Cause =>
  rejected > 0 ? 'rejection' : rejected < 0 && isUndo ? 'undoneRejection' : 'other';

/**
 * Books the difference between what a print has made and what it has booked. If a plate of 12 black clips is corrected to
 * 9, 3 are taken back. If it is corrected to red after 5 have been delivered, 7 black ones become red.
 */
export function bookPrint(draft: Draft, print: Print, before: Print | undefined, isUndo: boolean): void {
  const old = print.booked;
  const now = outputOf(draft, print);
  if (old === null && now === null) return;
  const isSameKind = old !== null && now !== null && old.job === now.job && sameAs(old.parts)(now.parts);
  const kept = isSameKind ? Math.min(old.parts.quantity, now.parts.quantity) : 0;
  const rejected = before?.job === print.job ? rejectedOn(print) - rejectedOn(before) : 0;
  const cause = old && now && !isSameKind ? 'otherKind' : causeOf(rejected, isUndo);
  let gone = old?.gone ?? 0;
  if (old) gone += lose(draft, old, old.parts.quantity - kept, sameAs(old.parts), cause);
  const added = (now?.parts.quantity ?? 0) - kept;
  if (now) give(draft, now, { ...now.parts, quantity: Math.max(0, added - gone) }, cause);
  gone = Math.max(0, gone - added);
  const rest = old && gone > 0 ? { ...old, parts: { ...old.parts, quantity: 0 } } : null;
  const booked = (now ?? rest) && { ...((now ?? rest) as Booked), gone };
  if (!isSameValue(booked, old)) storePrint(draft, { ...print, booked });
}

function outputOf(draft: Draft, print: Print): Omit<Booked, 'gone'> | null {
  const job = findOwnedJob(draft, print.job);
  if (job === undefined || print.collectedAt === null || goodPartsOn(print) === 0) return null;
  // A substitute is not what the job asked for.
  const owner = print.substitute ? null : job.id;
  // After a split, the stock stays with the old part.
  const part = print.booked?.job === owner ? print.booked.part : partMadeBy(draft, print, job);
  return {
    part,
    job: owner,
    parts: { ...(print.madeOf ?? madeOf(job.materials)), quantity: goodPartsOn(print) },
  };
}

/** Books the rejection of an archived job's parts, or its undo. That changes no print. */
export function bookArchivedRejects(draft: Draft, job: Job, rejected: number, isUndo: boolean): void {
  const last = draft.getLiveOrArchived('prints', job.print);
  const made = (last?.substitute ? null : last?.madeOf) ?? madeOf(job.materials);
  const place = { part: job.part, job: job.id };
  const cause = causeOf(rejected, isUndo);
  countPrinted(draft, job.part, -rejected);
  if (rejected < 0) give(draft, place, { ...made, quantity: -rejected }, cause);
  else lose(draft, place, rejected, (one) => sameAs(made)(one) || suiting(job.materials)(one), cause);
}

function itemOf(draft: Draft, job: Id | null) {
  const order = draft.get('orders', findOwnedJob(draft, job)?.order);
  const item = order?.items.find(({ jobs }) => jobs.includes(job ?? ''));
  return order && item && { order, item };
}

const withItem = (order: Order, old: OrderItem, item: OrderItem): Order => ({
  ...order,
  items: order.items.map((one) => (one === old ? item : one)),
});

function give(draft: Draft, { part, job }: Place, parts: StockEntry, cause: Cause): void {
  const { order, item } = itemOf(draft, job) ?? {};
  const quantity = order && item ? Math.max(0, Math.min(parts.quantity, neededParts(order, item))) : 0;
  addStock(draft, part, [{ ...parts, quantity: parts.quantity - quantity }]);
  if (order === undefined || item === undefined) return;
  const next = withItem(order, item, { ...item, held: withEntries(item.held, [{ ...parts, quantity }]) });
  edit(draft, 'orders', order.id, cause === 'undoneRejection' ? asDelivered(next) : next);
}

/** Once a rejection is undone, a customer who had the order has all of it again. */
export const asDelivered = (order: Order): Order =>
  order.deliveredAt !== null && order.state !== 'cancelled' ? { ...order, state: 'delivered' } : order;

/**
 * Takes back parts from the shelf, then from the order that they were printed for, and then from other orders. That order
 * comes first if its customer returns them, or if they are something else than it thought.
 * @returns how many could not be found
 */
function lose(draft: Draft, { part, job }: Place, count: number, filter: Filter, cause: Cause): number {
  if (count === 0) return 0;
  const { order, item } = itemOf(draft, job) ?? {};
  const isDelivered = order !== undefined && order.deliveredAt !== null;
  let left = count;
  if (!(isDelivered ? cause === 'rejection' : cause === 'otherKind'))
    left -= countOf(takeStock(draft, part, left, filter));
  if (order && item && left > 0 && (!isDelivered || cause === 'rejection')) {
    const { taken, rest } = take(item.held, left, filter);
    left -= countOf(taken);
    edit(draft, 'orders', order.id, withItem(order, item, withHeld(item, rest)));
  }
  return withdrawStock(draft, part, left, filter);
}

/** Higher priority first, then by due date and arrival, as in the queue. */
export const byUrgency = (a: Order, b: Order) =>
  b.priority - a.priority ||
  (a.dueAt ?? Number.MAX_SAFE_INTEGER) - (b.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  a.createdAt - b.createdAt ||
  byId(a.id, b.id);

/**
 * Removes parts that turn out not to exist: from the shelf, and then from the least urgent undelivered orders.
 * @returns how many could not be found
 */
export function withdrawStock(draft: Draft, id: Id | null, count: number, filter: Filter): number {
  const part = getPart(draft, id)?.id;
  let left = count - countOf(takeStock(draft, id, count, filter));
  if (part === undefined || left === 0) return 0;
  const orders = draft.find('orders', byPart(part)).filter(({ deliveredAt }) => deliveredAt === null);
  for (const order of orders.sort(byUrgency).reverse()) {
    const items = order.items.map((item) => {
      if (item.part !== part || !item.held.some(filter)) return item;
      const { taken, rest } = take(item.held, left, filter);
      left -= countOf(taken);
      return withHeld(item, rest);
    });
    if (items.some((item, position) => item !== order.items[position]))
      edit(draft, 'orders', order.id, { items });
    if (left === 0) break;
  }
  return left;
}
