/** The records of format 13, as far as the ledger's migration reads them. */
import { sumBy } from '../../lib/arrays.ts';
import type { Cost, MadeOf } from '../library/stock.ts';
import type { OldShop } from '../old-shop.ts';

export type Stock = readonly (MadeOf & Readonly<{ quantity: number }>)[];
export const countOf = (stock: Stock): number => sumBy(stock, 'quantity');

export type OldPart = Readonly<{
  id: string;
  stock: Stock;
  printed: number;
  printCost: Cost;
  mergedInto: string | null;
  supersededBy: string | null;
}>;

export type OldItem = Readonly<{
  part: string;
  line: number;
  material: string | null;
  wanted: number;
  held: Stock;
  jobs: readonly string[];
  fixedCost?: Cost & Readonly<{ parts: number }>;
}>;

export type OldLine = Readonly<{
  id: number;
  quantity: number;
  priceCents: number | null;
  sku: string | null;
  product: string | null;
  byHand?: true;
  boughtParts?: readonly Readonly<{ part: string; quantity: number }>[];
}>;

export type OldOrder = Readonly<{
  id: string;
  state: string;
  lines: readonly OldLine[];
  items: readonly OldItem[];
  rejects: readonly Readonly<{ item: number; parts: Stock; reason: string }>[];
  setupCents: number;
  discountCents: number;
  refundedCents: number;
  deliveredParts: readonly Readonly<{ part: string; unitMillicents: number | null }>[];
  fixedCharges: Readonly<{
    labour: readonly Readonly<{ line: number; cents: number }>[];
    feeCents: number | null;
  }>;
  createdAt: number;
  deliveredAt: number | null;
}>;

export type OldPrint = Readonly<{
  id: string;
  job: string | null;
  substitute: boolean;
  madeOf: MadeOf | null;
  startedAt: number;
  collectedAt: number | null;
  bookedCost: Cost | null;
  booked: Readonly<{ part: string | null; job: string | null; parts: Stock[number]; gone: number }> | null;
}>;

/** What is read of the latest version of each live and archived record. Only that is kept in memory. */
export function readAll<R>(
  shop: OldShop,
  table: string,
  read: (record: never) => R,
  matching?: RegExp,
): Map<string, R> {
  const latest = new Map<string, R>();
  for (const records of [shop.archived(table, matching), shop.rows(table)])
    for (const record of records) latest.set((record as { id: string }).id, read(record as never));
  return latest;
}
