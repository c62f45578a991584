/**
 * Turns a line from a store or a file into the line of an order. A line that may not be the plain product gets a SKU of
 * its own, which no product has until a person says so. Until then, nothing is printed for it.
 */
import { colourMatches, isPlainColour, normalizeColour } from '../filaments/matching.ts';
import { lowerCase } from '../letter-case.ts';
import { wantedBy } from '../orders/colours.ts';
import { personalisedSku } from '../orders/personalised.ts';
import { MAX_SKU, type Product } from '../orders/schema.ts';
import { libraryOf } from '../parts/plates.ts';
import type { Draft } from '../state/draft.ts';
import { fnv1a } from '../state/fnv.ts';
import { bySku } from '../state/keys.ts';
import { isColourOption } from './options.ts';
import type { Option, StoreLine } from './schema.ts';

const MAX_NAME = 255;

export const checksum = (text: string): string => (fnv1a(text) >>> 0).toString(36);

const oneLine = (text: string) => text.replace(/\s+/g, ' ').trim();
const cut = (text: string, max: number) => text.slice(0, max).toWellFormed();

/** Long titles often differ only at the end, so a checksum keeps them apart. */
function skuFor(item: string, options: readonly Option[]): string {
  const texts = options.map(({ name, value }) => (name === '' ? value : `${name}:${value}`));
  const sku = oneLine(texts.length === 0 ? item : `${item} (${texts.join()})`);
  if (sku.length <= MAX_SKU) return sku;
  const suffix = `… ${checksum(sku)}`;
  return cut(sku, MAX_SKU - suffix.length) + suffix;
}

const productWith = (draft: Draft, sku: string): Product | undefined => draft.find('products', bySku(sku))[0];

const SIZES = new Map(Object.entries({ small: 's', medium: 'm', large: 'l' }));

/** Explicit ranges, because `\p{L}` depends on the Unicode version. */
function wordsOf(text: string): string {
  const words = lowerCase(text).match(/[0-9]+|[a-z\u00c0-\u1fff\u3001-\uffff]+/g) ?? [text];
  return ` ${words.map((word) => SIZES.get(word) ?? word).join(' ')} `;
}

/** Whether the SKU, or the name of its product, already says what the option does. */
const isSpeltOut = (sku: string, product: Product | undefined, value: string) =>
  [sku, product?.name ?? ''].some((text) => wordsOf(text).includes(wordsOf(value)));

/** The colour that an option names, as the product spells it. Undefined if it names none that the shop knows. */
function colourIn(draft: Draft, product: Product | undefined, option: Option): string | undefined {
  if (option.name !== '' && !isColourOption(option)) return undefined;
  const isSame = (colour: string | null) =>
    colour !== null && normalizeColour(colour) === normalizeColour(option.value);
  const own = [...(product?.colours ?? []), ...(product?.parts ?? []).map(({ colour }) => colour)].find(
    isSame,
  );
  if (own) return own;
  const isKnown =
    isPlainColour(option.value) || [...draft.all('filaments')].some((one) => isSame(one.colour));
  return isKnown ? oneLine(option.value) : undefined;
}

/** Whether the product is the variant in this colour. Giving it the colour would then only recolour its other parts. */
function hasColour(draft: Draft, product: Product, colour: string): boolean {
  const isFixed =
    isSpeltOut(product.sku, product, colour) || product.parts.every((one) => one.colour !== null);
  const colours = product.parts.flatMap((one) => wantedBy(libraryOf(draft), one, false)[0]?.colour ?? []);
  return isFixed && colours.some((one) => colourMatches(colour, { colour: one, hex: null }));
}

/** What was ordered: a SKU that stands for the item with the options that are not understood, and its colour. */
function identify(draft: Draft, item: string, options: readonly Option[]) {
  const exact = skuFor(item, options);
  if (options.length > 0 && productWith(draft, exact)) return { sku: exact, colour: undefined };
  const plain = productWith(draft, skuFor(item, []));
  const named = options.filter((option) => colourIn(draft, plain, option) !== undefined);
  // Only a person can say which of two colours goes where.
  const chosen = named.length === 1 ? named[0] : undefined;
  const others = options.filter((option) => option !== chosen && !isSpeltOut(item, plain, option.value));
  const sku = skuFor(item, others);
  const product = productWith(draft, sku);
  const colour = chosen && colourIn(draft, product, chosen);
  return { sku, colour: colour && product && hasColour(draft, product, colour) ? undefined : colour };
}

/**
 * Returns a line for `order.create`. Without a SKU, the listing serves as one, unless a product goes by the title.
 * @param externalId that of its order
 */
export function toOrderLine(draft: Draft, line: StoreLine, externalId: string) {
  const { title, options } = line;
  const byTitle = identify(draft, line.sku ?? title, options);
  const { sku, colour } =
    line.sku === null && line.listing !== null && !productWith(draft, byTitle.sku)
      ? identify(draft, line.listing, options)
      : byTitle;
  const variant = options.map(({ value }) => value).join(' / ');
  const name = cut(oneLine(variant === '' ? title : `${title} - ${variant}`), MAX_NAME);
  return {
    sku: line.personalised ? personalisedSku(sku, checksum(`${externalId}/${line.key}`)) : sku,
    name: title === '' ? undefined : name,
    colour,
    quantity: line.quantity - line.shipped,
    priceCents: line.priceCents,
  };
}
