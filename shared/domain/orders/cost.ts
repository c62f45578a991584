/** Adds the cost of each print to its order and its part, which keep their totals when the print is archived. */
import { sumBy } from '../../lib/arrays.ts';
import { edit } from '../handler.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Job, Part, Print } from '../model.ts';
import { measure, printingSpan } from '../prints/cost.ts';
import { addCost, type BookedCost, NO_COST } from '../prints/usage-schema.ts';
import { isUndoneStart } from '../prints/lookup.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { getPart } from '../parts/plates.ts';

export const MILLICENTS_PER_CENT = 1_000;

/** The share of `count` parts in what `of` parts cost. */
export function shareOf({ millicents, gaps }: BookedCost, count: number, of: number): BookedCost {
  if (count === 0) return NO_COST;
  // Parts that entered stock only through a stock count have no known cost.
  return of === 0 ? { millicents: 0, gaps: 1 } : { millicents: Math.round((millicents * count) / of), gaps };
}

/** What `count` parts from stock cost, at the average of all that were printed. */
export const stockCostOf = (part: Part | undefined, count: number) =>
  shareOf(part?.printCost ?? NO_COST, count, part?.printed ?? 0);

/** The job, even if it is archived, provided that it prints for an order or for stock. */
export function findOwnedJob(draft: Draft, id: Id | null): Job | undefined {
  const job = draft.getLiveOrArchived('jobs', id);
  return job && isOwned(job) ? job : undefined;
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

function charge(draft: Draft, job: Job | undefined, cost: BookedCost | null, sign: 1 | -1): void {
  if (job === undefined || cost === null) return;
  const part = getPart(draft, job.part);
  if (part !== undefined) edit(draft, 'parts', part.id, { printCost: addCost(part.printCost, cost, sign) });
  const order = draft.get('orders', job.order);
  if (order === undefined) return;
  const items = order.items.map((item) =>
    item.jobs.includes(job.id) ? { ...item, printCost: addCost(item.printCost, cost, sign) } : item,
  );
  edit(draft, 'orders', order.id, { items });
}

/**
 * Replaces what was booked for a print with what it costs now.
 * @param before the print before the command, unless it is new
 */
export function bookCost(draft: Draft, id: Id, before: Print | undefined): void {
  const print = draft.getLiveOrArchived('prints', id);
  if (print === undefined) return;
  const job = findOwnedJob(draft, print.job);
  const bookedCost = job === undefined ? null : costOf(draft, print, job);
  if (before !== undefined && before.bookedCost !== null)
    charge(draft, findOwnedJob(draft, before.job), before.bookedCost, -1);
  charge(draft, job, bookedCost, 1);
  if (isSameValue(bookedCost, print.bookedCost)) return;
  if (draft.get('prints', id) === undefined) draft.updateArchived('prints', print, { ...print, bookedCost });
  else draft.put('prints', { ...print, bookedCost });
}
