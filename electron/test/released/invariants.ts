/** What must hold for a migrated shop's stock, cost and bookings, where `differences.ts` compares no fields. */
import { goodPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Job, Order, Part, Print } from '#shared/domain/model.ts';
import { goodPartsOf } from '#shared/domain/orders/schema.ts';
import { countOf, stockKey } from '#shared/domain/parts/stock.ts';
import { distinctBy, sumBy } from '#shared/lib/arrays.ts';

/** Live and archived records alike. */
export type Records = Readonly<{ parts: Part[]; orders: Order[]; jobs: Job[]; prints: Print[] }>;

/** Returns each invariant that is broken, with the ids of the records that break it. */
export function brokenInvariants({ parts, orders, jobs, prints }: Records): Record<string, string[]> {
  const unless = <T extends { id: string }>(records: T[], holds: (record: T) => boolean) =>
    records.filter((record) => !holds(record)).map(({ id }) => id);
  const inShop = (holds: boolean) => (holds ? [] : ['shop']);
  const owned = new Set(jobs.filter((job) => job.order ?? job.stockKey).map(({ id }) => id));
  const ended = prints.filter(({ job, outcome }) => owned.has(job ?? '') && outcome !== 'running');
  const rejected = sumBy(orders, ({ rejects }) => countOf(rejects.flatMap((reject) => reject.parts)));

  const broken = {
    'stock lists each material and colour once, and none without parts': unless(
      parts,
      ({ stock }) =>
        distinctBy(stock, stockKey).length === stock.filter(({ quantity }) => quantity > 0).length,
    ),
    'a ready or delivered order has all its parts, and no order has more': unless(
      orders,
      ({ state, items }) =>
        items.every((item) =>
          state === 'ready' || state === 'delivered'
            ? goodPartsOf(item) === item.wanted
            : goodPartsOf(item) <= item.wanted,
        ),
    ),
    'an order has a fixed cost only for parts that it has': unless(orders, ({ items }) =>
      items.every((item) => item.fixedCost.parts <= goodPartsOf(item)),
    ),
    'a cleared print has booked its good parts, and no other has any': unless(
      ended,
      (print) =>
        (print.booked?.parts.quantity ?? 0) === (print.collectedAt === null ? 0 : goodPartsOn(print)),
    ),
    'the parts count what was printed, less what orders have rejected': inShop(
      sumBy(parts, ({ printed, mergedInto }) => (mergedInto ? 0 : printed)) ===
        sumBy(ended, goodPartsOn) - rejected,
    ),
    'the parts have cost what their prints have': inShop(
      sumBy(parts, ({ printCost, mergedInto }) => (mergedInto ? 0 : printCost.millicents)) ===
        sumBy(ended, ({ bookedCost }) => bookedCost?.millicents ?? 0),
    ),
  };
  return Object.fromEntries(Object.entries(broken).filter(([, ids]) => ids.length > 0));
}
