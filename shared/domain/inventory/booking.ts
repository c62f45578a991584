/** Puts the good parts of cleared prints into orders and stock, and takes back those that turn out not to exist. */
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { goodPartsOn, type Share, sharesOf } from '../jobs/parts.ts';
import type { Job, Part, Print } from '../model.ts';
import { neededParts, type Order, type OrderItem } from '../orders/schema.ts';
import type { ChargedTo } from '../parts/lot-schema.ts';
import { getPart } from '../parts/plates.ts';
import { canBeStocked, type StockEntry } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, sameAs, suiting, take, withEntries } from '../parts/stock.ts';
import { storePrint } from '../prints/assignment.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import type { Output } from '../prints/schema.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { byId, type Id } from '../text.ts';
import { adjustedBy, type Reason, setLots, writeBack, writeOff } from './adjustments.ts';
import { commonLots, countOfLots, joinLots, negatedLots, originOf } from './lots.ts';
import { findOwnedJob, type Yield, yieldsOf } from './owned-jobs.ts';
import { takeScrapped, takeScrappedOf } from './scrap.ts';
import { addStock, takeStock } from './stock.ts';
import { distinct } from '../../lib/arrays.ts';

/**
 * Where parts go: to the order item that `job` prints for, up to the number that it lacks, and the rest to
 * the stock of `part`.
 */
type Place = Pick<Output, 'part' | 'job'>;
/** What a cleared print has made, according to the current records. */
type Made = Pick<Output, 'part' | 'job' | 'booked'>;

/**
 * Brings orders and stock in line with a print, by booking the difference between what it has made and what
 * was booked for it before.
 */
export function bookPrint(draft: Draft, print: Print): void {
  const yields = print.collectedAt === null || isUndoneStart(print) ? [] : yieldsOf(draft, print);
  const members = distinct(
    [...print.outputs, ...yields.map((found) => found.print)].map(({ member }) => member),
  );
  const outputs = members.flatMap((member) => {
    const output = print.outputs.find((booked) => booked.member === member);
    const found = yields.find((other) => other.print.member === member);
    const share = sharesOf(print).find((other) => other.member === member) ?? { ...print, job: null };
    const made = found ? madeBy(found, output) : null;
    return (output ? correct(draft, share, output, made) : made && receive(draft, share, made)) ?? [];
  });
  if (!isSameValue(outputs, print.outputs)) storePrint(draft, { ...print, outputs });
}

function madeBy({ print, job, part: currentPart }: Yield, output: Output | undefined): Made {
  const bookedJob = print.member === undefined ? undefined : output?.job;
  // A print in substitute filament is not what the job asked for, so its parts go to stock.
  const owner = print.substitute ? null : (bookedJob ?? job?.id ?? null);
  // Pieces that are booked already stay with their part, even if their plate has since moved to another part.
  const isFirstGood = output?.booked.quantity === 0 && goodPartsOn(print) > 0;
  const part = output?.job === owner && !isFirstGood ? output.part : currentPart;
  return {
    part,
    job: owner,
    booked: { ...(print.madeOf ?? madeOf(job?.materials ?? [])), quantity: goodPartsOn(print) },
  };
}

/**
 * How many of a plate's good parts are kept. Spares that nobody can use are discarded, like its bad parts: a plate of 4
 * name tags keeps the 1 that its order lacks.
 */
export const keptCount = (part: Part | undefined, good: number, lacked: number): number =>
  part && canBeStocked(part) ? good : Math.min(good, lacked);

/** Books a cleared plate for the first time. Its good parts go to its order or to stock, and become a lot. */
function receive(draft: Draft, print: Share, made: Made): Output {
  const part = getPart(draft, made.part);
  const quantity = keptCount(part, made.booked.quantity, lackedBy(draft, made.job));
  distribute(draft, made, { ...made.booked, quantity });
  if (part && quantity > 0)
    setLots(draft, part, joinLots(part.lots, [{ ...originOf(print.id, print.member), quantity }]));
  const at = print.collectedAt ?? draft.at;
  const { member } = print;
  return {
    ...(member !== undefined && { member }),
    ...made,
    gone: 0,
    received: { at, quantity, chargedTo: lineOf(draft, print.job) },
  };
}

/**
 * How many good parts were discarded instead of booked. For a plate of 4 name tags and an order of 1, it is
 * 3.
 */
function discardedOf(draft: Draft, { part: id, booked, received }: Output, cause: string): number {
  const part = getPart(draft, id);
  const adjusted = part ? countOfLots(adjustedBy(draft, part, cause)) : 0;
  return Math.max(0, booked.quantity - received.quantity - adjusted);
}

/**
 * Corrects what a print has booked. If a plate of 12 black clips is corrected to 9, 3 are written off. If it is
 * corrected to red after 5 have been shipped, the other 7 become red.
 * @param made null if the print is no longer cleared, or no longer for an order or for stock
 */
function correct(draft: Draft, print: Print, output: Output, made: Made | null): Output | null {
  const { booked } = output;
  const isSameKind = made !== null && made.job === output.job && sameAs(booked)(made.booked);
  const unchanged = isSameKind ? Math.min(booked.quantity, made.booked.quantity) : 0;
  const isOtherKind = !isSameKind && Boolean(made?.booked.quantity);
  const cause = ['print', print.id, ...(output.member === undefined ? [] : [output.member])].join('/');
  const discarded =
    unchanged < booked.quantity
      ? Math.min(booked.quantity - unchanged, discardedOf(draft, output, cause))
      : 0;
  const count = booked.quantity - unchanged - discarded;
  const scrapped =
    count > 0 ? countOf(takeScrappedOf(draft, output.part, print.id, count, sameAs(booked))) : 0;
  const { lost, missing } = takeBack(draft, output, count - scrapped, sameAs(booked), isOtherKind);
  const added = (made?.booked.quantity ?? 0) - unchanged;
  // Parts that were shipped or discarded could not be taken back. They are left out of the new booking, or
  // they would count twice.
  const notTakenBack = output.gone + missing + discarded;
  const givenCount = Math.max(0, added - notTakenBack);
  if (made) distribute(draft, made, { ...made.booked, quantity: givenCount });

  const reason = {
    cause,
    chargedTo: lineOf(draft, print.job ?? output.job),
    ...originOf(print.id, output.member),
  };
  const next = {
    ...output,
    ...(made ?? { booked: { ...booked, quantity: 0 } }),
    gone: Math.max(0, notTakenBack - added),
  };
  if (made === null) return undoReceipt(draft, next, lost, reason);
  writeOff(draft, getPart(draft, output.part)?.id ?? null, lost - givenCount, reason);
  writeBack(draft, getPart(draft, made.part)?.id ?? null, givenCount - lost, reason);
  return next;
}

/**
 * Takes back the lot of a print whose clearing was undone. If none of the lot has been used, this returns
 * null, as if the print had never been booked.
 * @param lost how many parts have been taken back
 */
function undoReceipt(
  draft: Draft,
  output: Output,
  lost: number,
  reason: Reason & { print: Id },
): Output | null {
  const part = getPart(draft, output.part);
  if (part === undefined) return output.received.quantity === 0 ? null : output;
  const ownLot = commonLots(part.lots, [
    { ...originOf(reason.print, reason.member), quantity: Math.min(lost, output.received.quantity) },
  ]);
  if (ownLot.length > 0) setLots(draft, part, joinLots(part.lots, negatedLots(ownLot)));
  writeOff(draft, part.id, lost - countOfLots(ownLot), reason);
  const quantity = output.received.quantity - countOfLots(ownLot);
  const adjusted = adjustedBy(draft, getPart(draft, part.id) ?? part, reason.cause);
  // A rejection and its undo cancel each other out.
  const isUnused =
    quantity === 0 && [adjusted, negatedLots(adjusted)].every((lots) => joinLots(lots).length === 0);
  return isUnused ? null : { ...output, received: { ...output.received, quantity } };
}

/**
 * Books the rejection of an archived job's parts or, if `rejected` is negative, its undo. No print record
 * changes.
 */
export function bookArchivedRejects(draft: Draft, job: Job, rejected: number): void {
  const last = draft.getLiveOrArchived('prints', job.print);
  const made = (last?.substitute ? null : last?.madeOf) ?? madeOf(job.materials);
  const place = { part: job.part, job: job.id };
  const part = getPart(draft, job.part)?.id ?? null;
  const reason = { cause: `job/${job.id}`, chargedTo: lineOf(draft, job.id) };
  if (rejected > 0) {
    const isAlike: Filter = (entry) => sameAs(made)(entry) || suiting(job.materials)(entry);
    const count = rejected - countOf(takeScrapped(draft, part, rejected, isAlike));
    return writeOff(draft, part, takeBack(draft, place, count, isAlike, false).lost, reason);
  }
  // An undo brings back only what the rejection took. Parts that had been shipped by then were not taken.
  const storedPart = draft.get('parts', part);
  const quantity = Math.min(
    -rejected,
    storedPart ? -countOfLots(adjustedBy(draft, storedPart, reason.cause)) : 0,
  );
  distribute(draft, place, { ...made, quantity });
  writeBack(draft, part, quantity, reason);
}

/** The order item that a job prints for. */
export function itemOf(draft: Draft, job: Id | null) {
  const order = draft.get('orders', findOwnedJob(draft, job)?.order);
  const item = order?.items.find(({ jobs }) => jobs.includes(job ?? ''));
  return order && item && { order, item };
}

function lineOf(draft: Draft, job: Id | null): ChargedTo {
  const { order, item } = itemOf(draft, job) ?? {};
  return order && item ? { order: order.id, line: item.line } : null;
}

function lackedBy(draft: Draft, job: Id | null): number {
  const { order, item } = itemOf(draft, job) ?? {};
  return order && item ? Math.max(0, neededParts(order, item)) : 0;
}

const setAllocated = (draft: Draft, order: Order, item: OrderItem, allocated: OrderItem['allocated']) =>
  edit(draft, 'orders', order.id, {
    items: order.items.with(order.items.indexOf(item), { ...item, allocated }),
  });

/** Gives the job's order as many of the parts as it lacks, and puts the rest in stock. */
function distribute(draft: Draft, { part, job }: Place, parts: StockEntry): void {
  const quantity = Math.min(parts.quantity, lackedBy(draft, job));
  addStock(draft, part, [{ ...parts, quantity: parts.quantity - quantity }]);
  const { order, item } = itemOf(draft, job) ?? {};
  if (order && item) setAllocated(draft, order, item, withEntries(item.allocated, [{ ...parts, quantity }]));
}

/**
 * Takes back parts from the shelf, then from the order that they were printed for, and then from other
 * orders. Shipped parts are never taken.
 * @param isOtherKind whether the parts have turned out to be in another colour, or for another job. They are
 * then taken from their own order before the shelf.
 * @returns how many were taken back (`lost`), and how many could not be found (`missing`)
 */
function takeBack(draft: Draft, { part, job }: Place, count: number, filter: Filter, isOtherKind: boolean) {
  if (count === 0) return { lost: 0, missing: 0 };
  let remaining = isOtherKind ? count : count - countOf(takeStock(draft, part, count, filter));
  const { order, item } = itemOf(draft, job) ?? {};
  if (order && item && remaining > 0) {
    const { taken, rest } = take(item.allocated, remaining, filter);
    remaining -= countOf(taken);
    setAllocated(draft, order, item, rest);
  }
  const missing = withdrawStock(draft, part, remaining, filter);
  return { lost: count - missing, missing };
}

/** Higher priority first, then by due date and arrival, as in the queue. */
export const byUrgency = (a: Order, b: Order) =>
  b.priority - a.priority ||
  (a.dueAt ?? Number.MAX_SAFE_INTEGER) - (b.dueAt ?? Number.MAX_SAFE_INTEGER) ||
  a.createdAt - b.createdAt ||
  byId(a.id, b.id);

/**
 * Removes parts that turn out not to exist: from the shelf, and then from the least urgent orders.
 * @returns how many could not be found
 */
export function withdrawStock(draft: Draft, id: Id | null, count: number, filter: Filter): number {
  const part = getPart(draft, id)?.id;
  let remaining = count - countOf(takeStock(draft, id, count, filter));
  if (part === undefined || remaining === 0) return 0;
  for (const order of draft.find('orders', byPart(part)).sort(byUrgency).reverse()) {
    const items = order.items.map((item) => {
      if (item.part !== part || !item.allocated.some(filter)) return item;
      const { taken, rest } = take(item.allocated, remaining, filter);
      remaining -= countOf(taken);
      return { ...item, allocated: rest };
    });
    if (items.some((item, position) => item !== order.items[position]))
      edit(draft, 'orders', order.id, { items });
    if (remaining === 0) break;
  }
  return remaining;
}
