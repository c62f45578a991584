/** Turns confirmed matches into the commands that add products, or add to them. Nothing that a product has is changed. */
import type { Listing } from '../../contract/listings.ts';
import { type OptionAnswer, unstockedSizes, withAnswers } from '../../domain/catalogue/answers.ts';
import { wantedBy } from '../../domain/catalogue/colours.ts';
import { isMainColour, optionsOf } from '../../domain/catalogue/configure.ts';
import { toOption } from '../../domain/catalogue/option-input.ts';
import { isCalled, isSpelt, nameKey } from '../../domain/catalogue/option-names.ts';
import type { OrderedValue } from '../../domain/catalogue/option-schema.ts';
import {
  MAX_ALIASES,
  MAX_COLOURS,
  type Product,
  productFields,
  skusOf,
} from '../../domain/catalogue/schema.ts';
import { keepsStock } from '../../domain/catalogue/stocked.ts';
import { titleOf } from '../../domain/catalogue/title.ts';
import { PLAIN_VARIANT, type Variant } from '../../domain/catalogue/variant-schema.ts';
import { variantKey } from '../../domain/catalogue/variants.ts';
import { isSameValue } from '../../domain/canonical.ts';
import type { SingleInput } from '../../domain/commands.ts';
import { newRecord } from '../../domain/fields.ts';
import { bySku } from '../../domain/state/keys.ts';
import type { Id } from '../../domain/text.ts';
import { distinct, distinctBy } from '../../lib/arrays.ts';
import { type Contents, lacksSku, type ListingShop, listedSkus, type Match } from './match.ts';
import { type ListedOption, textOptions } from './options.ts';
import { saysPersonalised } from './part-names.ts';
import {
  optionMark,
  pictureMark,
  seenBy,
  sharedPictureMark,
  skuMark,
  valueMark,
  variantMark,
} from './seen.ts';

type Chosen = Readonly<{ values: readonly OrderedValue[]; parts: readonly Id[] }>;

const entryOf = (part: Id): Product['parts'][number] => ({
  part,
  quantity: 1,
  fileId: null,
  plateIndex: null,
  material: null,
  colour: null,
});

/** A second colour needs a part that shows a second filament. */
const fitsParts = (shop: ListingShop, parts: Product['parts']) => (option: ListedOption) =>
  !option.filament || parts.some((part) => wantedBy(shop, part, false).length > 1);

function newProduct(shop: ListingShop, match: Match, sizes: readonly Chosen[], isByHand: boolean): Product {
  const { listing, sku } = match;
  const choosing = new Set(match.sizes[0]?.values.map(({ option }) => option));
  // With two options, each combination lists its parts anew, so that none is printed for another.
  const uses = sizes.flatMap(({ values, parts }) => parts.map((part) => ({ part, values })));
  const listed = choosing.size > 1 ? uses : distinctBy(uses, ({ part }) => part);
  const positionsOf = (name: string, wanted: string) =>
    uses
      .filter(({ values }) => values.some(({ option, value }) => option === name && value === wanted))
      .map((use) =>
        choosing.size > 1 ? listed.indexOf(use) : listed.findIndex(({ part }) => part === use.part),
      );
  const parts = isByHand ? [] : listed.map(({ part }) => entryOf(part));
  const offered = match.options.filter(fitsParts(shop, parts)).map((option) => {
    if (isByHand || !choosing.has(option.name)) return option;
    const values = option.values.map((entry) => ({ ...entry, parts: positionsOf(option.name, entry.value) }));
    return { ...option, values: values.filter((entry) => entry.parts.length > 0) };
  });
  const [template = null] = parts.flatMap(({ part }) => shop.parts.get(part)?.template ?? []);
  const isPersonalised = template !== null || saysPersonalised(listing);
  const texts = isPersonalised
    ? textOptions(
        template,
        offered.map(({ name }) => name),
      )
    : [];
  const options = [...offered, ...texts].map(toOption);
  const fields = { sku, name: titleOf(listing.title), priceCents: listing.priceCents, parts, options };
  return newRecord(productFields, { ...fields, id: '', createdAt: 0 });
}

/** The product's option for one of the listing's. One store's Colour is another's Primary color. */
function ownOption(product: Product, listed: ListedOption) {
  const options = optionsOf(product);
  const named = options.find((option) => isCalled(option, listed.name));
  return named ?? (isMainColour(toOption(listed)) ? options.find(isMainColour) : undefined);
}

/** Answers what is new in the listing's options, as a person would with its first order. */
function withNewValues(shop: ListingShop, product: Product, match: Match, sizes: readonly Chosen[]): Product {
  const seen = seenBy(product);
  const common = product.parts.filter((_, position) =>
    product.options.every(({ kind, parts }) => kind !== 'parts' || !parts.includes(position)),
  );
  const answers = match.options.filter(fitsParts(shop, product.parts)).flatMap((listed): OptionAnswer[] => {
    const { name, kind, filament } = listed;
    const own = ownOption(product, listed);
    if (own ? own.kind !== kind : seen.has(optionMark(name))) return [];
    const choosesParts =
      (kind === 'parts' && Boolean(own?.parts.length)) ||
      match.sizes.some(({ values }) => values[0]?.option === name);
    const values = listed.values.flatMap(({ parts: _, ...entry }): OptionAnswer['values'] => {
      const { value } = entry;
      if (seen.has(valueMark({ option: name, value })) || own?.values.some((known) => isSpelt(known, value)))
        return [];
      if (!choosesParts) return [entry];
      const size = sizes.find(
        (chosen) => chosen.values[0]?.option === name && chosen.values[0].value === value,
      );
      const parts = [...(own ? common : []), ...(size?.parts.map(entryOf) ?? [])];
      return size
        ? [
            {
              ...entry,
              parts: parts.map(({ colours, ...part }) => ({ ...part, ...(colours && { colours }) })),
            },
          ]
        : [];
    });
    // Where nobody has said which parts an option of an existing product chooses, it is left for its first order.
    if (values.length === 0 || (!own && kind === 'parts' && !choosesParts)) return [];
    return [own ? { name: own.name, values } : { name, kind, filament, values }];
  });
  const answered = withAnswers(
    product,
    answers,
    (part) => ({ ...entryOf(part.part ?? ''), ...part }) as Product['parts'][number],
  );
  return 'code' in answered
    ? product
    : { ...answered, variants: [...product.variants, ...unstockedSizes(product, answered)] };
}

/** The main colours that the product has gained. One that keeps stock does not start to keep those too. */
function withColours(product: Product, old: Product | undefined): Product {
  const coloursOf = (own: Product | undefined) =>
    (own &&
      optionsOf(own)
        .find(isMainColour)
        ?.values.map(({ value }) => value)) ??
    [];
  const added = keepsStock(product)
    ? []
    : coloursOf(product).filter((colour) => !coloursOf(old).includes(colour));
  return { ...product, colours: [...product.colours, ...added].slice(0, MAX_COLOURS) };
}

/** Spells a listing's value as the product does. Undefined if the product lacks it. */
function spelling(product: Product, { options }: Match) {
  const own = new Map(options.map((listed) => [nameKey(listed.name), ownOption(product, listed)]));
  return (given: OrderedValue): OrderedValue | undefined => {
    const option = own.get(nameKey(given.option));
    const entry = option?.values.find((known) => isSpelt(known, given.value));
    return option && entry && { option: option.name, value: entry.value };
  };
}

/**
 * Adds the listing's new variants and SKUs. A SKU that several variants share, or whose variant has a value that the product
 * lacks, means the whole product.
 */
function withVariants(product: Product, match: Match, isTaken: (sku: string) => boolean): Product {
  const { listing } = match;
  const seen = seenBy(product);
  const spell = spelling(product, match);
  const known = new Set(skusOf(product).map(bySku));
  const isNew = (sku: string) => !known.has(bySku(sku)) && !seen.has(skuMark(sku)) && !isTaken(sku);
  const sharing = Map.groupBy(listing.variants, ({ sku }) => bySku(sku ?? ''));
  const variants = new Map(product.variants.map((variant) => [variantKey(variant.values), variant]));
  const marks = [...listedSkus(listing), ...match.skus].map(skuMark);
  if (listing.picture && lacksSku(listing))
    marks.push((listing.sharesPicture ? sharedPictureMark : pictureMark)(listing.picture));
  for (const given of listing.variants) {
    const values = given.values.map(spell);
    if (!values.every((value) => value !== undefined)) continue;
    marks.push(variantMark(given.values));
    const old = variants.get(variantKey(values)) ?? { ...PLAIN_VARIANT, values };
    const sku =
      given.sku && isNew(given.sku) && sharing.get(bySku(given.sku))?.length === 1 ? given.sku : null;
    const hasPrice = !seen.has(variantMark(given.values)) && given.priceCents !== listing.priceCents;
    const variant = {
      ...old,
      sku: old.sku ?? sku,
      priceCents: old.priceCents ?? (hasPrice ? given.priceCents : null),
    };
    if (variant.sku !== null) known.add(bySku(variant.sku));
    if (!isSameValue(variant, old)) variants.set(variantKey(values), variant);
  }
  const aliases = distinctBy([...match.skus, ...listedSkus(listing)], bySku).filter(isNew);
  for (const { name, values } of match.options) {
    const had = values.map(({ value }) => ({ option: name, value })).filter(spell);
    if (had.length > 0) marks.push(optionMark(name), ...had.map(valueMark));
  }
  return {
    ...product,
    aliases: [...product.aliases, ...aliases].slice(0, Math.max(MAX_ALIASES, product.aliases.length)),
    variants: [...variants.values()],
    listings: withMarks(product, listing, marks),
  };
}

function withMarks({ listings }: Product, { key }: Listing, marks: readonly string[]): Product['listings'] {
  const old = listings.find((listing) => listing.key === key);
  const listing = { key, seen: distinct([...(old?.seen.split(' ') ?? []), ...marks]).join(' ') };
  return old ? listings.with(listings.indexOf(old), listing) : [...listings, listing];
}

/** Leaves out what is null, which makes 2,000 variants a third smaller. */
const toInput = ({ values, sku, priceCents, boughtParts, minimumStock }: Variant) => ({
  values: [...values],
  ...(sku !== null && { sku }),
  ...(priceCents !== null && { priceCents }),
  ...(boughtParts !== null && { boughtParts: [...boughtParts] }),
  ...(minimumStock !== null && { minimumStock }),
});

const SENT = ['aliases', 'colours', 'parts', 'options', 'variants', 'listings'] as const;

function commandFor(product: Product, old: Product | undefined): SingleInput | null {
  const changed = SENT.filter((field) => !isSameValue(product[field], old?.[field] ?? []));
  if (old && changed.length === 0) return null;
  const inputs = { ...product, variants: product.variants.map(toInput) };
  const fields = Object.fromEntries(changed.map((field) => [field, inputs[field]]));
  const { sku, name, priceCents } = product;
  return old
    ? { ...fields, type: 'product.edit', id: old.id }
    : { parts: [], ...fields, type: 'product.create', sku, name, priceCents };
}

/** `same`: its product has all of it already. `repeated`: an earlier listing has its SKU or its product. */
export type Outcome = SingleInput | 'same' | 'noParts' | 'repeated';

/**
 * Returns a function that gives the command for each confirmed match in turn. A SKU or a product goes to the first listing
 * that has it.
 */
export function listingCommands(shop: ListingShop) {
  const live = [...shop.products.values()].filter(({ retired }) => !retired);
  const owned = new Set(live.flatMap(skusOf).map(bySku));
  const claimed = new Set<string>();
  /** @param contents for each of its sizes */
  return (match: Match, contents: readonly Contents[]): Outcome => {
    const { product: old, listing } = match;
    const sizes = match.sizes.flatMap(({ values }, position) => {
      const parts = contents[position] ?? [];
      return parts === 'byHand' || parts.length === 0 ? [] : { values, parts };
    });
    const isByHand = sizes.length === 0 && contents.includes('byHand');
    if (!old && sizes.length === 0 && !isByHand) return 'noParts';
    const claims = [...listedSkus(listing).map(bySku), ...(old ? [old.id] : [])];
    if (claims.some((claim) => claimed.has(claim))) return 'repeated';
    for (const claim of claims) claimed.add(claim);
    const base = old ? withNewValues(shop, old, match, sizes) : newProduct(shop, match, sizes, isByHand);
    const product = withVariants(withColours(base, old), match, (sku) => owned.has(bySku(sku)));
    return commandFor(product, old) ?? 'same';
  };
}
