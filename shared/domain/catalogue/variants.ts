/** Finds the price, bought parts and minimum for a combination of values: its variant's, or else the product's. */
import { weakMemo } from '../../lib/weak-memo.ts';
import type { BoughtQuantity } from '../parts/bought-schema.ts';
import { nameKey, valueKey } from './option-names.ts';
import type { Choice } from './option-schema.ts';
import type { Product } from './schema.ts';
import type { Variant } from './variant-schema.ts';

/** A key that is equal for the same values, in any order and letter case. */
export const variantKey = (values: Variant['values']): string =>
  values
    .map(({ option, value }) => `${nameKey(option)}\n${valueKey(value)}`)
    .sort()
    .join('\n');

/** A variant's name as the stores write it: `Large / Red`. */
export const variantName = ({ values }: Pick<Variant, 'values'>): string =>
  values.flatMap(({ value }) => value || []).join(' / ');

const bySkuOf = weakMemo(
  (variants: readonly Variant[]) =>
    new Map(variants.flatMap((variant) => (variant.sku === null ? [] : [[valueKey(variant.sku), variant]]))),
);

export const variantWithSku = (variants: readonly Variant[], sku: string): Variant | undefined =>
  bySkuOf(variants).get(valueKey(sku));

const mostSpecificFirst = weakMemo((variants: readonly Variant[]) =>
  variants.toSorted((a, b) => b.values.length - a.values.length),
);

const isChosen = (choices: readonly Choice[], { option, value }: Variant['values'][number]): boolean =>
  choices.some((choice) => choice.option.name === option && choice.entry.value === value);

/**
 * The most specific variant that sets a field for these values. With prices for Large and for Large / Gold, a
 * large gold one gets the second.
 */
export const variantSetting = (
  field: Exclude<keyof Variant, 'values'>,
  variants: readonly Variant[],
  choices: readonly Choice[],
): Variant | undefined =>
  mostSpecificFirst(variants).find(
    (variant) => variant[field] !== null && variant.values.every((value) => isChosen(choices, value)),
  );

/** The number by which the values multiply every part: 2 for Pair, and 1 without a quantity option. */
export function factorOf(choices: readonly Choice[]): number {
  const packs = new Map(
    choices.flatMap(({ option, entry }) => (option.kind === 'quantity' ? [[option, entry.quantity]] : [])),
  );
  return [...packs.values()].reduce((product, quantity) => product * quantity, 1);
}

type Terms = Readonly<{ priceCents: number | null; boughtParts: readonly BoughtQuantity[] }>;

/**
 * The price and bought parts for one unit of a line. If the product needs 2 magnets, a Pair needs 4, unless
 * the variant Pair lists its own number.
 */
export function termsOf(
  product: Pick<Product, 'priceCents' | 'boughtParts' | 'variants'>,
  choices: readonly Choice[],
): Terms {
  const variant = variantSetting('boughtParts', product.variants, choices);
  const factor = factorOf(
    choices.filter(({ option }) => !variant?.values.some((value) => value.option === option.name)),
  );
  return {
    priceCents: variantSetting('priceCents', product.variants, choices)?.priceCents ?? product.priceCents,
    boughtParts: (variant?.boughtParts ?? product.boughtParts).map(({ part, quantity }) => ({
      part,
      quantity: quantity * factor,
    })),
  };
}

/** The bought parts of the product and of all its variants. */
export const allBoughtParts = ({
  boughtParts,
  variants,
}: Pick<Product, 'boughtParts' | 'variants'>): BoughtQuantity[] => [
  ...boughtParts,
  ...variants.flatMap((variant) => variant.boughtParts ?? []),
];
