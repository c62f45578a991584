/** The stock of finished parts, and the jobs that keep it at its minimum. */
import { edit } from '../handler.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { asShop, growJobs, liveJobs, shrinkJobs } from './jobs.ts';
import { byPart } from '../state/keys.ts';
import type { Part, Product } from './schema.ts';

/** The lowest priority, so that stock is printed only when a printer has nothing else to do. */
const STOCK_PRIORITY = -9;
/** Keeps a job within the limit on plates. The rest is queued when the stock next falls. */
const MAX_STOCK_JOB_PARTS = 10_000;

/** How many of a part the live ones among `products` want in stock. */
export function minimumOf(part: Id, products: Iterable<Product>): number {
  let minimum = 0;
  for (const { retired, minimumStock, parts } of products)
    if (!retired) minimum += minimumStock * (parts.find((entry) => entry.part === part)?.quantity ?? 0);
  return minimum;
}

export const stockOf = (draft: Draft, part: Id | null) => draft.get('parts', part ?? '')?.stock ?? 0;

const shortfallOf = (draft: Draft, { id, stock }: Part) =>
  Math.min(MAX_STOCK_JOB_PARTS, minimumOf(id, draft.find('products', byPart(id))) - stock);

export const stockJobsOf = (draft: Draft, part: Id) =>
  liveJobs(
    draft,
    draft.find('jobs', byPart(part)).map(({ id }) => id),
  );

/**
 * Queues the parts that are missing from a minimum stock. Only a fall in stock, a count or a change to a product calls
 * this, so a stock job that a person cancels is not recreated until then.
 */
export function restock(draft: Draft, id: Id, meta: Meta): void {
  const part = draft.get('parts', id);
  if (part === undefined) return;
  const request = { design: part, inputs: { priority: STOCK_PRIORITY }, owner: { order: null, part: id } };
  growJobs(draft, stockJobsOf(draft, id), shortfallOf(draft, part), request, asShop(meta));
}

/** Drops the waiting plates that the minimum no longer calls for. */
export function shrinkStockJobs(draft: Draft, id: Id): void {
  const part = draft.get('parts', id);
  if (part !== undefined) shrinkJobs(draft, stockJobsOf(draft, id), shortfallOf(draft, part));
}

/** Adds parts to the stock. Does nothing for a null part, which is not stocked. */
export function addStock(draft: Draft, part: Id | null, count: number): void {
  if (part !== null) edit(draft, 'parts', part, { stock: stockOf(draft, part) + count });
}

/** Takes up to `count` parts, and returns how many there were. */
export function takeStock(draft: Draft, part: Id | null, count: number, meta: Meta): number {
  const taken = Math.min(count, stockOf(draft, part));
  if (part === null || taken <= 0) return 0;
  addStock(draft, part, -taken);
  restock(draft, part, meta);
  return taken;
}
