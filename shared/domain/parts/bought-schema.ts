/** Parts that the shop buys instead of printing them, such as magnets and cartons. */
import { z } from 'zod';
import { createSchema, editSchema, input, storedShape } from '../fields.ts';
import { Count, Parts, Price, StockCount } from '../quantities.ts';

export const boughtFields = {
  priceCents: input(Price.nullable().default(null), { unit: 'cents', description: 'For one pack.' }),
  packSize: input(Parts.default(1), { description: 'How many come in a pack.' }),
  stock: input(StockCount.default(0), {
    description: 'On hand, including those for open orders. Negative if more were shipped than were counted.',
  }),
  reorderBelow: input(StockCount.default(0), {
    description: 'The minimum stock to keep beyond what open orders need.',
  }),
  onOrder: input(StockCount.default(0), { description: 'Ordered from the supplier, and not received yet.' }),
  retired: input(z.boolean().default(false), {
    description: 'The part is no longer offered, or listed to buy.',
  }),
};

export const Bought = z.strictObject({ ...storedShape(boughtFields), stock: z.int() });
export type Bought = Readonly<z.output<typeof Bought>>;
export const NewBought = createSchema(boughtFields).omit({ id: true });
export const EditedBought = editSchema(boughtFields).omit({ id: true });

export const BoughtQuantity = z.strictObject({ part: z.string(), quantity: Count }).readonly();
export type BoughtQuantity = z.output<typeof BoughtQuantity>;
