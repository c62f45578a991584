/** A part keeps the totals of its prints, and an order costs its parts at their average. */
import { sumBy } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import { findOwnedJob } from '../inventory/owned-jobs.ts';
import type { Job, Part, Print } from '../model.ts';
import { getPart, type Library } from '../parts/plates.ts';
import { countOf, type Stock } from '../parts/stock.ts';
import { storePrint } from '../prints/assignment.ts';
import { measure, printingSpan } from '../prints/cost.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { partMadeBy } from '../prints/substitutes.ts';
import { addCost, type BookedCost, NO_COST } from '../prints/usage-schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { goodPartsOf, type Order, type OrderItem, type OrderLine } from './schema.ts';

export const MILLICENTS_PER_CENT = 1_000;

/** The share of `count` parts in what `of` parts cost. */
export function shareOf({ millicents, gaps }: BookedCost, count: number, of: number): BookedCost {
  if (count === 0) return NO_COST;
  // Parts that entered stock only through a stock count have no known cost.
  return of === 0 ? { millicents: 0, gaps: 1 } : { millicents: Math.round((millicents * count) / of), gaps };
}

/** What the parts that an item holds have cost. */
export const costOfItem = (item: OrderItem, part: Part | undefined): BookedCost =>
  addCost(
    item.fixedCost,
    shareOf(part?.printCost ?? NO_COST, goodPartsOf(item) - item.fixedCost.parts, part?.printed ?? 0),
  );

/** What one of a bought part costs today. Null if it has no price. */
export function unitMillicentsOf(part: Part | undefined): number | null {
  const { priceCents = null, packSize = 1 } = part?.bought ?? {};
  return priceCents === null ? null : Math.round((priceCents * MILLICENTS_PER_CENT) / packSize);
}

/** What a line's bought parts cost: at today's prices until the order is delivered, and nothing if it is cancelled before. */
export function costOfBoughtParts(
  { parts }: Pick<Library, 'parts'>,
  order: Order,
  line: OrderLine,
): BookedCost {
  let cost = NO_COST;
  for (const { part, quantity } of line.boughtParts ?? []) {
    const delivered = order.deliveredParts.find((one) => one.part === part);
    if (order.state === 'cancelled' && delivered === undefined) continue;
    const unit = delivered?.unitMillicents ?? unitMillicentsOf(parts.get(part));
    cost = addCost(cost, { millicents: (unit ?? 0) * quantity * line.quantity, gaps: Number(unit === null) });
  }
  return cost;
}

/** Stops the item's cost from following its part's. One that lacks a price goes on following, so that it can get one. */
export function withFixedCost(draft: Draft, item: OrderItem): OrderItem {
  const cost = costOfItem(item, getPart(draft, item.part));
  return cost.gaps > item.fixedCost.gaps
    ? item
    : { ...item, fixedCost: { ...cost, parts: goodPartsOf(item) } };
}

/** The item with fewer parts. Those that it loses take their cost with them. */
export function withHeld(item: OrderItem, held: Stock): OrderItem {
  const { fixedCost } = item;
  const parts = countOf(held);
  if (parts >= fixedCost.parts) return { ...item, held };
  return { ...item, held, fixedCost: { ...shareOf(fixedCost, parts, fixedCost.parts), parts } };
}

function costOf(draft: Draft, print: Print, job: Job): BookedCost | null {
  if (print.outcome === 'running' || isUndoneStart(print)) return null;
  const prices = {
    spools: { get: (id: Id) => draft.get('spools', id) },
    firstPrices: { get: (id: Id) => draft.get('firstPrices', id) },
  };
  const { materials, machine, energy } = measure(prices, print, printingSpan(print, job, draft.at));
  const costs = [...materials, machine, energy];
  return {
    millicents: Math.round(sumBy(costs, 'cents') * MILLICENTS_PER_CENT),
    gaps: costs.every(({ complete }) => complete) ? 0 : 1,
  };
}

/** Changes the number of good parts among which a part's cost is shared. */
export function countPrinted(draft: Draft, id: Id | null, count: number): void {
  const part = getPart(draft, id);
  if (part !== undefined) edit(draft, 'parts', part.id, { printed: Math.max(0, part.printed + count) });
}

function charge(draft: Draft, print: Print, sign: 1 | -1): void {
  const job = findOwnedJob(draft, print.job);
  const part = getPart(draft, job?.part ?? null);
  if (job === undefined || part === undefined || print.bookedCost === null) return;
  // After a split, the totals stay with the old part.
  const { millicents, gaps } = addCost(part.printCost, print.bookedCost, sign);
  edit(draft, 'parts', part.id, {
    printCost: { millicents: Math.max(0, millicents), gaps: Math.max(0, gaps) },
  });
  countPrinted(draft, partMadeBy(draft, print, job), sign * goodPartsOn(print));
}

/**
 * Replaces what a print has added to its part's totals with what it costs and has made now.
 * @param before the print before the command, unless it is new
 */
export function bookCost(draft: Draft, print: Print, before: Print | undefined): Print {
  const job = findOwnedJob(draft, print.job);
  const next = { ...print, bookedCost: job === undefined ? null : costOf(draft, print, job) };
  const totalsOf = (one?: Print) =>
    one?.bookedCost && [one.job, one.bookedCost, one.substitute, goodPartsOn(one)];
  if (!isSameValue(totalsOf(before) ?? null, totalsOf(next) ?? null)) {
    charge(draft, next, 1);
    if (before !== undefined) charge(draft, before, -1);
  }
  if (!isSameValue(next.bookedCost, print.bookedCost)) storePrint(draft, next);
  return next;
}
