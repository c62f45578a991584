/** The stock of products, and the rows of their list. */
import { jobPartsOn } from '#shared/domain/jobs/parts.ts';
import type { Job, Shop } from '#shared/domain/model.ts';
import { inColours, inEachColour } from '#shared/domain/catalogue/colours.ts';
import { alternativesOf } from '#shared/domain/catalogue/configure.ts';
import type { Product } from '#shared/domain/catalogue/schema.ts';
import type { PartChoice, StockEntry } from '#shared/domain/parts/schema.ts';
import { countOf, madeOf, type Stock, stockKey, take, withEntries } from '#shared/domain/parts/stock.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { getOrAdd } from '#shared/lib/maps.ts';
import { weakMemo } from '../../lib/collections.ts';
import { asFieldName } from '../../components/forms/field-name.ts';
import type { SortOrder } from '../../lib/sorting.ts';
import { type Catalogue, requiredBy, suitsChoice } from '../orders/colours.ts';

export type ProductColumn = 'sku' | 'name' | 'price' | 'stock' | 'minimum' | 'coming';

export type ProductFilter = Readonly<{ search: string; retired: boolean; order: SortOrder<ProductColumn> }>;

/** `stock` is in whole products. `coming` is how many more there will be once the stock jobs are done. */
type Units = Readonly<{ stock: number; coming: number }>;

export type ProductRow = Units &
  Readonly<{ product: Product; colours: readonly (Units & Readonly<{ colour: string }>)[] }>;

/** A product's parts in one size and colour. */
type Variant = Product['parts'];

/**
 * How many whole products the parts in stock make, in these variants together. A part that they share counts once.
 * @param extra further parts to count, by part id
 */
export function unitsInStock(
  shop: Catalogue,
  variants: readonly Variant[],
  extra: (part: string) => Stock = () => [],
): number {
  const left = new Map<string, Stock>();
  const stockOf = (part: string) =>
    getOrAdd(left, part, () => withEntries(shop.parts.get(part)?.stock ?? [], extra(part)));
  return sumBy(variants, (parts) => {
    if (parts.length === 0 || parts.some(({ part }) => stockOf(part).length === 0)) return 0;
    const needs = parts.map((choice) => ({ ...choice, suits: suitsChoice(shop, choice) }));
    const units = Math.min(
      ...needs.map(({ part, quantity, suits }) => Math.floor(countOf(stockOf(part), suits) / quantity)),
    );
    for (const { part, quantity, suits } of needs)
      left.set(part, take(stockOf(part), units * quantity, suits).rest);
    return units;
  });
}

const stockJobsByPart = weakMemo((jobs: Shop['jobs']) =>
  Map.groupBy(
    [...jobs.values()].filter((job) => job.stockKey !== null && job.completedAt === null),
    ({ part }) => part ?? '',
  ),
);

/** The job's good parts that are still on a printer. */
const uncollectedParts = ({ prints }: Pick<Shop, 'prints'>, { id, coveredBy }: Job) =>
  sumBy(
    coveredBy.flatMap((print) => prints.get(print) ?? []),
    (print) => (print.job === id ? jobPartsOn(print) : 0),
  );

/** The figures are computed when they are first read, since a long list shows few of its rows. */
function rowOf(shop: Catalogue & Pick<Shop, 'jobs' | 'prints'>, product: Product): ProductRow {
  const comingOf = (part: string): Stock =>
    (stockJobsByPart(shop.jobs).get(part) ?? []).map((job) => ({
      ...madeOf(job.materials),
      quantity: Math.max(0, (job.parts ?? 0) - job.goodParts + uncollectedParts(shop, job)),
    }));
  const unitsOf = (variants: readonly Variant[]): Units => {
    const stock = unitsInStock(shop, variants);
    const isComing = product.parts.some(({ part }) => stockJobsByPart(shop.jobs).has(part));
    return { stock, coming: isComing ? unitsInStock(shop, variants, comingOf) - stock : 0 };
  };
  let total: Units | undefined;
  let colours: ProductRow['colours'] | undefined;
  const getTotal = () =>
    (total ??= unitsOf(
      alternativesOf(product).flatMap((parts) => inEachColour(shop, { ...product, parts })),
    ));
  return {
    product,
    get stock() {
      return getTotal().stock;
    },
    get coming() {
      return getTotal().coming;
    },
    get colours() {
      return (colours ??= product.colours.map((colour) => ({
        colour,
        ...unitsOf(alternativesOf(product).map((parts) => inColours(shop, parts, [colour]))),
      })));
    },
  };
}

/** One entry of a part's stock. `field` is unique, and fit to name a form field. */
type Count = StockEntry & Readonly<{ part: string; field: string }>;

/** What there is to count for these choices: all of their parts' stock, and an empty entry for a choice that has none. */
export function countsFor(shop: Catalogue, choices: readonly PartChoice[]): Count[] {
  const counts = new Map<string, Count>();
  for (const [part, wanted] of Map.groupBy(choices, (choice) => choice.part)) {
    const stock = shop.parts.get(part)?.stock ?? [];
    const entries: StockEntry[] = [];
    for (const choice of wanted) {
      const suits = suitsChoice(shop, choice);
      entries.push([...entries, ...stock].find(suits) ?? { ...requiredBy(shop, choice), quantity: 0 });
    }
    for (const entry of [...entries, ...stock]) {
      const field = asFieldName(`${part}/${stockKey(entry)}`);
      counts.set(field, { ...entry, part, field });
    }
  }
  return [...counts.values()];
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

/** Each word of the search must be in a SKU, the name, a colour or a part's name. */
export function findProducts(
  shop: Catalogue & Pick<Shop, 'products' | 'jobs' | 'prints'>,
  { search, retired, order }: ProductFilter,
): ProductRow[] {
  const words = search.toLowerCase().split(/\s+/);
  const matches = ({ sku, aliases, name, colours, parts }: Product) => {
    const text = [sku, ...aliases, name, ...colours, ...parts.map(({ part }) => shop.parts.get(part)?.name)]
      .join('\n')
      .toLowerCase();
    return words.every((word) => text.includes(word));
  };
  return [...shop.products.values()]
    .filter((product) => retired || !product.retired)
    .filter(matches)
    .map((product) => rowOf(shop, product))
    .sort((a, b) => (order.descending ? -1 : 1) * COMPARE[order.column](a, b) || COMPARE.sku(a, b));
}
