/** Validates the variants in a command, and converts them to the form that a product stores. */
import { z } from 'zod';
import { distinctBy } from '../../lib/arrays.ts';
import { omitUndefined } from '../fields.ts';
import { Price, StockCount } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { BoughtParts, resolveBoughtParts } from './bought-parts.ts';
import { optionsOf } from './configure.ts';
import { OptionName, OptionValueInput } from './option-input.ts';
import { isCalled, isSpelt, nameKey } from './option-names.ts';
import { MAX_OPTIONS } from './option-schema.ts';
import { type Product, Sku } from './schema.ts';
import { MAX_VARIANTS, PLAIN_VARIANT, Variant } from './variant-schema.ts';
import { variantKey, variantName } from './variants.ts';

const describedLike = <S extends z.ZodType>({ description }: z.ZodType, schema: S) =>
  schema.nullish().meta({ description });

const VariantInput = z.object({
  values: z
    .array(z.object({ option: OptionName, value: OptionValueInput.shape.value }))
    .min(1, 'must not be empty')
    .max(MAX_OPTIONS, `must be at most ${MAX_OPTIONS}`)
    .refine(
      (values) => distinctBy(values, ({ option }) => nameKey(option)).length === values.length,
      'must not repeat an option',
    )
    .meta({ description: Variant.shape.values.description }),
  sku: describedLike(Variant.shape.sku, Sku),
  priceCents: describedLike(Variant.shape.priceCents, Price),
  boughtParts: describedLike(Variant.shape.boughtParts, BoughtParts),
  minimumStock: describedLike(Variant.shape.minimumStock, StockCount),
});
export type VariantInput = z.output<typeof VariantInput>;

export const VariantsInput = z
  .array(VariantInput)
  .max(MAX_VARIANTS, `must be at most ${MAX_VARIANTS}`)
  .refine(
    (variants) => distinctBy(variants, ({ values }) => variantKey(values)).length === variants.length,
    'must not repeat a variant',
  );

export const toVariant = (given: VariantInput): Variant => ({
  ...PLAIN_VARIANT,
  ...omitUndefined(given),
  values: given.values,
});

type Offer = Pick<Product, 'name' | 'options' | 'colours'>;

/**
 * Returns a function that spells a variant's options and values as the product does. If the product lacks one
 * of them, the function returns that name instead.
 */
function spellingOf(product: Offer) {
  const options = optionsOf(product);
  return (variant: Variant): Variant | string => {
    const values: Variant['values'][number][] = [];
    for (const given of variant.values) {
      const option = options.find((candidate) => isCalled(candidate, given.option));
      const entry = option?.values.find((candidate) => isSpelt(candidate, given.value));
      if (option === undefined) return given.option;
      if (entry === undefined) return given.value;
      values.push({ option: option.name, value: entry.value });
    }
    return { ...variant, values };
  };
}

/** The variants whose options and values the product still has. */
export const remainingVariants = (product: Offer, variants: readonly Variant[]): Variant[] =>
  variants.map(spellingOf(product)).filter((variant) => typeof variant !== 'string');

export function resolveVariants(
  draft: Draft,
  product: Offer,
  given: readonly VariantInput[],
): Variant[] | Refusal {
  const variants: Variant[] = [];
  const skus = new Set<string>();
  const keys = new Set<string>();
  for (const variant of given.map(toVariant).map(spellingOf(product))) {
    if (typeof variant === 'string') return { code: 'noSuchOption', params: { name: variant } };
    const key = variantKey(variant.values);
    if (keys.has(key)) return { code: 'duplicateVariant', params: { name: variantName(variant) } };
    keys.add(key);
    const { sku } = variant;
    if (sku !== null && skus.has(bySku(sku)))
      return { code: 'duplicateSku', params: { sku, name: product.name } };
    if (sku !== null) skus.add(bySku(sku));
    const boughtParts = variant.boughtParts && resolveBoughtParts(draft, variant.boughtParts);
    if (boughtParts && 'code' in boughtParts) return boughtParts;
    variants.push({ ...variant, boughtParts });
  }
  return variants;
}
