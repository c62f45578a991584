/** The stock of finished parts, and the jobs that keep it at its minimum. */
import { z } from 'zod';
import { Hex } from '../filaments/schema.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { edit } from '../handler.ts';
import type { Job } from '../jobs/schema.ts';
import { awaitsSlicing, getPart, type Library, libraryOf } from '../parts/plates.ts';
import { type MadeOf, type PartChoice, type StockEntry } from '../parts/schema.ts';
import { countOf, type Filter, madeOf, type Stock, stockKey, take, withEntries } from '../parts/stock.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import type { Id } from '../text.ts';
import { ChoiceInput } from '../catalogue/choices.ts';
import { usableBy, wantedBy } from '../catalogue/colours.ts';
import { minimumParts } from '../catalogue/stocked.ts';
import { addJob, asShop } from './add-job.ts';
import { isLive } from './owned-jobs.ts';
import { Colour, type Product } from '../catalogue/schema.ts';

/** The lowest priority, so that stock is printed only when a printer has nothing else to do. */
const STOCK_PRIORITY = -9;
/** The most parts in one job for stock. This keeps the job within the limit on plates. */
export const MAX_STOCK_JOB_PARTS = 10_000;

type Minimum = Readonly<{ choice: PartChoice; made: MadeOf; quantity: number }>;

/**
 * How many of a part the products want in stock, by the `stockKey` of each material and colour. Retired products want
 * none.
 */
export function minimumsOf(library: Library, part: Id, products: Iterable<Product>): Map<string, Minimum> {
  const minimums = new Map<string, Minimum>();
  for (const product of products) {
    for (const choice of minimumParts(library, product).filter((needed) => needed.part === part)) {
      const made = madeOf(wantedBy(library, choice, false));
      const key = stockKey(made);
      const quantity = (minimums.get(key)?.quantity ?? 0) + choice.quantity;
      minimums.set(key, { choice, made, quantity });
    }
  }
  return minimums;
}

export const usableIn = (draft: Draft, choice: PartChoice, anyColour = draft.settings.anyColour): Filter =>
  usableBy(libraryOf(draft), choice, anyColour, draft.find('products', byPart(choice.part)));

export const stockOf = (draft: Draft, part: Id | null): Stock => getPart(draft, part)?.stock ?? [];

export const minimumsIn = (draft: Draft, part: Id) =>
  minimumsOf(libraryOf(draft), part, draft.find('products', byPart(part)));

const shortfallOf = (draft: Draft, { choice, quantity }: Minimum) =>
  Math.min(MAX_STOCK_JOB_PARTS, quantity - countOf(stockOf(draft, choice.part), usableIn(draft, choice)));

/**
 * Creates a job for each minimum stock that lacks parts and has none. This is called only when stock falls or
 * is counted, or a product or its part changes. A stock job that a person cancels therefore stays cancelled
 * until then.
 */
export function restock(draft: Draft, part: Id, meta: Meta): void {
  for (const [key, minimum] of minimumsIn(draft, part)) {
    if (awaitsSlicing(libraryOf(draft), minimum.choice)) continue;
    const parts = shortfallOf(draft, minimum);
    const isForMinimum = (job: Job) => job.stockKey === key && isLive(draft, job);
    if (parts > 0 && !draft.find('jobs', byPart(part)).some(isForMinimum))
      addJob(draft, minimum.choice, { priority: STOCK_PRIORITY, parts }, { stockKey: key }, asShop(meta));
  }
}

/** Adds parts to the shelf. `scrapUnusable` later removes those that no order can use. */
export function addStock(draft: Draft, id: Id | null, added: Stock): void {
  const part = getPart(draft, id);
  if (part !== undefined) edit(draft, 'parts', part.id, { stock: withEntries(part.stock, added) });
}

/** Takes up to `count` of the parts that the filter accepts, and returns them. */
export function takeStock(
  draft: Draft,
  id: Id | null,
  count: number,
  filter: (entry: StockEntry) => boolean,
): Stock {
  const part = getPart(draft, id);
  const { taken, rest } = take(part?.stock ?? [], count, filter);
  if (part === undefined || taken.length === 0) return [];
  edit(draft, 'parts', part.id, { stock: rest });
  return taken;
}

export const MadeOfInput = z.object({
  material: ChoiceInput.shape.material.default(null),
  colours: z.array(z.object({ colour: Colour, hex: Hex.nullable() })).max(MAX_TOOLS),
});
