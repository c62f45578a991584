/** The rows of the Stock page, and the fields of a count. */
import {
  NO_STOCK,
  productsByPart,
  type StockLevel,
  stockLevels,
  type StockRecords,
} from '#shared/domain/inventory/levels.ts';
import { allBoughtParts } from '#shared/domain/catalogue/variants.ts';
import { inEachColour } from '#shared/domain/catalogue/colours.ts';
import { normaliseQuery, splitTerms } from '#shared/domain/jobs/search.ts';
import type { Part, Product, Shop } from '#shared/domain/model.ts';
import { mainMaterial, platesOf } from '#shared/domain/parts/plates.ts';
import { canBeStocked, isListed, type PartChoice } from '#shared/domain/parts/schema.ts';
import { stockKey } from '#shared/domain/parts/stock.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { weakMemo } from '#shared/lib/weak-memo.ts';
import { asFieldName } from '../../components/forms/field-name.ts';
import { type SortOrder, sortRows } from '../../lib/sorting.ts';
import { type Catalogue, requiredBy, suitsChoice } from '../orders/colours.ts';

export type StockColumn = 'name' | 'onHand' | 'allocated' | 'available' | 'minimum' | 'coming';

export type StockFilter = Readonly<{ search: string; showsAll: boolean; order: SortOrder<StockColumn> }>;

/** One part in one colour. */
export type StockRow = Readonly<{
  key: string;
  part: Part;
  level: StockLevel;
  products: readonly Product[];
  /** Whether it is listed without being asked for: it is sold or bought, or some are on hand or on their way. */
  isUsual: boolean;
}>;

const inNameOrder = weakMemo((parts: Shop['parts']) =>
  [...parts.values()].filter(canBeStocked).sort((a, b) => compareNatural(a.name, b.name)),
);

const keyOf = weakMemo((level: StockLevel) => stockKey(level));

/** In the order of their names, which breaks ties in every column. */
export function stockRows(shop: StockRecords): StockRow[] {
  const levelsOf = stockLevels(shop);
  const byPart = productsByPart(shop.products.values());
  return inNameOrder(shop.parts).flatMap((part) => {
    const levels = levelsOf(part);
    if (levels.length === 0 && (!isListed(part) || part.template !== null)) return [];
    const products = byPart.get(part.id) ?? [];
    const isSold = products.some(({ retired }) => !retired);
    const isUsual = part.bought ? !part.bought.retired : levels.length > 0 || isSold;
    return (levels.length > 0 ? levels : [NO_STOCK]).map((level) => ({
      key: part.bought ? part.id : `${part.id}/${keyOf(level)}`,
      part,
      level,
      products,
      isUsual,
    }));
  });
}

const productText = weakMemo(({ sku, name }: Product) => `${sku}\n${name}`);

function searchText({ part, level, products }: StockRow, buyers: (part: Part) => readonly Product[]): string {
  const colours = level.colours.map(({ colour }) => colour);
  return [part.name, level.material, ...colours, ...[...products, ...buyers(part)].map(productText)]
    .join('\n')
    .toLowerCase();
}

const comingOf = ({ printing, queued, onOrder }: StockLevel) => printing + queued + onOrder;

/** A search looks through all parts, by their name, material, colour and products. */
export function findStock(
  shop: Pick<Shop, 'products'>,
  rows: readonly StockRow[],
  { search, showsAll, order: { column, descending } }: StockFilter,
): StockRow[] {
  const terms = splitTerms(normaliseQuery(search));
  const buyers = ({ id, bought }: Part) =>
    bought
      ? [...shop.products.values()].filter((product) =>
          allBoughtParts(product).some(({ part }) => part === id),
        )
      : [];
  const found = rows.filter((row) => {
    if (terms.length === 0) return showsAll || row.isUsual;
    const text = searchText(row, buyers);
    return terms.every((term) => text.includes(term));
  });
  if (column === 'name') return descending ? found.reverse() : found;
  return sortRows(found, ({ level }) => (column === 'coming' ? comingOf(level) : level[column]), descending);
}

/** `field` is unique, and fit to name a form field. */
type Count = StockLevel & Readonly<{ field: string }>;

/** What there is to count of a part: each colour that is on hand, and an empty one for each that is sold or sliced. */
export function countsFor(shop: Catalogue, part: Part, levels: readonly StockLevel[]): Count[] {
  const plain: PartChoice = { part: part.id, fileId: null, plateIndex: null, material: null, colour: null };
  const sold = (productsByPart(shop.products.values()).get(part.id) ?? [])
    .flatMap((product) => (product.retired ? [] : inEachColour(shop, product).flat()))
    .filter((choice) => choice.part === part.id);
  const sliced = platesOf(shop, part).map(({ filaments }) => ({
    ...plain,
    material: mainMaterial(filaments),
  }));
  const onHand = part.bought ? levels : levels.filter((level) => level.onHand > 0);
  const listed: StockLevel[] = [];
  for (const choice of part.bought ? [] : [...sold, plain, ...sliced])
    listed.push(
      [...listed, ...onHand].find(suitsChoice(shop, choice)) ?? { ...NO_STOCK, ...requiredBy(shop, choice) },
    );
  const fieldOf = (level: StockLevel) => asFieldName(`${part.id}/${stockKey(level)}`);
  const byField = new Map([...listed, ...onHand].map((level) => [fieldOf(level), level]));
  return [...byField].map(([field, level]) => ({ ...level, field }));
}
