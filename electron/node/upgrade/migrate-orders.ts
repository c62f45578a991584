/** Replaces the counters of format 12's orders. They keep their parts and their cost, and ended prints count as collected. */
import { goodPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Job, Part, Print } from '#shared/domain/model.ts';
import { isSamePlate } from '#shared/domain/parts/schema.ts';
import { madeOf } from '#shared/domain/parts/stock.ts';
import { withAddedFields } from '#shared/domain/state/added-fields.ts';
import { withoutCounters } from '#shared/transfer/released-items.ts';
import type { Fields, OldShop } from './old-shop.ts';

export function migrateOrders(shop: OldShop): void {
  shop.change(
    'orders',
    (order) => ({ ...order, items: ((order['items'] ?? []) as Fields[]).map(withoutCounters) }),
    {
      containing: '"coming":',
    },
  );
  const parts = shop.rows('parts') as Part[];
  let jobs: ReadonlyMap<string | null, Owner> | undefined;
  shop.change(
    'prints',
    (stored) => {
      // Only a print for an order or for stock has a cost, and only once it has ended.
      if (!stored['bookedCost'] && !(stored['madeOf'] && stored['endedAt'])) return stored;
      const print = withAddedFields('prints', stored) as Print;
      const job = (jobs ??= ownedJobs(shop)).get(print.job);
      return { ...stored, collectedAt: print.endedAt, booked: job ? bookedBy(print, job, parts) : null };
    },
    { containing: '"bookedCost":{' },
  );
}

type Owner = Pick<Job, 'id' | 'part' | 'materials'>;

function ownedJobs(shop: OldShop): Map<string | null, Owner> {
  const jobs = new Map<string | null, Owner>();
  for (const records of [shop.archived('jobs'), shop.rows('jobs')])
    for (const record of records) {
      const { id, order, stockKey, part = null, materials = [] } = record as Partial<Job> & Pick<Job, 'id'>;
      if (order ?? stockKey) jobs.set(id, { id, part, materials });
    }
  return jobs;
}

function bookedBy(print: Print, job: Owner, parts: readonly Part[]): Print['booked'] {
  const quantity = goodPartsOn(print);
  if (quantity === 0) return null;
  const hasPlate = ({ plates }: Part) => plates.some((plate) => isSamePlate(plate, print));
  return {
    part: (print.substitute ? parts.find(hasPlate)?.id : undefined) ?? job.part,
    job: print.substitute ? null : job.id,
    parts: { ...(print.madeOf ?? madeOf(job.materials)), quantity },
    gone: 0,
  };
}
