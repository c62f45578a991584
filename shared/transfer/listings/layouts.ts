/** The columns of the stores' exports of products. Shopify has renamed its own, and the others translate them. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { OrderPreset } from '../../contract/import-export.ts';
import { fail } from '../sheets/cell-format.ts';
import { amount, type Codec, isRounded, nonEmptyText } from '../sheets/codecs.ts';
import { headerKey } from '../sheets/headers.ts';
import type { TableLayout } from '../sheets/sheet.ts';

/** Shopify and Etsy allow fewer. WooCommerce has no limit, but few products have more. */
export const OPTION_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] as const;

type TextField =
  'ref' | 'heading' | 'code' | 'state' | 'types' | 'parent' | 'giftCard' | 'ships' | 'currency' | 'picture';

export type ListingRow = Readonly<
  Partial<Record<TextField | `${'name' | 'value' | 'type'}${number}`, string> & { price: number }>
>;

/** By field of a `ListingRow`. */
type Headers = Readonly<Record<string, readonly string[]>>;

/** A spreadsheet may save the SKU 1001 as `1001.0`. `1001.10` and `0100.0` are a shop's own. */
const sku: Codec<string> = {
  ...nonEmptyText,
  read: (cell, format) =>
    isRounded(cell)
      ? fail(fileMessage('roundedNumber'))
      : nonEmptyText.read(cell.replace(/^([1-9]\d*)\.0$/, '$1'), format),
};

function layout(headers: Headers, optionHeaders: (n: number) => Headers): TableLayout {
  const entries = [headers, ...OPTION_NUMBERS.map(optionHeaders)].flatMap((group) => Object.entries(group));
  const columns = entries.map(([field, [header = '', ...aliases]]) => {
    const { read, quantity } = field === 'price' ? amount('cents') : field === 'code' ? sku : nonEmptyText;
    const lowerCased = aliases.map((alias) => alias.toLowerCase());
    return { field, header, aliases: lowerCased, computed: false, read, quantity, write: () => '' };
  });
  return { columns, requiredColumns: [['heading']] };
}

export const LISTING_LAYOUTS: Readonly<Record<OrderPreset, TableLayout>> = {
  shopify: layout(
    {
      ref: ['URL handle', 'Handle'],
      heading: ['Title'],
      code: ['SKU', 'Variant SKU'],
      price: ['Price', 'Variant Price'],
      state: ['Status'],
      giftCard: ['Gift card'],
      ships: ['Requires shipping', 'Variant Requires Shipping'],
    },
    (n) => ({ [`name${n}`]: [`Option${n} name`], [`value${n}`]: [`Option${n} value`] }),
  ),
  woocommerce: layout(
    {
      ref: ['ID'],
      heading: ['Name'],
      code: ['SKU', 'Artikelnummer'],
      price: ['Regular price', 'Regulärer Preis'],
      state: ['Published', 'Veröffentlicht'],
      types: ['Type', 'Typ'],
      parent: ['Parent', 'Übergeordnetes Produkt'],
    },
    (n) => ({
      [`name${n}`]: [`Attribute ${n} name`, `Attribut ${n} Name`],
      [`value${n}`]: [`Attribute ${n} value(s)`, `Attribut ${n} Wert(e)`],
    }),
  ),
  etsy: layout(
    {
      heading: ['TITLE', 'TITEL'],
      code: ['SKU', 'BESTANDSEINHEIT'],
      price: ['PRICE', 'PREIS'],
      currency: ['CURRENCY_CODE', 'WÄHRUNGSCODE'],
      picture: ['IMAGE1', 'BILD1'],
    },
    (n) => ({
      [`type${n}`]: [`VARIATION ${n} TYPE`, `VARIATIONSTYP ${n}`],
      [`name${n}`]: [`VARIATION ${n} NAME`, `VARIATIONSNAME ${n}`],
      [`value${n}`]: [`VARIATION ${n} VALUES`, `VARIATIONSWERT ${n}`],
    }),
  ),
};

/** The store whose export of products has this header, if any. */
export function detectListings(header: readonly string[]): OrderPreset | undefined {
  const keys = new Set(header.map(headerKey));
  const has = (...names: string[]) => names.some((name) => keys.has(name));
  if (has('handle', 'url handle') && has('title')) return 'shopify';
  if (has('regular price', 'regulärer preis') && has('type', 'typ') && has('name')) return 'woocommerce';
  return has('title', 'titel') && has('currency_code', 'währungscode') && has('quantity', 'stückzahl', 'tags')
    ? 'etsy'
    : undefined;
}
