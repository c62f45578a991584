/** What the shop sells. */
import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { BoughtQuantity } from '../parts/bought-schema.ts';
import { Name, PartChoice } from '../parts/schema.ts';
import { Count, Parts, Price, StockCount } from '../quantities.ts';
import { requiredLine } from '../text.ts';
import { ProductOption } from './option-schema.ts';
import { ImportedListing, Variant } from './variant-schema.ts';

export const MAX_PRODUCT_PARTS = 20;
export const MAX_SKU = 255;
export const MAX_ALIASES = 100;
export const MAX_COLOURS = 50;

/** A stock-keeping unit. SKUs are compared without regard to letter case. */
export const Sku = requiredLine(MAX_SKU);
export const Colour = requiredLine(80);
export const PartsPerProduct = Parts.max(10_000, 'must be at most 10000');

export const productFields = {
  id: managed(z.string()),
  sku: input(Sku, { csv: ['SKU'] }),
  name: input(Name, { csv: ['Name'] }),
  priceCents: input(Price.nullable().default(null), { unit: 'cents', csv: ['Price'] }),
  minimumStock: input(StockCount.default(0), {
    description:
      'How many products to keep parts in stock for, in each size and each of `colours`. Jobs of the lowest priority print them. A variant may have its own minimum.',
    csv: ['Minimum stock'],
  }),
  labourMinutes: input(Count.max(100_000, 'must be at most 100000').default(0), {
    description: 'The manual work for one product, such as cleaning, assembly and packing.',
    csv: ['Labour (minutes)', 'labor (minutes)'],
  }),
  aliases: input(z.array(Sku).max(MAX_ALIASES, `must be at most ${MAX_ALIASES}`).default([]), {
    description: 'Other SKUs that mean this product.',
    csv: ['Other SKUs'],
  }),
  colours: input(z.array(Colour).max(MAX_COLOURS, `must be at most ${MAX_COLOURS}`).default([]), {
    description:
      "The colours in which the product is sold. An order line's colour applies to the parts that have none of their own.",
    csv: ['Colours', 'colors'],
  }),
  checkPictures: input(z.boolean().default(true), {
    description: 'A part that is made from its template waits until a person has approved its picture.',
    csv: ['Check pictures'],
  }),
  /** Commands set this through `resolveParts`. */
  parts: managed(z.array(PartChoice.extend({ quantity: Count }).readonly()), {
    description:
      'How many of each part one product takes. If empty, each order line waits for a file of its own.',
  }),
  boughtParts: managed(z.array(BoughtQuantity).default([]), {
    description: 'How many of each bought part one product takes.',
  }),
  /** Commands set this through `toOption`. */
  options: managed(z.array(ProductOption).default([]), {
    description: 'What a buyer can choose or type, and what that changes.',
  }),
  /** Commands set this through `resolveVariants`. */
  variants: managed(z.array(Variant).default([]), {
    description: 'The combinations of values that have their own SKU, price, bought parts or minimum stock.',
  }),
  listings: managed(z.array(ImportedListing).default([]), {
    description: 'The store listings that have been imported into this product.',
  }),
  retired: managed(z.boolean().default(false)),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

export type Product = RecordOf<typeof productFields>;

/** Every SKU that means the product. */
export const skusOf = ({
  sku,
  aliases,
  options,
  variants,
}: Pick<Product, 'sku' | 'aliases' | 'options' | 'variants'>): string[] => [
  sku,
  ...aliases,
  ...options.flatMap(({ values }) => values.flatMap(({ skus }) => skus)),
  ...variants.flatMap((variant) => variant.sku ?? []),
];
