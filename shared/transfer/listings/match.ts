/** Matches a store's listings to the shop's products and parts. `commands.ts` then carries out what a person confirms. */
import type { Listing, ListingProblem } from '../../contract/listings.ts';
import { type OptionContext, optionContext, optionsOf } from '../../domain/catalogue/configure.ts';
import { isCalled, isSpelt, valueKey } from '../../domain/catalogue/option-names.ts';
import { MAX_OPTION_VALUES, type OrderedValue } from '../../domain/catalogue/option-schema.ts';
import { MAX_PRODUCT_PARTS, type Product, skusOf } from '../../domain/catalogue/schema.ts';
import { titleOf } from '../../domain/catalogue/title.ts';
import { MAX_VARIANTS } from '../../domain/catalogue/variant-schema.ts';
import { missingFromPlate } from '../../domain/jobs/files.ts';
import type { Part, Shop } from '../../domain/model.ts';
import { defaultPlate } from '../../domain/parts/plates.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { bySku } from '../../domain/state/keys.ts';
import type { Id } from '../../domain/text.ts';
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { type ListedOption, mayChooseParts, meaningsOf, parameterFor } from './options.ts';
import { type NamedParts, partFinder, saysPersonalised } from './part-names.ts';
import { optionMark, pictureMark, seenBy, sharedPictureMark, skuMark, valueMark } from './seen.ts';

export type ListingShop = Pick<Shop, 'parts' | 'files' | 'products' | 'filaments' | 'settings'>;

/** What one size prints: some parts, or a file that a person makes for each line. None leaves the size out. */
export type Contents = readonly Id[] | 'byHand';

/** One size of a listing, or all of it if `values` is empty. `candidates` are the parts that its name fits. */
export type Size = Readonly<{
  values: readonly OrderedValue[];
  candidates: readonly Id[];
  suggested: Contents;
}>;

export type Match = Readonly<{
  /** Without its prices, if they are in another currency than the shop's. */
  listing: Listing;
  /** The one that it has become, or that has its SKU or its name. */
  product: Product | undefined;
  /** For a new product. */
  sku: string;
  /** The SKUs for the whole product, with its title where orders go by that. */
  skus: readonly string[];
  options: readonly ListedOption[];
  /** Those that the product does not have yet. */
  sizes: readonly Size[];
  problem: ListingProblem | null;
}>;

/** Orders without a SKU go by the title. */
export const lacksSku = ({ skus, variants }: Listing): boolean =>
  skus.length === 0 && (variants.length === 0 || variants.some(({ sku }) => sku === null));

/** Every SKU by which an order can name the listing. */
export const listedSkus = (listing: Listing): string[] =>
  distinctBy(
    [
      ...listing.skus,
      ...listing.variants.flatMap(({ sku }) => sku ?? []),
      ...(lacksSku(listing) ? [listing.title] : []),
    ],
    bySku,
  );

/** BOOK for BOOK-WHI and BOOK-RED. */
function stemOf(listing: Listing): string {
  const [first = '', ...others] = lacksSku(listing) ? [] : listedSkus(listing);
  const stems = Array.from(first.matchAll(/[-_. /]/g), ({ index }) => first.slice(0, index));
  return (
    stems.findLast((stem) => others.every((sku) => sku.startsWith(first.slice(0, stem.length + 1)))) ?? ''
  );
}

const combinationsOf = (options: readonly ListedOption[]) =>
  options.reduce<OrderedValue[][]>(
    (earlier, { name, values }) =>
      earlier.flatMap((chosen) => values.map(({ value }) => [...chosen, { option: name, value }])),
    [[]],
  );

type Find = (values: readonly string[]) => NamedParts;
type FinderFor = (listing: Listing) => Find;

/** The options that choose between parts, each combination of their values, and the options that remain understood. */
function sizesOf(context: OptionContext, listing: Listing, find: Find, isExact: boolean) {
  const isComplete = ({ id }: Part) => {
    const plate = defaultPlate(context, { part: id });
    return plate === undefined || missingFromPlate(plate).length === 0;
  };
  const onlyOf = (fitting: NamedParts) =>
    (isExact ? fitting.isExact : fitting.isOneThing) ? fitting.parts.slice(0, 1).filter(isComplete) : [];
  const plain = find([]);
  const template = onlyOf(plain)[0]?.template;
  const options = meaningsOf(context, listing, isExact).map((option) => {
    const parameter = template && option.kind === 'parts' ? parameterFor(template, option) : undefined;
    return parameter ? { ...option, parameter } : option;
  });
  const open = options.filter((option) => !option.parameter && mayChooseParts(context, option));
  const named = open.filter(({ values }) => values.some(({ value }) => find([value]).parts.length > 0));
  const isByHand = !isExact && saysPersonalised(listing) && named.length + plain.parts.length === 0;
  const choosing = named.length > 0 ? named : open.slice(0, isByHand ? 0 : 1);
  const count = choosing.reduce((product, { values }) => product * values.length, 1);
  const isTooLarge = count > (choosing.length > 1 ? MAX_PRODUCT_PARTS : MAX_OPTION_VALUES);
  const found = (isTooLarge ? [] : combinationsOf(choosing)).map((values) => ({
    values,
    fitting: find(values.map(({ value }) => value)),
  }));
  // With the parts Vase and Vase large, the Vase is the only size that is left: Small.
  const isLastSize =
    !isExact && plain.isExact && found.filter(({ fitting }) => fitting.parts.length === 0).length === 1;
  const sizes = found.map(({ values, fitting }): Size => {
    const hasOwn = fitting.parts.length > 0;
    const suggested = onlyOf(hasOwn || !isLastSize ? fitting : plain).map(({ id }) => id);
    return {
      values,
      candidates: (hasOwn ? fitting : plain).parts.map(({ id }) => id),
      suggested: isByHand ? 'byHand' : suggested,
    };
  });
  // That the other options change nothing is a guess.
  const isGuess = (option: ListedOption) => isExact && open.includes(option) && !choosing.includes(option);
  return { options: options.filter((option) => !isGuess(option)), sizes, isTooLarge };
}

/** A product gains sizes only in an option of their own. The others are asked about with their first order. */
function newSizes(product: Product, sizes: readonly Size[]): Size[] {
  const seen = seenBy(product);
  return sizes.filter(({ values: [given, second] }) => {
    if (given === undefined || second !== undefined || seen.has(valueMark(given))) return false;
    const option = optionsOf(product).find((own) => isCalled(own, given.option));
    if (option === undefined) return !seen.has(optionMark(given.option)) && product.parts.length > 0;
    return option.kind === 'parts' && !option.values.some((entry) => isSpelt(entry, given.value));
  });
}

const storeOf = ({ key }: Pick<Listing, 'key'>) => key.split(':', 1)[0];

/**
 * The products of the listings without a SKU whose title has changed, found by their first picture. A copy of a listing
 * may show the same picture, and an export leaves out what has sold out. So the picture must never have been shared, the
 * old title must be gone, and the new one must not name another part, as Mug XL does after Mug.
 */
function retitledProducts(
  products: readonly Product[],
  listings: readonly Listing[],
  finderFor: FinderFor,
): Map<Listing, Product> {
  const keys = new Set(listings.map(({ key }) => key));
  const marked = products.flatMap((product) => Array.from(seenBy(product), (mark) => ({ mark, product })));
  const byMark = Map.groupBy(marked, ({ mark }) => mark);
  const found = new Map<Listing, Product>();
  for (const listing of listings.filter(lacksSku)) {
    const { picture, sharesPicture } = listing;
    if (!picture || sharesPicture || byMark.has(sharedPictureMark(picture))) continue;
    const [owner, rival] = byMark.get(pictureMark(picture)) ?? [];
    if (!owner || rival || owner.product.listings.some(({ key }) => keys.has(key))) continue;
    const named = finderFor(listing)([]).parts.map(({ id }) => id);
    if (named.length === 0 || owner.product.parts.some(({ part }) => named.includes(part)))
      found.set(listing, owner.product);
  }
  return found;
}

/** Returns a function that finds a listing's product: by an earlier import, else by a SKU, its picture or its name. */
function productFinder({ products }: ListingShop, listings: readonly Listing[], finderFor: FinderFor) {
  const all = [...products.values()].sort((a, b) => Number(b.retired) - Number(a.retired));
  const live = all.filter(({ retired }) => !retired);
  const byKey = new Map(all.flatMap((product) => product.listings.map(({ key }) => [key, product])));
  const owners = new Map(live.flatMap((product) => skusOf(product).map((sku) => [bySku(sku), product])));
  const byName = Map.groupBy(live, ({ name }) => valueKey(name));
  const titles = Map.groupBy(listings, ({ title }) => valueKey(titleOf(title)));
  const retitled = retitledProducts(all, listings, finderFor);
  const find = (listing: Listing): Product | undefined => {
    const name = valueKey(titleOf(listing.title));
    const [namesake, rival] = titles.get(name)?.length === 1 ? (byName.get(name) ?? []) : [];
    const isFree = !rival && !namesake?.listings.some((other) => storeOf(other) === storeOf(listing));
    const [owner] = listedSkus(listing).flatMap((sku) => owners.get(bySku(sku)) ?? []);
    return byKey.get(listing.key) ?? owner ?? retitled.get(listing) ?? (isFree ? namesake : undefined);
  };
  return { find, owners };
}

const withoutPrices = (listing: Listing): Listing => ({
  ...listing,
  priceCents: null,
  variants: listing.variants.map((variant) => ({ ...variant, priceCents: null })),
});

/**
 * Yields a match for each listing, in their order.
 * @param isExact whether to suggest only what needs nobody to confirm it
 */
export function* matchListings(
  shop: ListingShop,
  given: readonly Listing[],
  isExact = false,
): Generator<Match> {
  const { currency } = settingsOf(shop);
  const listings = given.map((listing) =>
    (listing.currency ?? currency) === currency ? listing : withoutPrices(listing),
  );
  const context = optionContext(shop);
  const finderFor = partFinder(shop, listings);
  const { find, owners } = productFinder(shop, listings, finderFor);
  const usersOf = (namesOf: (listing: Listing) => string[], among = listings) =>
    Map.groupBy(
      among.flatMap((listing) => distinct(namesOf(listing).map(bySku)).map((key) => ({ key, listing }))),
      ({ key }) => key,
    );
  // A draft is often a copy of a listing, with its SKUs.
  const onSale = usersOf(
    listedSkus,
    listings.filter(({ status }) => status === 'active'),
  );
  const claims = usersOf((listing) => [...listedSkus(listing), stemOf(listing), listing.title]);
  const isFree = (sku: string) =>
    sku !== '' && claims.get(bySku(sku))?.length === 1 && !owners.has(bySku(sku));

  function problemOf(
    listing: Listing,
    product: Product | undefined,
    isTooLarge: boolean,
  ): ListingProblem | null {
    if (listing.status === 'noProductRow') return { code: listing.status };
    if (product?.retired) return { code: 'retired' };
    if (isTooLarge) return { code: 'tooLarge' };
    const isImported = product?.listings.some(({ key }) => key === listing.key);
    const seen = seenBy(product);
    for (const sku of listedSkus(listing)) {
      const owner = owners.get(bySku(sku));
      // A SKU that the listing had before has been moved to its owner by a person.
      if (owner && owner !== product && !seen.has(skuMark(sku)))
        return { code: 'takenSku', sku, name: owner.name };
      const other = onSale.get(bySku(sku))?.find((user) => user.listing !== listing);
      if (other && !(isImported && owner))
        return { code: 'sharedSku', sku, name: titleOf(other.listing.title) };
    }
    return listing.status === 'active' || isImported ? null : { code: listing.status };
  }

  for (const listing of listings) {
    const product = find(listing);
    const { options, sizes, isTooLarge } = sizesOf(context, listing, finderFor(listing), isExact);
    const { title, variants } = listing;
    // Shopify's orders name a line `Title - Variant`, so a title with such a dash must be known as a whole.
    const goesByTitle = lacksSku(listing) || (title.includes(' - ') && isFree(title));
    // A SKU that all variants share is the product's: CLIP, for both red and blue clips.
    const isShared = variants.length > 1 && listedSkus(listing).length === 1;
    const whole = isShared ? listedSkus(listing) : listing.skus;
    const own = whole.length === 1 ? whole : [stemOf(listing), title].filter(isFree);
    const isOverLimit =
      variants.length > MAX_VARIANTS || options.some(({ values }) => values.length > MAX_OPTION_VALUES);
    yield {
      listing,
      product,
      sku: own[0] ?? listedSkus(listing)[0] ?? title,
      skus: [...listing.skus, ...(goesByTitle ? [title] : [])],
      options,
      sizes: product ? newSizes(product, sizes) : sizes,
      problem: problemOf(listing, product, isTooLarge || isOverLimit),
    };
  }
}
