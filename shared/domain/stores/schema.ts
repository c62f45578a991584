/** Online stores, and what they say about their orders. See docs/development/stores.md. */
import { z } from 'zod';
import { Count, Price } from '../quantities.ts';
import { line } from '../text.ts';

export const MAX_TEXT = 1_000;
const Text = line(MAX_TEXT);

/** A choice of the buyer, such as a size. Its name is empty if the store gives only the value. */
const Option = z.object({ name: Text, value: Text });
export type Option = z.output<typeof Option>;

/** One line of an order in a store or in a file. It never holds a text that the buyer typed. */
export const StoreLine = z.object({
  /** Tells the line from the others of its order. */
  key: Text,
  sku: Text.nullable(),
  /** Identifies the item among all stores, even after its title has changed. */
  listing: Text.nullable(),
  /** Without the options. */
  title: Text,
  options: z.array(Option).max(20),
  personalised: z.boolean(),
  /** Without refunded units. */
  quantity: Count,
  /** How many of `quantity` have been shipped. */
  shipped: Count,
  priceCents: Price.nullable(),
});
export type StoreLine = z.output<typeof StoreLine>;
