/** What has left the shop for an order, what has come back, and what was paid back. */
import { z } from 'zod';
import { Lots } from '../parts/lot-schema.ts';
import { StockEntry } from '../parts/schema.ts';
import { Count } from '../quantities.ts';

const at = z.number().meta({ description: 'Epoch milliseconds.' });
const number = Count.meta({ description: "Counts the order's shipments and returns together, from 1." });

export const ShippedParts = z.strictObject({
  item: Count.meta({ description: "A position in the order's `items`." }),
  part: z
    .string()
    .meta({ description: 'The part that was shipped. The item may have moved to a new version since.' }),
  parts: z.array(StockEntry).readonly(),
  lots: Lots,
});
export type ShippedParts = Readonly<z.output<typeof ShippedParts>>;

export const UsedBoughtPart = z.strictObject({
  part: z.string(),
  quantity: Count,
  unitMillicents: Count.nullable().meta({ description: 'Null if the part had no price yet.' }),
});
export type UsedBoughtPart = Readonly<z.output<typeof UsedBoughtPart>>;

export const ShippedLine = z.strictObject({
  line: Count.meta({ description: "The line's `id`." }),
  units: Count,
  boughtParts: z
    .array(UsedBoughtPart)
    .readonly()
    .meta({ description: 'The bought parts for all of `units` together.' }),
  labourMinutes: Count,
  labourCents: Count.nullable().meta({ description: 'Null if labour had no rate yet.' }),
});
export type ShippedLine = Readonly<z.output<typeof ShippedLine>>;

export const Shipment = z.strictObject({
  number,
  at,
  lines: z.array(ShippedLine).readonly().meta({ description: 'The units sold, without replacements.' }),
  items: z
    .array(ShippedParts)
    .readonly()
    .meta({ description: 'The printed parts in the shipment, including replacements.' }),
  handedOver: z.boolean().meta({ description: 'The customer collected the shipment, so it had no postage.' }),
  packaging: z.array(UsedBoughtPart).readonly(),
  postageCents: Count.nullable().meta({ description: 'Null if it is not known yet.' }),
  trackingNumber: z.string(),
  feeCents: Count.nullable().meta({
    description: "In the first shipment: the store's usual fees for the order, if they were known.",
  }),
});
export type Shipment = Readonly<z.output<typeof Shipment>>;

/** The bought parts of a shipment's lines, and its packaging. */
export const boughtPartsIn = ({ lines, packaging }: Shipment): UsedBoughtPart[] => [
  ...lines.flatMap(({ boughtParts }) => boughtParts),
  ...packaging,
];

export const Return = z.strictObject({
  number,
  at,
  items: z.array(ShippedParts).readonly(),
  restock: z.boolean().meta({ description: 'The parts went back to stock. Otherwise they were scrapped.' }),
  replace: z.boolean().meta({ description: 'The customer is owed replacements for the returned parts.' }),
  reason: z.string(),
});
export type Return = Readonly<z.output<typeof Return>>;

export const Refund = z.strictObject({
  at,
  line: Count.nullable().meta({ description: "The line's `id`, or null for the whole order." }),
  units: Count.meta({
    description: 'The unshipped units that the refund cancelled. They never count as a sale.',
  }),
  cents: z.int().meta({
    description: 'Paid back beyond the price of `units`. Negative if it corrects an earlier refund.',
  }),
});
export type Refund = Readonly<z.output<typeof Refund>>;
