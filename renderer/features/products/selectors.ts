/** The rows of the product list. */
import type { Shop } from '#shared/domain/model.ts';
import type { Part, Product } from '#shared/domain/orders/schema.ts';
import { weakMemo } from '../../lib/collections.ts';
import type { SortOrder } from '../../lib/sorting.ts';

export type ProductColumn = 'sku' | 'name' | 'price' | 'stock' | 'minimum' | 'coming';

export type ProductFilter = Readonly<{ search: string; retired: boolean; order: SortOrder<ProductColumn> }>;

/** `quantity` is for one product. */
export type ProductPart = Part & Readonly<{ quantity: number }>;

export type ProductRow = Readonly<{
  product: Product;
  parts: readonly ProductPart[];
  /** The whole products that the parts in stock make. */
  stock: number;
  /** How many more there will be once the stock jobs are done. */
  coming: number;
}>;

export const partsOf = (parts: Shop['parts'], product: Product): ProductPart[] =>
  product.parts.flatMap(({ part: id, quantity }) => {
    const part = parts.get(id);
    return part ? { ...part, quantity } : [];
  });

/** The number of each part that the open stock jobs have yet to print, by part id. */
const comingParts = weakMemo((jobs: Shop['jobs']) => {
  const counts = new Map<string, number>();
  for (const { part, order, completedAt, parts, copies, partsPerPlate, goodParts } of jobs.values())
    if (part !== null && order === null && completedAt === null)
      counts.set(part, (counts.get(part) ?? 0) + Math.max(0, (parts ?? copies * partsPerPlate) - goodParts));
  return counts;
});

function rowOf(shop: Pick<Shop, 'parts' | 'jobs'>, product: Product): ProductRow {
  const parts = partsOf(shop.parts, product);
  const units = (count: (part: Part) => number) =>
    Math.min(...parts.map((part) => Math.floor(count(part) / part.quantity)));
  const stock = units((part) => part.stock);
  const coming = units((part) => part.stock + (comingParts(shop.jobs).get(part.id) ?? 0)) - stock;
  return { product, parts, stock, coming };
}

const COLLATOR = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });

const COMPARE: Readonly<Record<ProductColumn, (a: ProductRow, b: ProductRow) => number>> = {
  sku: (a, b) => COLLATOR.compare(a.product.sku, b.product.sku),
  name: (a, b) => COLLATOR.compare(a.product.name, b.product.name),
  price: (a, b) => (a.product.priceCents ?? -1) - (b.product.priceCents ?? -1),
  stock: (a, b) => a.stock - b.stock,
  minimum: (a, b) => a.product.minimumStock - b.product.minimumStock,
  coming: (a, b) => a.coming - b.coming,
};

/** Each word of the search must be in a SKU, the name or a part's name. */
export function findProducts(
  shop: Pick<Shop, 'products' | 'parts' | 'jobs'>,
  { search, retired, order }: ProductFilter,
): ProductRow[] {
  const words = search.toLowerCase().split(/\s+/);
  const matches = ({ product: { sku, aliases, name }, parts }: ProductRow) => {
    const text = [sku, ...aliases, name, ...parts.map((part) => part.name)].join('\n').toLowerCase();
    return words.every((word) => text.includes(word));
  };
  return [...shop.products.values()]
    .filter((product) => retired || !product.retired)
    .map((product) => rowOf(shop, product))
    .filter(matches)
    .sort((a, b) => (order.descending ? -1 : 1) * COMPARE[order.column](a, b) || COMPARE.sku(a, b));
}
