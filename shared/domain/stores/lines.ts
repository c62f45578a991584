/** Turns a line from a store or a file into the line of an order. Its product's options then say what its values mean. */
import { MAX_SKU } from '../catalogue/schema.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import type { StoreLine } from './schema.ts';

const fit = (text: string) => text.replace(/\s+/g, ' ').trim().slice(0, MAX_SKU).toWellFormed().trim();

const hasProduct = (draft: Draft, sku: string) => draft.find('products', bySku(sku)).length > 0;

/** Without a SKU, the listing serves as one, unless a product goes by the title. */
const skuOf = (draft: Draft, { sku, listing, title }: StoreLine) =>
  fit(sku ?? (listing === null || hasProduct(draft, fit(title)) ? title : listing));

/**
 * Returns a line for `order.create`.
 * @param others all lines of its order
 */
export function toOrderLine(draft: Draft, line: StoreLine, others: readonly StoreLine[] = []) {
  const contains = others.filter(({ bundle }) => bundle === line.key).map((one) => skuOf(draft, one));
  return {
    sku: skuOf(draft, line),
    name: fit(line.title) || undefined,
    values: line.values,
    quantity: line.quantity - line.shipped,
    priceCents: line.priceCents,
    ...(contains.length > 0 && { contains }),
  };
}
