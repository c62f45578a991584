import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { BookedCost, NO_COST } from '../prints/usage-schema.ts';
import { Count, Parts, Price, Priority, Timestamp } from '../quantities.ts';
import { Note, requiredLine } from '../text.ts';

export const ORDER_STATES = ['open', 'ready', 'delivered', 'cancelled'] as const;
export type OrderState = (typeof ORDER_STATES)[number];

export const MAX_ORDER_LINES = 100;
export const MAX_PRODUCT_PARTS = 20;
export const MAX_SKU = 80;

/** A stock-keeping unit. SKUs are compared without regard to letter case. */
export const Sku = requiredLine(MAX_SKU);
/** A name, long enough for a file's name with its plate number. */
export const Name = requiredLine(300);
export const Colour = requiredLine(80);
export const PartsPerProduct = Parts.max(10_000, 'must be at most 10000');
export const Stock = z
  .int('must be a whole number')
  .min(0, 'must not be negative')
  .max(1_000_000, 'must be at most 1000000');

/** What is printed. A null colour, material or weight is taken from the file. */
const Design = z.strictObject({
  fileId: z.string(),
  plateIndex: Count,
  colour: z.string().nullable(),
  material: z.string().nullable(),
  weightMg: Count.nullable().meta({ description: 'For one plate.' }),
});
export type Design = Readonly<z.output<typeof Design>>;

/** What the customer asked for: a product, a file's parts, or a SKU that no product has yet. */
const OrderLine = z.strictObject({
  id: Count.meta({ description: 'Unique within the order.' }),
  name: z.string().meta({ description: "By default, the product's or the file's name, or the unknown SKU." }),
  quantity: Count.meta({ description: "Products, or a file's parts. Not plates." }),
  priceCents: Count.nullable().meta({ description: 'For one unit. Null if it is not known.' }),
  sku: z.string().nullable().meta({ description: 'As it was ordered. Null for a file.' }),
  product: z.string().nullable().meta({ description: 'Null for a file, and while the SKU is unknown.' }),
  fileId: z.string().nullable().meta({ description: 'Null for a SKU, like the four fields that follow.' }),
  plateIndex: Count.nullable(),
  colour: z.string().nullable(),
  material: z.string().nullable(),
  weightMg: Count.nullable(),
});
export type OrderLine = Readonly<z.output<typeof OrderLine>>;

/** One kind of part of one line. `printed + spare` is the number of good parts that its jobs have made. */
const OrderItem = Design.extend({
  line: Count,
  name: z.string(),
  part: z.string().nullable().meta({ description: 'Null if it is not kept in stock.' }),
  perUnit: Count.meta({ description: "Parts for each unit of the line's quantity." }),
  wanted: Count.meta({ description: '0 if its line has been removed or changed to other parts.' }),
  fromStock: Count.meta({ description: 'Good parts that the order has from stock.' }),
  printed: Count.meta({ description: 'Good parts that the order has from its own jobs.' }),
  spare: Count.meta({ description: 'Good parts beyond those. With a `part`, they went to stock.' }),
  coming: Count.meta({ description: 'Parts on the plates that are waiting or printing, including spares.' }),
  jobs: z.array(z.string()).readonly().meta({ description: 'Oldest first, including archived ones.' }),
  printCost: BookedCost.meta({ description: 'Of all its prints, including failed ones.' }),
  stockCost: BookedCost.meta({ description: 'Of the parts from stock, at their average when taken.' }),
});
export type OrderItem = Readonly<z.output<typeof OrderItem>>;

const Moment = z.number().nullable().default(null);

export const orderFields = {
  id: managed(z.string(), { csv: ['Order ID'], exportOnly: true }),
  customer: input(requiredLine(80), {
    description: 'A name or reference. The log is never erased, so do not add an address.',
    csv: ['Customer'],
  }),
  dueAt: input(Timestamp.nullable().default(null), { unit: 'epochMs', deadline: true, csv: ['Due (UTC)'] }),
  externalId: input(requiredLine(120).nullable().default(null), {
    description: "The order's ID in another system. No two orders have the same.",
    csv: ['External ID'],
  }),
  priority: input(Priority.default(0), { csv: ['Priority'] }),
  note: input(Note.default(''), { csv: ['Note'] }),
  /** Commands set this through `resolveLines`. */
  lines: managed(z.array(OrderLine)),
  items: managed(z.array(OrderItem).default([]), {
    description: 'The parts that the lines need, with their progress.',
    derived: true,
  }),
  state: managed(z.enum(ORDER_STATES).default('open'), { csv: ['Status'], exportOnly: true }),
  submittedBy: managed(z.string().nullable().default(null), {
    description: 'The ID of the person or API token that created the order, if any.',
  }),
  needsApproval: managed(z.boolean().default(false), {
    description: "Its sender's jobs wait for approval, even if their SKU becomes known later.",
  }),
  createdAt: managed(z.number(), { unit: 'epochMs', csv: ['Created (UTC)'], exportOnly: true }),
  readyAt: managed(Moment, {
    unit: 'epochMs',
    description: 'When the last part arrived, in epoch milliseconds. Null while parts are lacking.',
    derived: true,
  }),
  deliveredAt: managed(Moment, {
    unit: 'epochMs',
    description: 'In epoch milliseconds. It is kept if rejected parts reopen the order.',
    csv: ['Delivered (UTC)'],
    exportOnly: true,
  }),
  cancelledAt: managed(Moment, { unit: 'epochMs', description: 'In epoch milliseconds.' }),
};

/** What one customer has asked for. Read its figures with `summariseOrder`. */
export type Order = RecordOf<typeof orderFields>;

export const productFields = {
  id: managed(z.string()),
  sku: input(Sku, { csv: ['SKU'] }),
  name: input(Name, { csv: ['Name'] }),
  priceCents: input(Price.nullable().default(null), { unit: 'cents', csv: ['Price'] }),
  minimumStock: input(Stock.default(0), {
    description: 'Jobs of the lowest priority keep parts for this many in stock.',
    csv: ['Minimum stock'],
  }),
  aliases: input(z.array(Sku).max(100, 'must be at most 100').default([]), {
    description: 'Other SKUs that mean this product.',
    csv: ['Other SKUs'],
  }),
  /** Commands set this through `resolveParts`. */
  parts: managed(z.array(z.strictObject({ part: z.string(), quantity: Count }).readonly()), {
    description: 'How many of each part one product takes.',
  }),
  retired: managed(z.boolean().default(false)),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

export type Product = RecordOf<typeof productFields>;

export const partFields = {
  id: managed(z.string()),
  name: input(Name, { csv: ['Name'] }),
  fileId: managed(Design.shape.fileId),
  plateIndex: managed(Design.shape.plateIndex),
  colour: managed(Colour.nullable(), { description: "Null for the file's." }),
  material: managed(MaterialName.nullable(), { description: "Null for the file's." }),
  weightMg: managed(Count.nullable(), { description: "For one plate. Null for the file's.", unit: 'mg' }),
  stock: managed(Count.default(0), { description: 'Good parts that no order has taken.' }),
  counted: managed(z.int().default(0), { description: 'What counting has added to the stock, in all.' }),
  printed: managed(Count.default(0), { description: 'Good parts ever printed.', derived: true }),
  printCost: managed(BookedCost.default(NO_COST), {
    description: 'Of all its prints, including failed ones.',
    derived: true,
  }),
  createdAt: managed(z.number(), { unit: 'epochMs' }),
};

/** A plate of a file in one colour, with the number in stock. Products that use the same one share its stock. */
export type Part = RecordOf<typeof partFields>;

/** Whether the order is still in the shop: open or ready. */
export const isActive = ({ state }: Pick<Order, 'state'>) => state === 'open' || state === 'ready';

export const hasUnknownSku = (line: OrderLine): line is OrderLine & Readonly<{ sku: string }> =>
  line.sku !== null && line.product === null;

export const goodPartsOf = ({ fromStock, printed }: OrderItem) => fromStock + printed;

/** The parts that the order still lacks. Negative if it has too many. */
export const neededParts = ({ state }: Pick<Order, 'state'>, item: OrderItem) =>
  (state === 'cancelled' ? 0 : item.wanted) - goodPartsOf(item);

/** The parts that the order lacks, and that no job is going to print. */
export const missingParts = (order: Pick<Order, 'state'>, item: OrderItem) =>
  Math.max(0, neededParts(order, item) - item.coming);

export const designOf = ({ fileId, plateIndex, colour, material, weightMg }: Design): Design => ({
  fileId,
  plateIndex,
  colour,
  material,
  weightMg,
});
