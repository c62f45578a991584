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
    .meta({
      description:
        "The variant's option values. An omitted option matches any value: Size: Large alone covers every colour.",
    }),
  sku: z.string().nullable().meta({ description: 'The SKU of the product with these values.' }),
  priceCents: Count.nullable().meta({ description: "Null uses the product's price." }),
  boughtParts: z
    .array(BoughtQuantity)
    .readonly()
    .nullable()
    .meta({ description: "Replaces the product's bought parts. Null uses the product's." }),
  minimumStock: Count.nullable().meta({ description: "Null uses the product's minimum stock." }),
});
export type Variant = Readonly<z.output<typeof Variant>>;

export const PLAIN_VARIANT: Omit<Variant, 'values'> = {
  sku: null,
  priceCents: null,
  boughtParts: null,
  minimumStock: null,
};

export const ImportedListing = z.strictObject({
  key: requiredLine(300).meta({
    description: 'The kind of store and its key for the listing, such as `shopify:cable-clip`.',
  }),
  seen: z.string().max(100_000).meta({
    description:
      'Checksums of the options, values and variants that the listing has had. An import does not add them again.',
  }),
});
export type ImportedListing = Readonly<z.output<typeof ImportedListing>>;

export const ImportedListings = z.array(ImportedListing).max(100, 'must be at most 100');
