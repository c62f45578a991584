import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { weakMemo } from '../../lib/weak-memo.ts';
import { input, managed, type RecordOf } from '../fields.ts';
import { BoughtQuantity } from '../parts/bought-schema.ts';
import { PartChoice, StockEntry } from '../parts/schema.ts';
import { Count, Currency, Percent, Price, Priority, Timestamp } from '../quantities.ts';
import { LineValue } from '../catalogue/option-schema.ts';
import { Refund, Return, Shipment } from './shipment-schema.ts';
import { Attachment } from '../files/attachment-schema.ts';
import { QuoteTerms } from '../settings/schema.ts';
import { Note, requiredLine } from '../text.ts';

export const ORDER_STATES = ['quote', 'open', 'ready', 'delivered', 'cancelled'] as const;
export type OrderState = (typeof ORDER_STATES)[number];

export const MAX_ORDER_LINES = 1_000;
/** How long a quote is valid, unless it says otherwise. */
export const QUOTE_DAYS = 30;
/** What the customer asked for: a product, a part, or a SKU that no product has yet. */
export const OrderLine = PartChoice.extend({
  id: Count.meta({ description: 'Unique within the order.' }),
  name: z.string().meta({ description: "By default, the product's or the part's name, or the unknown SKU." }),
  quantity: Count.meta({ description: 'The number of products or parts, not of plates.' }),
  priceCents: Count.nullable().meta({ description: 'For one unit. Null if it is not known.' }),
  discountCents: z
    .int()
    .meta({ description: 'The discount on the whole line, not on each unit. Negative if more was paid.' }),
  cancelled: Count.meta({ description: 'Units of `quantity` that were refunded before they were shipped.' }),
  sku: z.string().nullable().meta({ description: 'The SKU as it was ordered. Null if a part was ordered.' }),
  product: z
    .string()
    .nullable()
    .meta({ description: 'Null for a part, and while the line waits for an answer.' }),
  part: z.string().nullable().meta({ description: 'Null if a SKU was ordered.' }),
  boughtParts: z
    .array(BoughtQuantity)
    .readonly()
    .optional()
    .meta({ description: 'For one unit, as the product had them when it was sold.' }),
  values: z
    .array(LineValue)
    .readonly()
    .meta({ description: 'What the buyer chose or typed, as it was ordered.' }),
  contains: z.array(z.string()).readonly().optional().meta({
    description:
      'For a bundle: the SKUs in it that the order also lists as separate lines. Those lines make the parts.',
  }),
  byHand: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if the line has been given a file instead of a product.' }),
  sameOnAll: z.literal(true).optional().meta({
    description: "Present if a person has said that every unit gets the line's texts unchanged.",
  }),
  storeKey: z
    .string()
    .optional()
    .meta({ description: 'The ID of the matching line in the connected store.' }),
});
export type OrderLine = Readonly<z.output<typeof OrderLine>>;

/** One kind of part of one line. */
export const OrderItem = PartChoice.extend({
  material: z
    .string()
    .nullable()
    .meta({ description: "Null until the item's part has a plate that states a material." }),
  colour: z.string().nullable().meta({ description: 'The first of `colours`.' }),
  colours: PartChoice.shape.colours.meta({
    description:
      'One colour for each visible filament, the main one first, as fixed when the item was ordered. Null accepts any. Absent until the part has a plate.',
  }),
  line: Count,
  name: z.string(),
  perUnit: Count.meta({ description: "Parts for each unit of the line's quantity." }),
  wanted: Count.meta({
    description:
      "The parts needed for the line's uncancelled units. 0 if the line was removed or changed to other parts.",
  }),
  allocated: z
    .array(StockEntry)
    .readonly()
    .meta({ description: 'The parts set aside for this item, by material and colour.' }),
  shipped: z
    .array(StockEntry)
    .readonly()
    .meta({ description: 'The parts in all shipments, including those that came back.' }),
  replacements: Count.meta({ description: 'Parts that returns have added to `wanted`.' }),
  toSlice: Count.optional().meta({
    description: 'How many parts wait for a plate. Present only while the part has a model but no plate.',
  }),
  place: z
    .strictObject({
      rank: z.number(),
      held: z.boolean(),
      heldBy: z.string().nullable(),
      printer: z.string().nullable(),
    })
    .optional()
    .meta({
      description:
        "The queue position, hold and printer of a held or pinned job that lost its plate. The item's next job inherits them.",
    }),
  jobs: z.array(z.string()).readonly().meta({ description: 'Oldest first, including archived ones.' }),
});
export type OrderItem = Readonly<z.output<typeof OrderItem>>;

/**
 * A line as its store last reported it. `item` is a checksum of what was ordered, and `spelling` is a checksum of its
 * values that also tells capitals apart. `quantity` leaves out the `shipped` units.
 */
const SeenLine = z.object({
  key: z.string(),
  item: z.string().nullable(),
  spelling: z.string().optional(),
  quantity: Count,
  shipped: Count,
  priceCents: Count.nullable(),
});
export type SeenLine = z.output<typeof SeenLine>;

const OrderSource = z.object({
  store: z.string(),
  ref: z.string(),
  number: z.string(),
  status: z.string(),
  modifiedAt: z.number(),
  paidAt: z.number(),
  customer: z.string(),
  lines: z.array(SeenLine),
  paymentChecksum: z.string().optional(),
  hasStorePrices: z.boolean().optional().meta({
    description: "Whether the order's prices were taken from the store, with shipping and without tax.",
  }),
  undecided: z
    .array(z.object({ key: z.string(), keptUnits: Count }))
    .optional()
    .meta({
      description:
        'Lines with a different text on each unit, where the store has refunded some units. Each waits until all but `keptUnits` are cancelled.',
    }),
  readyWrittenBack: z
    .boolean()
    .meta({ description: 'Whether the store has been told that the parts are ready.' }),
});
export type OrderSource = z.output<typeof OrderSource>;

export const Discount = z.int().min(-1e9, 'is too low').max(1e9, 'is too high');

export const MAX_WORK_LINES = 50;
/** Something that the customer pays for besides the parts, such as design or finishing. */
export const WorkLine = z.object({ name: requiredLine(120), priceCents: Price });
export const WorkLines = z
  .array(WorkLine)
  .max(MAX_WORK_LINES, `must be at most ${MAX_WORK_LINES} lines`)
  .meta({ description: 'Charged on top of `lines`, such as design or finishing. Prices are without tax.' });

/** The fields of an order that its quote showed. */
export const AcceptedQuote = z.object({
  lines: z.array(OrderLine).readonly(),
  work: WorkLines.readonly(),
  setupCents: Price,
  shippingCents: Price,
  discountCents: Discount,
  taxPercent: Percent.nullable(),
  dueAt: z.number().nullable(),
  leadDays: Count.nullable(),
  expiresAt: z.number().nullable(),
  terms: QuoteTerms.nullable(),
});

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
  storeRef: input(requiredLine(64).nullable().default(null), {
    description: "The `Id` in Shopify's file, which tells apart two stores' orders with the same number.",
  }),
  priority: input(Priority.default(0), { csv: ['Priority'] }),
  note: input(Note.default(''), { csv: ['Note'] }),
  currency: input(Currency.nullable().default(null), {
    description: "The currency of the order's prices and fees. Null means the shop's.",
  }),
  setupCents: input(Price.default(0), {
    unit: 'cents',
    description: 'A set-up fee, which the customer pays on top of the lines.',
    csv: ['Set-up fee'],
  }),
  shippingCents: input(Price.default(0), {
    unit: 'cents',
    description: 'What the customer pays for shipping, without tax.',
    csv: ['Shipping charged'],
  }),
  discountCents: input(Discount.default(0), {
    unit: 'cents',
    description:
      'The discount on the whole order. Negative if more was paid than the rounded unit prices add up to.',
    csv: ['Discount'],
  }),
  feeCents: input(Price.nullable().default(null), {
    unit: 'cents',
    description: "The store's fees. If null, they follow the setting `storeFees`.",
    csv: ['Store fees'],
  }),
  taxPercent: input(Percent.nullable().default(null), {
    description:
      "The tax rate on a printed quote. It is not included in the price. A new quote gets the shop's rate.",
  }),
  leadDays: input(Count.max(365, 'must be at most 365').nullable().default(null), {
    description: 'For a quote without `dueAt`: the order is due this many days after the quote is accepted.',
  }),
  expiresAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    deadline: true,
    description: 'When a quote expires, in epoch milliseconds. By default, 30 days after it is made.',
  }),
  terms: input(QuoteTerms.nullable().default(null), {
    description: 'Printed below a quote. A new quote gets the setting `quoteTerms`.',
  }),
  needsCheck: input(z.boolean().default(false), {
    description:
      'An update of PrintRaft had to guess which parts the customer has, so Today asks a person to check the order.',
  }),
  /** Commands set this through `resolveLines`. */
  lines: managed(z.array(OrderLine)),
  work: managed(z.array(WorkLine).default([]), { description: 'Charged on top of `lines`.' }),
  attachments: managed(z.array(Attachment).default([]), {
    description: "The customer's drawings and notes.",
  }),
  acceptedQuote: managed(AcceptedQuote.nullable().default(null), {
    description: 'The quote as it was accepted. Later edits do not change it.',
  }),
  items: managed(z.array(OrderItem).default([]), {
    description: 'The parts that the lines need, with their progress.',
    derived: true,
  }),
  rejects: managed(
    z
      .array(z.strictObject({ item: Count, parts: z.array(StockEntry).readonly(), reason: z.string() }))
      .default([]),
    {
      description:
        'The parts that `order.reject` has scrapped before shipping. `item` is a position in `items`.',
    },
  ),
  shipments: managed(z.array(Shipment).default([]), { description: 'Oldest first.' }),
  returns: managed(z.array(Return).default([]), { description: 'Oldest first.' }),
  refunds: managed(z.array(Refund).default([]), { description: 'Oldest first.' }),
  source: managed(OrderSource.nullable().default(null), {
    description: 'What the connected store last reported about the order.',
    derived: true,
  }),
  state: managed(z.enum(ORDER_STATES).default('open'), { csv: ['Status'], exportOnly: true }),
  submittedBy: managed(z.string().nullable().default(null), {
    description: 'The ID of the person or API token that created the order, if any.',
  }),
  needsApproval: managed(z.boolean().default(false), {
    description:
      "The order's jobs need approval because of who sent it, even if their SKU becomes known only later.",
  }),
  createdAt: managed(z.number(), { unit: 'epochMs', csv: ['Created (UTC)'], exportOnly: true }),
  readyAt: managed(Moment, {
    unit: 'epochMs',
    description: 'When the last part arrived, in epoch milliseconds. Null while parts are lacking.',
    derived: true,
  }),
  deliveredAt: managed(Moment, {
    unit: 'epochMs',
    description:
      'The time of the shipment that completed the order, in epoch milliseconds. Kept if a return reopens the order.',
    derived: true,
    csv: ['Delivered (UTC)'],
    exportOnly: true,
  }),
  cancelledAt: managed(Moment, { unit: 'epochMs', description: 'In epoch milliseconds.' }),
  declineReason: managed(z.string().nullable().default(null), {
    description: 'Null unless the order was declined. The submitter can see the reason.',
  }),
};

/** What one customer has asked for. Read its figures with `progressOf` and `summariseOrder`. */
export type Order = RecordOf<typeof orderFields>;

/** Whether the order is still in the shop: open or ready. */
export const isActive = ({ state }: Pick<Order, 'state'>) => state === 'open' || state === 'ready';

/** Whether it is delivered or cancelled. A quote is neither active nor closed. */
export const isClosed = ({ state }: Pick<Order, 'state'>) => state === 'delivered' || state === 'cancelled';

/** Whether the order is a real one, and so neither a quote nor cancelled. */
export const isOrdered = ({ state }: Pick<Order, 'state'>) => state !== 'quote' && state !== 'cancelled';

/**
 * Whether the order is a quote that has expired.
 * @param now epoch milliseconds
 */
export const isExpired = ({ state, expiresAt }: Pick<Order, 'state' | 'expiresAt'>, now: number) =>
  state === 'quote' && expiresAt !== null && expiresAt < now;

/** Whether the line waits for an answer about its product, or about one of its values. */
export const hasUnknownSku = (line: OrderLine): line is OrderLine & Readonly<{ sku: string }> =>
  line.sku !== null && line.product === null && line.byHand === undefined;

/** The parts that count towards what an item wants. With 8 shipped and 1 to be replaced, that is 7. */
export const goodPartsOf = ({ allocated, shipped, replacements }: OrderItem) =>
  sumBy(allocated, 'quantity') + Math.max(0, sumBy(shipped, 'quantity') - replacements);

/** The parts that the customer is still owed. Ship 4 of 10, and 6 are due. */
export const dueParts = (order: Pick<Order, 'state'>, { wanted, replacements, shipped }: OrderItem) =>
  isOrdered(order) ? Math.max(0, wanted + replacements - sumBy(shipped, 'quantity')) : 0;

/** The parts that the order still lacks. Negative if too many are set aside for it. */
export const neededParts = (order: Pick<Order, 'state'>, item: OrderItem) =>
  dueParts(order, item) - sumBy(item.allocated, 'quantity');

const unitsByLine = weakMemo((shipments: Order['shipments']) =>
  Map.groupBy(
    shipments.flatMap(({ lines }) => lines),
    ({ line }) => line,
  ),
);

export const shippedUnits = ({ shipments }: Pick<Order, 'shipments'>, { id }: Pick<OrderLine, 'id'>) =>
  shipments.length === 0 ? 0 : sumBy(unitsByLine(shipments).get(id) ?? [], 'units');

/** A line's units that are not cancelled. */
export const soldUnits = ({ quantity, cancelled }: OrderLine) => quantity - cancelled;

/** A line's units that are neither shipped nor cancelled. */
export const dueUnits = (order: Order, line: OrderLine) =>
  isOrdered(order) ? soldUnits(line) - shippedUnits(order, line) : 0;

/** Whether the customer is still owed anything. */
export const isOwed = (order: Order) =>
  order.lines.some((line) => dueUnits(order, line) > 0) ||
  order.items.some((item) => dueParts(order, item) > 0);

/** Whether all its units were cancelled before any had been shipped. Such an order is cancelled. */
export const hasNothingLeft = ({ shipments, lines }: Pick<Order, 'shipments' | 'lines'>) =>
  shipments.length === 0 && lines.every(({ cancelled, quantity }) => cancelled === quantity);

/** A delivered order opens again when a return or an undo leaves something due. */
export const reopenedIfOwed = (order: Order): Order =>
  order.state === 'delivered' && isOwed(order) ? { ...order, state: 'open' } : order;

/** What was paid back, apart from the price of cancelled units. */
export const refundedCentsOf = ({ refunds }: Pick<Order, 'refunds'>) => sumBy(refunds, 'cents');

/** The `number` of an order's next shipment or return. */
export const nextNumberOf = ({ shipments, returns }: Order) => shipments.length + returns.length + 1;

type Jobs = Readonly<{ jobs: ReadonlyMap<string, Readonly<{ completedAt: number | null }>> }>;

/** The parts that need a person to queue them, because their job was cancelled. */
export const missingParts = ({ jobs }: Jobs, order: Pick<Order, 'state'>, item: OrderItem) =>
  item.toSlice !== undefined || item.jobs.some((id) => jobs.get(id)?.completedAt === null)
    ? 0
    : Math.max(0, neededParts(order, item));

export const partsToSlice = (order: Pick<Order, 'state'>, item: OrderItem) =>
  isActive(order) ? Math.min(item.toSlice ?? 0, dueParts(order, item)) : 0;
