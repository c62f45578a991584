/** Command handlers for products. */
import { z } from 'zod';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import type { CommandResult, Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { getPart, libraryOf, platesOf } from '../parts/plates.ts';
import { Name } from '../parts/schema.ts';
import { BoughtParts, resolveBoughtParts } from './bought-parts.ts';
import { ChoiceInput, inLatestVersion, resolveChoice, withCurrentPart } from './choices.ts';
import { byPart, bySku } from '../state/keys.ts';
import { MAX_PRODUCT_PARTS, PartsPerProduct, type Product, productFields, skusOf } from './schema.ts';
import { type OptionInput, OptionsInput, toOption } from './option-input.ts';
import { positionsAfter, withMovedParts } from './option-parts.ts';
import { MAX_OPTION_VALUES, MAX_OPTIONS } from './option-schema.ts';
import { withoutSamples } from './samples.ts';
import { remainingVariants, resolveVariants, type VariantInput, VariantsInput } from './variant-input.ts';
import { ImportedListings, MAX_VARIANTS } from './variant-schema.ts';

export const ProductPart = ChoiceInput.extend({
  quantity: PartsPerProduct.meta({ description: 'How many one product takes.' }),
  name: Name.optional().meta({ description: 'Renames a part that no product uses yet.' }),
});

const ProductParts = z
  .array(ProductPart)
  .max(MAX_PRODUCT_PARTS, `must be at most ${MAX_PRODUCT_PARTS} parts`)
  .meta({ description: 'Empty for a product that is made by hand, from a file for each line.' });

/**
 * Resolves a product's parts. A choice that is listed twice gets the sum of its quantities.
 * @param keepsRepeats whether to keep both entries instead, because options tell them apart
 */
function resolveParts(
  draft: Draft,
  given: z.output<typeof ProductParts>,
  keepsRepeats: boolean,
): Pick<Product, 'parts'> | Refusal {
  const parts = new Map<string, Product['parts'][number]>();
  for (const entry of given) {
    const resolved = resolveChoice(draft, entry);
    if ('code' in resolved) return resolved;
    const { part } = resolved.choice;
    if (draft.find('products', byPart(part)).length === 0) edit(draft, 'parts', part, { name: entry.name });
    const key = JSON.stringify(keepsRepeats ? parts.size : resolved.choice);
    parts.set(key, { ...resolved.choice, quantity: entry.quantity + (parts.get(key)?.quantity ?? 0) });
  }
  return { parts: [...parts.values()] };
}

const CONTENTS = {
  boughtParts: BoughtParts.optional().meta({ description: 'Bought parts may also be listed in `parts`.' }),
  options: OptionsInput.optional(),
  variants: VariantsInput.optional(),
  listings: ImportedListings.optional(),
};

type Contents = Pick<Product, 'parts' | 'boughtParts' | 'options'>;

/**
 * Sorts the given parts into printed and bought ones. If either kind is not given, the product keeps its list
 * from `old`.
 */
function resolveContents(
  draft: Draft,
  parts: z.output<typeof ProductParts> | undefined,
  boughtParts: Contents['boughtParts'] | undefined,
  options: readonly OptionInput[] | undefined,
  old: Contents,
): Contents | Refusal {
  const isBought = ({ part }: z.output<typeof ChoiceInput>) => Boolean(getPart(draft, part)?.bought);
  const listed = parts?.filter(isBought).map(({ part, quantity }) => ({ part: part ?? '', quantity })) ?? [];
  const given = options?.map(toOption);
  const printed = parts
    ? resolveParts(
        draft,
        parts.filter((part) => !isBought(part)),
        (given ?? old.options).some((option) => option.parts.length > 0),
      )
    : old;
  if ('code' in printed) return printed;
  const bought = resolveBoughtParts(draft, [
    ...listed,
    ...(boughtParts ?? (listed.length > 0 ? [] : old.boughtParts)),
  ]);
  if ('code' in bought) return bought;
  const count = (parts ?? old.parts).length;
  const invalidOption = given?.find((option) =>
    option.parts.some((position) => position >= count || isBought(parts?.[position] ?? {})),
  );
  if (invalidOption !== undefined) return { code: 'optionParts', params: { name: invalidOption.name } };
  const before = given && parts ? parts.filter((part) => !isBought(part)) : undefined;
  const positions = before
    ? (parts ?? []).map((part) => before.indexOf(part))
    : positionsAfter(old.parts, printed.parts);
  return {
    parts: printed.parts,
    boughtParts: bought,
    options: withMovedParts(given ?? old.options, positions),
  };
}

/** Returns a refusal if another live product has one of its SKUs, otherwise null. */
function checkSkus(draft: Draft, product: Product): CommandResult | null {
  for (const sku of skusOf(product)) {
    const other = draft.find('products', bySku(sku)).find(({ id }) => id !== product.id);
    if (other !== undefined) return refuse({ code: 'duplicateSku', params: { sku, name: other.name } });
  }
  return null;
}

/**
 * A product must fit, with room to spare, into one command of 600 KB, so that a client can send it back and
 * an export can restore it.
 */
const MAX_PRODUCT_BYTES = 500 * 1024;

/**
 * Refuses a product that is too large. The commands' schemas are not enough, because answering questions
 * about order lines adds to a product over time.
 */
function checkSize(product: Product): CommandResult | null {
  const { name, parts, options, variants } = product;
  const isTooLarge =
    parts.length > MAX_PRODUCT_PARTS ||
    options.length > MAX_OPTIONS ||
    options.some(({ values }) => values.length > MAX_OPTION_VALUES) ||
    variants.length > MAX_VARIANTS ||
    new TextEncoder().encode(JSON.stringify(product)).length > MAX_PRODUCT_BYTES;
  return isTooLarge ? refuse({ code: 'tooManyOptions', params: { name } }) : null;
}

/**
 * Returns a refusal if a part that is being added to the product, or restored with it, has lost its plates.
 * Otherwise returns null.
 */
function checkFiles(draft: Draft, product: Product): CommandResult | null {
  const old = draft.get('products', product.id);
  // A new product is not checked, because an import may add it before its files.
  if (old === undefined) return null;
  const deleted = product.parts
    .filter(({ part }) => old.retired || !old.parts.some((entry) => entry.part === part))
    .flatMap(({ part }) => getPart(draft, part) ?? [])
    .find((part) => part.template === null && platesOf(libraryOf(draft), part).length === 0);
  return deleted ? refuse({ code: 'partFileDeleted', params: { name: deleted.name } }) : null;
}

/** Stores a product. `followProducts` then queues its minimum stock and the lines that wait for it. */
export function saveProduct(draft: Draft, given: Product): CommandResult {
  const product = {
    ...given,
    parts: given.parts.map((choice) => inLatestVersion(draft, withCurrentPart(draft, choice))),
  };
  const refusal = product.retired
    ? null
    : (checkSize(product) ?? checkSkus(draft, product) ?? checkFiles(draft, product));
  if (refusal !== null) return refusal;
  draft.put('products', product);
  return accept(product.id);
}

function saveWithVariants(draft: Draft, product: Product, given: readonly VariantInput[] | undefined) {
  const variants = given
    ? resolveVariants(draft, product, given)
    : remainingVariants(product, product.variants);
  return 'code' in variants ? refuse(variants) : saveProduct(draft, { ...product, variants });
}

export const createProduct = command(
  { permission: 'jobs.manage', summary: 'Add a product. Order lines that wait for its SKU are queued.' },
  createSchema(productFields).extend({
    parts: ProductParts,
    ...CONTENTS,
  }),
  (draft, { id: requestedId, parts, boughtParts, options, variants, ...fields }) => {
    if (requestedId !== undefined && draft.isTaken('products', requestedId))
      return duplicateId('products', requestedId);
    const resolved = resolveContents(draft, parts, boughtParts, options, {
      parts: [],
      boughtParts: [],
      options: [],
    });
    if ('code' in resolved) return refuse(resolved);
    const id = requestedId ?? draft.newId('products');
    const product = newRecord(productFields, { ...fields, ...resolved, id, createdAt: draft.at });
    return saveWithVariants(draft, product, variants);
  },
);

export const editProduct = command(
  { permission: 'jobs.manage', summary: 'Update a product. Existing orders keep it as it was sold.' },
  editSchema(productFields).extend({
    parts: ProductParts.optional(),
    ...CONTENTS,
  }),
  (draft, { id, parts, boughtParts, options, variants, ...fields }) => {
    const product = draft.get('products', id);
    if (product === undefined) return notFound('products', id);
    const resolved = resolveContents(draft, parts, boughtParts, options, product);
    if ('code' in resolved) return refuse(resolved);
    const edited = { ...product, ...omitUndefined(fields), ...resolved };
    return saveWithVariants(draft, withoutSamples(draft, product, edited), variants);
  },
);

function setRetired(draft: Draft, id: Id, isRetired: boolean): CommandResult {
  const product = draft.get('products', id);
  if (product === undefined) return notFound('products', id);
  if (product.retired === isRetired) return (isRetired ? retired : notRetired)('products', id);
  return saveProduct(draft, { ...product, retired: isRetired });
}

export const retireProduct = command(
  {
    permission: 'jobs.manage',
    summary: 'Retire a product, which frees its SKUs and ends its minimum stock. Existing orders continue.',
    sets: ['products.retired'],
  },
  ById,
  (draft, { id }) => setRetired(draft, id, true),
);

export const restoreProduct = command(
  { permission: 'jobs.manage', summary: 'Restore a retired product.', sets: ['products.retired'] },
  ById,
  (draft, { id }) => setRetired(draft, id, false),
);
