/** Reads the listings in a store's export of products. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { FileNote, ImportOptions, OrderPreset } from '../../contract/import-export.ts';
import { MAX_ROWS } from '../../contract/import-limits.ts';
import type { Listing } from '../../contract/listings.ts';
import { nameKey } from '../../domain/catalogue/option-names.ts';
import type { Settings } from '../../domain/settings/schema.ts';
import type { Steps } from '../../domain/steps.ts';
import { decodeEntities } from '../../domain/stores/values.ts';
import { MAX_ERRORS } from '../limits.ts';
import { readSheet } from '../sheets/read.ts';
import { type FileContent, tableRows } from '../table.ts';
import { etsyListing, missingListing, shopifyListing, wooListing } from './from-stores.ts';
import { LISTING_LAYOUTS, type ListingRow, OPTION_NUMBERS } from './layouts.ts';
import { checksumOf } from './seen.ts';

type Row = ListingRow & Readonly<{ line: number }>;

/** The options that `named` names, each with the cell that the row has for it. */
const optionCells = (row: Row, named: Row = row) =>
  OPTION_NUMBERS.flatMap((n) => {
    const option = named[`name${n}`] ?? named[`type${n}`];
    return option === undefined ? [] : { option, value: row[`value${n}`] ?? '' };
  });

const variantOf = (row: Row, named?: Row) => ({
  values: optionCells(row, named),
  sku: row.code ?? null,
  priceCents: row.price ?? null,
});

const isFalse = (cell = '') => /^(?:false|falsch)$/i.test(cell);
const isTrue = (cell = '') => /^(?:true|wahr)$/i.test(cell);

/** Only a product's first row has its title and its options' names. Further pictures have rows of their own. */
function fromShopify(rows: readonly Row[]): Listing[] {
  return [...Map.groupBy(rows, ({ ref, heading = '' }) => ref ?? heading)].flatMap(([handle, own]) => {
    const first = own.find(({ heading }) => heading !== undefined);
    const sold = own.filter((row) => (row.code ?? row.price ?? row['value1']) !== undefined);
    if (first === undefined)
      return sold.slice(0, 1).map(({ code = '', line }) => missingListing('shopify', handle || code, line));
    const isShipped = sold.length === 0 || sold.some(({ ships }) => !isFalse(ships));
    return shopifyListing({
      handle,
      title: first.heading ?? '',
      line: first.line,
      status: first.state ?? '',
      isPhysical: isShipped && !isTrue(first.giftCard),
      // Shopify puts an apostrophe before a SKU of digits, so that a spreadsheet keeps its zeros.
      variants: sold.map((row) => variantOf({ ...row, code: row.code?.replace(/^'(?=\d)/, '') }, first)),
    });
  });
}

const typesOf = ({ types = '' }: Row) => types.toLowerCase().split(/, */);
const withoutEscapes = (value: string) => value.replaceAll('\\,', ',');
/** A spreadsheet may save 11 as `11.0`. */
const asWhole = (cell: string) => cell.replace(/^(-?\d+)[.,]0+$/, '$1');
const parentKey = (name: string) =>
  asWhole(name)
    .toLowerCase()
    .replace(/^id: +/, 'id:');

/** A variation names its parent by its SKU, or else as `id:12`. An attribute that no variation has only describes the product. */
function fromWoo(rows: readonly Row[]): Listing[] {
  const isVariation = (row: Row) => row.parent !== undefined || typesOf(row).includes('variation');
  const byParent = Map.groupBy(rows.filter(isVariation), ({ parent = '' }) => parentKey(parent));
  const claimed = new Set<Row>();
  const listings = rows.flatMap((row) => {
    if (isVariation(row) || row.heading === undefined) return [];
    const id = row.ref && asWhole(row.ref);
    const variations = [`id:${id}`, row.code].flatMap(
      (name) => (name && byParent.get(parentKey(name))) || [],
    );
    for (const variation of variations) claimed.add(variation);
    const chosen = new Set(
      variations.flatMap((own) => optionCells(own)).map(({ option }) => nameKey(option)),
    );
    const isChoice = (name: string) =>
      variations.length > 0 ? chosen.has(nameKey(name)) : typesOf(row).includes('variable');
    return wooListing({
      id: id ?? row.code ?? row.heading,
      title: row.heading,
      line: row.line,
      sku: row.code ?? '',
      types: typesOf(row),
      // 0 is a private product, -1 a draft, and 2 one that waits for review.
      isPublished: asWhole(row.state ?? '1') === '1',
      priceCents: row.price ?? null,
      options: optionCells(row)
        .filter(({ option }) => isChoice(option))
        .map(({ option, value }) => ({ name: option, values: value.split(/(?<!\\),/).map(withoutEscapes) })),
      variants: variations
        .map((own) => variantOf(own))
        .map((variant) => ({
          ...variant,
          values: variant.values.map(({ option, value }) => ({ option, value: withoutEscapes(value) })),
        })),
    });
  });
  const missing = [...byParent.values()].flatMap(([row]) => {
    if (row === undefined || claimed.has(row)) return [];
    const name = row.parent?.startsWith('id:') ? (row.heading ?? row.parent) : (row.parent ?? row.heading);
    return missingListing('woocommerce', name ?? row.code ?? '', row.line);
  });
  return [...listings, ...missing];
}

/** Etsy writes no space after the commas between values, so "Red, matte" is one. */
function fromEtsy(rows: readonly Row[]): Listing[] {
  const listings = rows
    .filter(({ heading }) => heading !== undefined)
    .map((row) =>
      etsyListing({
        title: row.heading ?? '',
        line: row.line,
        skus: row.code?.split(',') ?? [],
        priceCents: row.price ?? null,
        picture: row.picture,
        currency: row.currency?.toUpperCase() ?? null,
        options: optionCells(row).map(({ option, value }) => ({
          name: decodeEntities(option),
          values: decodeEntities(value).split(/,(?! )/),
        })),
      }),
    );
  // A copy of a listing often keeps its title, and then only its SKU tells the two apart.
  const byKey = Map.groupBy(listings, ({ key }) => key);
  const byPicture = Map.groupBy(listings, ({ picture }) => picture);
  return listings.map((listing) => {
    const { key, skus, picture } = listing;
    return {
      ...listing,
      ...(byKey.get(key)?.length !== 1 && { key: `${key} ${checksumOf(skus[0] ?? '')}` }),
      ...(picture && { sharesPicture: byPicture.get(picture)?.length !== 1 }),
    };
  });
}

const READERS = { shopify: fromShopify, woocommerce: fromWoo, etsy: fromEtsy };

/** `listings` is empty if there are errors. */
export function* readListings(
  store: OrderPreset,
  content: FileContent,
  settings: Settings,
  options: ImportOptions,
): Steps<Readonly<{ listings: readonly Listing[]; errors: readonly FileNote[] }>> {
  const rows: Row[] = [];
  const errors: FileNote[] = [];
  for (const item of readSheet(LISTING_LAYOUTS[store], tableRows(content), options, settings)) {
    if (item.kind === 'error') errors.push(item.error);
    if (item.kind === 'given') rows.push({ ...(item.given as ListingRow), line: item.line });
    if (rows.length > MAX_ROWS)
      return { listings: [], errors: [fileMessage('tooManyRows', { max: MAX_ROWS })] };
    if (errors.length >= MAX_ERRORS) break;
    yield;
  }
  return { listings: errors.length > 0 ? [] : READERS[store](rows), errors };
}
