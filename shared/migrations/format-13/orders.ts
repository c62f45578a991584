/** Replaces the counters of format 12's orders. They keep their parts and their cost, and ended prints count as collected. */
import { distinct, sumBy } from '../../lib/arrays.ts';
import { colourOf, normalizeColour } from '../filaments/colours.ts';
import { materialFamily } from '../filaments/materials.ts';
import { entryOf, type Filament, type Part, type PlateRef, visibleFilaments } from '../library/plates.ts';
import { addCost, type Cost, type MadeOf } from '../library/stock.ts';
import type { Fields, OldShop } from '../old-shop.ts';

type OldItem = Readonly<Record<'wanted' | 'fromStock' | 'printed' | 'spare' | 'coming', number>> &
  Readonly<{ printCost: Cost; stockCost: Cost; toSlice?: true }>;
type Owner = Readonly<{ id: string; part: string | null; materials: readonly Filament[] }>;
type OldPrint = PlateRef &
  Readonly<{
    job: string | null;
    outcome: string;
    parts: number;
    rejects: readonly Readonly<{ parts: number }>[];
    substitute: boolean;
    madeOf: MadeOf | null;
  }>;

export function migrateOrders(shop: OldShop): void {
  shop.change(
    'orders',
    (order) => ({ ...order, items: (order['items'] as OldItem[]).map(withoutCounters) }),
    {
      containing: '"coming":',
    },
  );
  const parts = shop.rows('parts') as Part[];
  const jobs = ownedJobs(shop);
  shop.change(
    'prints',
    (print) => {
      // Only a print for an order or for stock has a cost, and only once it has ended.
      if (!print['bookedCost'] && !(print['madeOf'] && print['endedAt'])) return print;
      const job = jobs.get(print['job']);
      return {
        ...print,
        collectedAt: print['endedAt'],
        booked: job ? bookedBy(print as OldPrint, job, parts) : null,
      };
    },
    { containing: '"bookedCost":{' },
  );
}

/** The item keeps its cost so far. If 1 of the 4 parts that it printed for 4.00 was spare, that is 3.00. */
function withoutCounters(old: OldItem): Fields {
  const { fromStock, printed, spare, coming, printCost, stockCost, toSlice, ...item } = old;
  const parts = fromStock + printed;
  const share = {
    millicents: Math.round((printCost.millicents * printed) / (printed + spare)),
    gaps: printed > 0 ? printCost.gaps : 0,
  };
  return {
    ...item,
    ...(toSlice && { toSlice: Math.max(0, item.wanted - parts - coming) }),
    fixedCost: { ...addCost(spare === 0 ? printCost : share, stockCost), parts },
  };
}

function ownedJobs(shop: OldShop): Map<unknown, Owner> {
  const jobs = new Map<unknown, Owner>();
  for (const records of [shop.archived('jobs', /"(order|stockKey)":"/), shop.rows('jobs')])
    for (const job of records) {
      const { id, part, materials } = job as Owner;
      if (job['order'] ?? job['stockKey']) jobs.set(id, { id, part, materials });
    }
  return jobs;
}

function bookedBy(print: OldPrint, job: Owner, parts: readonly Part[]): Fields | null {
  const quantity = print.outcome === 'done' ? print.parts - sumBy(print.rejects, 'parts') : 0;
  if (quantity === 0) return null;
  return {
    part: (print.substitute ? parts.find((part) => entryOf(part, print))?.id : undefined) ?? job.part,
    job: print.substitute ? null : job.id,
    parts: { ...(print.madeOf ?? madeOf(job.materials)), quantity },
    gone: 0,
  };
}

/** What parts from these filaments are made of. If all have the same colour, it is listed once. */
function madeOf(filaments: readonly Filament[]): MadeOf {
  const visible = visibleFilaments(filaments);
  const material = visible[0]?.material ?? null;
  const names = visible.flatMap(({ colour }) => colour ?? []);
  const isPlain = distinct(names.map(normalizeColour)).length < 2;
  return {
    material: material && materialFamily(material),
    colours: names.slice(isPlain ? -1 : 0).map(colourOf),
  };
}
