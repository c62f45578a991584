/**
 * Lots record which prints a part's pieces came from. Only quantities and dates are stored; `costing/` works
 * out what they cost.
 */
import { z } from 'zod';
import { Count } from '../quantities.ts';

/** What some printing has cost, in thousandths of a cent, and how long it took. */
export const PrintCost = z.strictObject({
  filament: z.int(),
  machine: z.int(),
  energy: z.int(),
  printMs: z.int(),
  isComplete: z.boolean().meta({ description: 'False if a price or an amount is missing.' }),
});
export type PrintCost = Readonly<z.output<typeof PrintCost>>;

export const Lot = z.strictObject({
  print: z.string().nullable().meta({ description: 'Null for parts that were only counted or imported.' }),
  member: Count.optional().meta({ description: "For a mixed plate, a position in the print's `members`." }),
  quantity: z.int(),
  unitCost: PrintCost.optional().meta({
    description: 'The cost of one imported part, whose print was not imported.',
  }),
});
export type Lot = Readonly<z.output<typeof Lot>>;

/** A part's lots, oldest first. */
export const Lots = z.array(Lot).readonly();
export type Lots = readonly Lot[];

export const ChargedTo = z
  .strictObject({ order: z.string(), line: Count })
  .nullable()
  .meta({ description: 'The order line that a write-off is charged to. Null if it is charged to stock.' });
export type ChargedTo = Readonly<z.output<typeof ChargedTo>>;

export const Adjustment = z.strictObject({
  at: z.number(),
  cause: z.string().meta({
    description: 'What changed the stock, such as `print/P-0007`. Its reversal has the same cause.',
  }),
  chargedTo: ChargedTo,
  lots: Lots.meta({ description: 'Negative quantities were written off, and positive ones found.' }),
});
export type Adjustment = Readonly<z.output<typeof Adjustment>>;
