/**
 * Turns a row into the line of an order. A row that may not be the plain product gets a SKU of its own, which no
 * product has until a person says so. Until then, nothing is printed for it.
 */
import type { State } from '../../domain/model.ts';
import { bySku } from '../../domain/state/keys.ts';
import { personalisedSku } from '../../domain/orders/personalised.ts';
import { MAX_SKU } from '../../domain/orders/schema.ts';
import { sameText } from '../../domain/text.ts';
import type { OrderRow } from './layouts.ts';

const MAX_NAME = 255;

/** Etsy appends the buyer's text to the variations, as in `Colour:Red,Personalization:Ada`. */
const PERSONALISATION = /(?:^|,)\s*personali[sz](?:ation|ierung)\s*:(.*)$/is;
const NOT_REQUESTED = /^\s*(?:not requested on this item\.?)?\s*$/i;
/** An address, an e-mail address or a long number was typed by the buyer, whatever the seller has called the field. */
const FREE_TEXT = /@|\d(?:[ ()/-]?\d){4}|[\r\n]|(?:add?resse?|anschrift)[^,:]{0,40}:/i;

/** The buyer's text is dropped, since a pet's tag or a stamp has a phone number or an address on it. */
function splitVariations({ variations = '', personalised }: OrderRow) {
  const match = PERSONALISATION.exec(variations);
  const options = variations.slice(0, match?.index);
  if (FREE_TEXT.test(options)) return { options: '', isPersonalised: true };
  return { options, isPersonalised: personalised === true || !NOT_REQUESTED.test(match?.[1] ?? '') };
}

const wordsOf = (text: string) => ` ${(text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).join(' ')} `;

/** Whether the SKU is that of the variation: it spells out each option, or the option is its product's only colour. */
function isCovered(shop: State, sku: string, options: string): boolean {
  const [id = ''] = shop.index.find('products', bySku(sku));
  const colours = shop.products.get(id)?.parts.map(({ colour }) => colour ?? '') ?? [''];
  return options
    .split(',')
    .map((option) => option.slice(option.indexOf(':') + 1).trim())
    .every((value) => wordsOf(sku).includes(wordsOf(value)) || colours.every((one) => sameText(one, value)));
}

/** FNV-1a. */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(36);
}

const oneLine = (text: string) => text.replace(/\s+/g, ' ').trim();
const cut = (text: string, max: number) => text.slice(0, max).toWellFormed();

/** Long titles often differ only at the end, so the checksum keeps them apart. */
function shorten(text: string, max: number): string {
  if (text.length <= max) return text;
  const suffix = `… ${checksum(text)}`;
  return cut(text, max - suffix.length) + suffix;
}

/**
 * @param row has a SKU or an item name. Without a SKU, the name serves as one.
 * @param reference identifies the line among all orders, such as `shopify:#1001/2`
 */
export function toLine(shop: State, row: OrderRow, reference: string) {
  const { options, isPersonalised } = splitVariations(row);
  const withOptions = (text: string) => oneLine(options === '' ? text : `${text} (${options})`);
  const isPlain = row.sku !== undefined && (options === '' || isCovered(shop, row.sku, options));
  const own = isPlain ? row.sku : shorten(withOptions(row.sku ?? row.item ?? ''), MAX_SKU);
  const sku = isPersonalised ? personalisedSku(oneLine(row.sku ?? row.item ?? ''), checksum(reference)) : own;
  const name = row.item === undefined ? undefined : cut(withOptions(row.item), MAX_NAME);
  return { sku, name, colour: row.lineColour, quantity: row.quantity, priceCents: row.priceCents };
}
