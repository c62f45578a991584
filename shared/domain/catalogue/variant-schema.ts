/**
 * A product's variants, such as a size with its own SKU and price, and the store listings that it was
 * imported from.
 */
import { z } from 'zod';
import { BoughtQuantity } from '../parts/bought-schema.ts';
import { Count } from '../quantities.ts';
import { requiredLine } from '../text.ts';

export const MAX_VARIANTS = 1_000;

export const Variant = z.strictObject({
  values: z
    .array(z.strictObject({ option: z.string(), value: z.string() }).readonly())
    .readonly()
    .meta({ description: 'One for each option that it names. Size: Large alone stands for every colour.' }),
  sku: z.string().nullable().meta({ description: 'It means the product with these values.' }),
  priceCents: Count.nullable().meta({ description: "Null for the product's." }),
  boughtParts: z
    .array(BoughtQuantity)
    .readonly()
    .nullable()
    .meta({ description: "Instead of the product's. Null for those." }),
  minimumStock: Count.nullable().meta({ description: "Null for the product's." }),
});
export type Variant = Readonly<z.output<typeof Variant>>;

export const PLAIN_VARIANT: Omit<Variant, 'values'> = {
  sku: null,
  priceCents: null,
  boughtParts: null,
  minimumStock: null,
};

export const ImportedListing = z.strictObject({
  key: requiredLine(300).meta({ description: 'The store and its name for the listing.' }),
  seen: z.string().max(100_000).meta({
    description: 'Checksums of the options, values and variants that it has had. They are not added again.',
  }),
});
export type ImportedListing = Readonly<z.output<typeof ImportedListing>>;

export const ImportedListings = z.array(ImportedListing).max(100, 'must be at most 100');
