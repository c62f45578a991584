/** Turns each store's form of a product into a listing. Connectors and files both end here. */
import type { Listing, ListingVariant } from '../../contract/listings.ts';
import { nameKey, valueKey } from '../../domain/catalogue/option-names.ts';
import { MAX_SKU } from '../../domain/catalogue/schema.ts';
import { decodeEntities, toLineOfText } from '../../domain/stores/values.ts';
import { distinctBy } from '../../lib/arrays.ts';

const fit = (text: string) => toLineOfText(text, MAX_SKU);
const fitAll = (texts: readonly string[]) => distinctBy(texts.map(fit).filter(Boolean), valueKey);

/** Makes a store's texts fit a product's, and adds the values that only its variants name. */
function tidy(listing: Listing): Listing {
  const variants = listing.variants.map(({ values, sku, priceCents }) => ({
    values: values
      .map(({ option, value }) => ({ option: fit(option), value: fit(value) }))
      .filter(({ option, value }) => option !== '' && value !== ''),
    sku: fit(sku ?? '') || null,
    priceCents,
  }));
  const offered = [
    ...listing.options.flatMap(({ name, values }) => values.map((value) => ({ option: fit(name), value }))),
    ...variants.flatMap(({ values }) => values),
  ];
  const options = [...Map.groupBy(offered, ({ option }) => nameKey(option)).values()]
    .map((values) => ({ name: values[0]?.option ?? '', values: fitAll(values.map(({ value }) => value)) }))
    .filter(({ name, values }) => name !== '' && values.length > 0);
  const prices = variants.flatMap(({ priceCents }) => priceCents ?? []);
  const whole = variants.flatMap(({ values, sku }) => (values.length === 0 && sku) || []);
  return {
    ...listing,
    key: fit(listing.key),
    title: fit(listing.title) || fit(listing.key),
    skus: fitAll([...listing.skus, ...whole]),
    priceCents: listing.priceCents ?? (prices.length > 0 ? Math.min(...prices) : null),
    options,
    variants: variants.filter(({ values }) => values.length > 0),
  };
}

const NOTHING_LISTED = { skus: [], priceCents: null, currency: null, options: [], variants: [] };

type Located = Pick<Listing, 'title' | 'line'>;

type ShopifyProduct = Located &
  Readonly<{ handle: string; status: string; isPhysical: boolean; variants: readonly ListingVariant[] }>;

/** A product without options has one variant, whose Title is "Default Title". An unlisted product is sold by its link. */
export function shopifyListing({ handle, status, isPhysical, variants, ...rest }: ShopifyProduct): Listing {
  const isOnSale = !/^(?:draft|archived)$/i.test(status);
  return tidy({
    ...NOTHING_LISTED,
    ...rest,
    key: `shopify:${handle}`,
    status: isPhysical ? (isOnSale ? 'active' : 'draft') : 'notPhysical',
    variants: variants.map((variant) => ({
      ...variant,
      values: variant.values.filter(({ value }) => value !== 'Default Title'),
    })),
  });
}

type WooProduct = Located &
  Pick<Listing, 'priceCents' | 'options' | 'variants'> &
  Readonly<{ id: string; sku: string; types: readonly string[]; isPublished: boolean }>;

/** A grouped or an external product is only a page of links, and is never ordered. */
export function wooListing({
  id,
  sku,
  types,
  isPublished,
  title,
  options,
  variants,
  ...rest
}: WooProduct): Listing {
  const isPhysical = !types.some((type) => ['virtual', 'grouped', 'external'].includes(type));
  return tidy({
    ...rest,
    key: `woocommerce:${id}`,
    title: decodeEntities(title),
    status: isPhysical ? (isPublished ? 'active' : 'draft') : 'notPhysical',
    skus: [sku],
    currency: null,
    options: options.map(({ name, values }) => ({
      name: decodeEntities(name),
      values: values.map(decodeEntities),
    })),
    variants: variants.map((variant) => ({
      ...variant,
      // The API gives a variation without a SKU its parent's.
      sku: variant.sku === sku ? null : variant.sku,
      values: variant.values.map(({ option, value }) => ({
        option: decodeEntities(option),
        value: decodeEntities(value),
      })),
    })),
  });
}

/** Etsy's file has only active listings, with one price each and no id. */
export function etsyListing(given: Omit<Listing, 'key' | 'status' | 'variants'>): Listing {
  const title = decodeEntities(given.title);
  return tidy({ ...given, key: `etsy:${title}`, title, status: 'active', variants: [] });
}

/** Stands for variants whose product has no row in the file, so that a person learns of them. */
export const missingListing = (store: string, name: string, line: number): Listing =>
  tidy({ ...NOTHING_LISTED, key: `${store}:missing ${line}`, title: name, line, status: 'noProductRow' });
