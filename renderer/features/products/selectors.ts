/** The stock of products, and the rows of their list. */
import { inColours } from '#shared/domain/catalogue/colours.ts';
import { alternativesOf, isMainColour, optionsOf } from '#shared/domain/catalogue/configure.ts';
import { type Product, skusOf } from '#shared/domain/catalogue/schema.ts';
import { isMadeToOrder, stockedVariants } from '#shared/domain/catalogue/stocked.ts';
import { onHandOf } from '#shared/domain/inventory/levels.ts';
import type { Part, Shop } from '#shared/domain/model.ts';
import type { Colours } from '#shared/domain/parts/schema.ts';
import { countOf, type Stock, stockKey, take } from '#shared/domain/parts/stock.ts';
import { distinct, distinctBy, sumBy } from '#shared/lib/arrays.ts';
import { getOrAdd } from '#shared/lib/maps.ts';
import type { SortOrder } from '../../lib/sorting.ts';
import { type Catalogue, suitsChoice } from '../orders/colours.ts';
import { allocatedIn } from '../stock/levels.ts';

export type ProductColumn = 'sku' | 'name' | 'price' | 'stock' | 'available' | 'minimum';

export type ProductFilter = Readonly<{ search: string; retired: boolean; order: SortOrder<ProductColumn> }>;

/** In whole products: those that the parts on hand make, and those that the free ones among them make. */
type Units = Readonly<{ stock: number; available: number }>;

export type ProductRow = Units &
  Readonly<{
    product: Product;
    colours: readonly (Units & Readonly<{ colour: string; isLow: boolean }>)[];
    /** Whether one of its variants has fewer free than its minimum. */
    isLow: boolean;
    /** One for each variant that is kept in stock. */
    minimums: readonly number[];
    /** It is personalised, and so has no stock. */
    isMadeToOrder: boolean;
  }>;

/** A product's parts in one size and colour. Any of a part will do if an option of its own chooses its colour or material. */
type Variant = readonly (Product['parts'][number] & Readonly<{ takesAny?: boolean }>)[];

/**
 * How many whole products some parts make, in these variants together. A part that they share counts once.
 * @param partsOf by default, the free ones
 */
export function unitsInStock(
  shop: Catalogue,
  variants: readonly Variant[],
  partsOf: (part: Part) => Stock = ({ stock }) => stock,
): number {
  const left = new Map<string, Stock>();
  const stockOf = (id: string) =>
    getOrAdd(left, id, () => {
      const part = shop.parts.get(id);
      return part ? partsOf(part) : [];
    });
  return sumBy(variants, (parts) => {
    if (parts.length === 0 || parts.some(({ part }) => stockOf(part).length === 0)) return 0;
    const needs = parts.map((choice) => ({
      ...choice,
      suits: choice.takesAny ? () => true : suitsChoice(shop, choice),
    }));
    const units = Math.min(
      ...needs.map(({ part, quantity, suits }) => Math.floor(countOf(stockOf(part), suits) / quantity)),
    );
    for (const { part, quantity, suits } of needs)
      left.set(part, take(stockOf(part), units * quantity, suits).rest);
    return units;
  });
}

/** The product's variants in each of these colours. */
function variantsIn(shop: Catalogue, product: Product, colourings: readonly Colours[]): Variant[] {
  const choosing = product.options.filter(
    (option) => option.kind === 'material' || (option.kind === 'colour' && !isMainColour(option)),
  );
  const parts = product.parts.map((choice, position) => ({
    ...choice,
    takesAny: choosing.some((option) => option.parts.length === 0 || option.parts.includes(position)),
  }));
  const alternatives = alternativesOf({ ...product, parts });
  return colourings.flatMap((colours) => alternatives.map((chosen) => inColours(shop, chosen, colours)));
}

const soldColoursOf = (product: Product): string[] =>
  distinct(
    optionsOf(product)
      .find(isMainColour)
      ?.values.flatMap(({ colour }) => colour ?? []) ?? [],
  );

/** The figures are computed when they are first read, since a long list shows few of its rows. */
function rowOf(shop: Catalogue & Pick<Shop, 'orders'>, product: Product): ProductRow {
  const onHand = (part: Part) => onHandOf(part, allocatedIn(shop.orders));
  const unitsIn = (colourings: readonly Colours[]): Units => {
    const variants = variantsIn(shop, product, colourings);
    return { stock: unitsInStock(shop, variants, onHand), available: unitsInStock(shop, variants) };
  };
  // An order can ask for any colour, so 2 red spares count even if the product lists no colours.
  const everyColour = (): Colours[] => {
    const parts = product.parts.flatMap(({ part }) => shop.parts.get(part) ?? []);
    const stocked = distinctBy(parts.flatMap(onHand), stockKey);
    return [
      ...soldColoursOf(product).map((colour) => [colour]),
      [],
      ...(product.parts.some(({ colour }) => colour === null) ? stocked : []).map(({ colours }) =>
        colours.map(({ colour }) => colour),
      ),
    ];
  };
  const lacking = () =>
    stockedVariants(shop, product).filter(
      ({ parts, minimum }) => parts.length > 0 && unitsInStock(shop, [parts]) < minimum,
    );
  let total: Units | undefined;
  let colours: ProductRow['colours'] | undefined;
  const getTotal = () => (total ??= unitsIn(everyColour()));
  return {
    product,
    get stock() {
      return getTotal().stock;
    },
    get available() {
      return getTotal().available;
    },
    get colours() {
      return (colours ??= soldColoursOf(product)
        .map((colour) => ({
          colour,
          ...(isMadeToOrder(shop, product) ? { stock: 0, available: 0 } : unitsIn([[colour]])),
          isLow: lacking().some(({ choices }) => choices.some(({ entry }) => entry.colour === colour)),
        }))
        .filter(({ colour, stock }) => stock > 0 || product.colours.includes(colour)));
    },
    get isLow() {
      return lacking().length > 0;
    },
    get minimums() {
      return stockedVariants(shop, product).map(({ minimum }) => minimum);
    },
    isMadeToOrder: isMadeToOrder(shop, product),
  };
}

const COLLATOR = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });

const COMPARE: Readonly<Record<ProductColumn, (a: ProductRow, b: ProductRow) => number>> = {
  sku: (a, b) => COLLATOR.compare(a.product.sku, b.product.sku),
  name: (a, b) => COLLATOR.compare(a.product.name, b.product.name),
  price: (a, b) => (a.product.priceCents ?? -1) - (b.product.priceCents ?? -1),
  stock: (a, b) => a.stock - b.stock,
  available: (a, b) => a.available - b.available,
  minimum: (a, b) => a.product.minimumStock - b.product.minimumStock,
};

/** Each word of the search must be in a SKU, the name, a colour or a part's name. */
export function findProducts(
  shop: Catalogue & Pick<Shop, 'orders'>,
  { search, retired, order }: ProductFilter,
): ProductRow[] {
  const words = search.toLowerCase().split(/\s+/);
  const matches = (product: Product) => {
    const { name, colours, parts } = product;
    const text = [
      ...skusOf(product),
      name,
      ...colours,
      ...parts.map(({ part }) => shop.parts.get(part)?.name),
    ]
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
