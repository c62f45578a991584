/** The keys by which a draft looks up filaments, orders, products, parts, jobs and prints without a scan. */
import type { Entities, TableName } from '../entities.ts';
import { lowerCase } from '../letter-case.ts';
import type { Id } from '../text.ts';
import { hasUnknownSku, isActive, type Order } from '../orders/schema.ts';
import { skusOf } from '../catalogue/schema.ts';
import { fileIdsIn, templateFilesIn } from '../parts/schema.ts';

/** The key of the order with this external id, in any state. */
export const byExternalId = (id: string) => `external/${id}`;
/** The key of the order that was imported from this order of a store, in any state. */
export const bySource = (store: Id, ref: string) => `source/${store}/${ref}`;
/** The key of the unretired product with this SKU, and of the open orders that wait for such a product. */
export const bySku = (sku: string) => `sku/${lowerCase(sku.trim())}`;
/** Finds a part's open and ready orders, its unretired products and its jobs that are not archived. */
export const byPart = (part: Id) => `part/${part}`;
/** Finds a part's open jobs that wait for parts from a started plate (`coveredBy`), or print for stock. */
export const bySharer = (part: Id) => `sharer/${part}`;
/** Finds the open and ready orders that wait for a part to be sliced. */
export const byAwaitedPart = (part: Id) => `awaited/${part}`;
/** Finds the orders that have an item of a part, in any state, unless they are archived. */
export const byItem = (part: Id) => `item/${part}`;
/** Finds the quotes for a part. */
export const byQuotedPart = (part: Id) => `quoted/${part}`;
/** Finds the orders that have an attachment, even if they are archived. */
export const byAttachment = (file: Id) => `attachment/${file}`;
/** Finds the parts that have a plate in a file, or have it as their model. */
export const byFile = (file: Id) => `file/${file}`;
/** Finds the cleared prints for an order that failed or had bad parts, even if they are archived. */
export const byLoss = (order: Id) => `loss/${order}`;

/** Finds the prints for orders and stock that are running, or have ended and wait to be cleared. */
export const ON_PRINTERS = 'onPrinters';

const NONE: readonly string[] = [];

function orderKeys(order: Order): readonly string[] {
  const keys = order.externalId === null ? [] : [byExternalId(order.externalId)];
  if (order.source) keys.push(bySource(order.source.store, order.source.ref));
  keys.push(...order.attachments.map(({ id }) => byAttachment(id)));
  if (order.state === 'quote') keys.push(...order.items.map(({ part }) => byQuotedPart(part)));
  if (!isActive(order)) return keys;
  for (const { sku } of order.lines.filter(hasUnknownSku)) keys.push(bySku(sku));
  for (const { part, toSlice } of order.items.filter(({ wanted }) => wanted > 0)) {
    keys.push(byPart(part));
    if (toSlice !== undefined) keys.push(byAwaitedPart(part));
  }
  return keys;
}

const lossKeys = ({ outputs, parts }: Entities['prints']) =>
  outputs.flatMap(({ received: { quantity, chargedTo } }) =>
    chargedTo && quantity < parts ? byLoss(chargedTo.order) : [],
  );

/** The keys that still find a record once it is archived. Snapshots store them. */
export const archiveKeysOf = (record: Readonly<{ id: Id }>): readonly string[] => {
  if ('externalId' in record) return orderKeys(record as Order);
  return 'outputs' in record ? lossKeys(record as Entities['prints']) : NONE;
};

export type KeyedTable = 'orders' | 'products' | 'parts' | 'archivedParts' | 'jobs' | 'prints';

const fileKeys = (part: Entities['parts']) => [...fileIdsIn(part), ...templateFilesIn(part)].map(byFile);

const KEYS: { readonly [T in KeyedTable]: (record: Entities[T]) => readonly string[] } = {
  orders: (order) => [...orderKeys(order), ...order.items.map(({ part }) => byItem(part))],
  products: (product) =>
    product.retired
      ? NONE
      : [...new Set(skusOf(product).map(bySku)), ...product.parts.map(({ part }) => byPart(part))],
  parts: fileKeys,
  archivedParts: fileKeys,
  jobs: ({ part, completedAt, coveredBy, stockKey }) => {
    if (part === null) return NONE;
    const isSharer = completedAt === null && (coveredBy.length > 0 || stockKey !== null);
    return isSharer ? [byPart(part), bySharer(part)] : [byPart(part)];
  },
  prints: (print) =>
    print.madeOf !== null && print.collectedAt === null ? [ON_PRINTERS, ...lossKeys(print)] : lossKeys(print),
};

const isKeyed = (table: TableName): table is KeyedTable => Object.hasOwn(KEYS, table);

export function keysOf(table: TableName, record: Entities[TableName] | null | undefined): readonly string[] {
  // Each table is paired with its record type, but TypeScript cannot correlate them across a union.
  return record && isKeyed(table) ? KEYS[table](record as never) : NONE;
}

export type ProductName = Pick<Entities['filaments'], 'maker' | 'material' | 'colour'>;

/**
 * A key of a filament product's maker, material and colour name, ignoring case. Several products may have the
 * same key if their traits differ.
 */
export const productKey = ({ maker, material, colour }: ProductName): string =>
  JSON.stringify([material, lowerCase(maker), lowerCase(colour)]);
