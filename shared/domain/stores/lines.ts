/** Turns a line from a store or a file into the line of an order. Its product's options then say what its values mean. */
import { assignOptions, optionContextIn, PERSONALISATION } from '../catalogue/configure.ts';
import { skuWithoutColour } from '../catalogue/listing-sku.ts';
import { MAX_SKU, type Product } from '../catalogue/schema.ts';
import { titleOf } from '../catalogue/title.ts';
import { isIgnoredSku } from '../orders/lookup.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';
import type { StoreLine } from './schema.ts';
import { type AskedFor, keptValues } from './values.ts';

const toSkuText = (text: string) => text.replace(/\s+/g, ' ').trim().slice(0, MAX_SKU).toWellFormed().trim();

const hasProduct = (draft: Draft, sku: string) => draft.find('products', bySku(sku)).length > 0;

/**
 * The line's SKU. Without one, its listing serves as the SKU, or its title if a product has that as its SKU. A new SKU for
 * a colour means its listing's product: a blue Bookmark with the SKU BOOK-BLU is the Bookmark that has the SKU BOOK.
 */
function skuOf(draft: Draft, { sku, listing, title, values }: StoreLine): string {
  if (sku === null)
    return toSkuText(listing === null || hasProduct(draft, toSkuText(title)) ? title : listing);
  const own = toSkuText(sku);
  const stem =
    hasProduct(draft, own) || isIgnoredSku(draft, own) ? undefined : skuWithoutColour(own, title, values);
  const isListing = ({ name }: Product) => sameText(titleOf(name), titleOf(title));
  return stem !== undefined && draft.find('products', bySku(stem)).some(isListing) ? stem : own;
}

export const productOf = (draft: Draft, line: StoreLine): Product | undefined =>
  draft.find('products', bySku(skuOf(draft, line)))[0];

export const askedBy =
  (draft: Draft, product: Product | undefined): AskedFor =>
  (values) =>
    new Map(
      [...(product ? assignOptions(optionContextIn(draft), product, values).found : [])]
        .filter(([, option]) => option.kind !== 'nothing' && option !== PERSONALISATION)
        .map(([value, { kind }]) => [value, kind]),
    );

/** Withholds the private values that the line's product does not ask for. Call it before a line goes into a command. */
export const withKeptValues = (draft: Draft, line: StoreLine): StoreLine => ({
  ...line,
  values: keptValues(line.values, (values) => askedBy(draft, productOf(draft, line))(values)),
});

/**
 * Returns a line for `order.create`.
 * @param others all lines of its order
 */
export function toOrderLine(draft: Draft, line: StoreLine, others: readonly StoreLine[] = []) {
  const contains = others
    .filter(({ bundle }) => bundle === line.key)
    .map((component) => skuOf(draft, component));
  return {
    sku: skuOf(draft, line),
    name: toSkuText(line.title) || undefined,
    values: line.values,
    quantity: line.quantity - line.shipped,
    priceCents: line.priceCents,
    ...(contains.length > 0 && { contains }),
  };
}
