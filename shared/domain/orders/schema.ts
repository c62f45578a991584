import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { input, managed, type RecordOf } from '../fields.ts';
import { BoughtQuantity, DeliveredPart } from '../parts/bought-schema.ts';
import { PartChoice, StockEntry } from '../parts/schema.ts';
import { BookedCost } from '../prints/usage-schema.ts';
import { Count, Currency, Percent, Price, Priority, Timestamp } from '../quantities.ts';
import { LineValue } from '../catalogue/option-schema.ts';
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
  quantity: Count.meta({ description: 'Products or parts. Not plates.' }),
  priceCents: Count.nullable().meta({ description: 'For one unit. Null if it is not known.' }),
  sku: z.string().nullable().meta({ description: 'As it was ordered. Null for a part.' }),
  product: z
    .string()
    .nullable()
    .meta({ description: 'Null for a part, and while the line waits for an answer.' }),
  part: z.string().nullable().meta({ description: 'Null for a SKU.' }),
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
    description: 'For a bundle: the SKUs that the order also lists as lines. Their parts are made for those.',
  }),
  byHand: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if it has been given a file instead of a product.' }),
  storeKey: z
    .string()
    .optional()
    .meta({ description: "The ID of the connected store's line that it follows." }),
});
export type OrderLine = Readonly<z.output<typeof OrderLine>>;

/** The cost of some of an item's parts, which no longer follows the average of their kind. */
const FixedCost = z.strictObject({ ...BookedCost.shape, parts: Count }).readonly();
export const NO_FIXED_COST = { millicents: 0, gaps: 0, parts: 0 };

/** One kind of part of one line. */
export const OrderItem = PartChoice.extend({
  material: z.string().nullable().meta({ description: 'Null until its part has a plate that states one.' }),
  colour: z.string().nullable().meta({ description: 'The first of `colours`.' }),
  colours: PartChoice.shape.colours.meta({
    description:
      'One for each filament that shows, the main one first, as fixed when it was ordered. Null accepts any. Absent until its part has a plate.',
  }),
  line: Count,
  name: z.string(),
  perUnit: Count.meta({ description: "Parts for each unit of the line's quantity." }),
  wanted: Count.meta({ description: '0 if its line has been removed or changed to other parts.' }),
  held: z.array(StockEntry).readonly().meta({ description: 'Its good parts, by material and colour.' }),
  toSlice: Count.optional().meta({
    description: 'Present while its part has a model but no plate: the parts that wait for one.',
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
      description: 'Of a job that was on hold or pinned when it lost its plate. The next job gets it.',
    }),
  jobs: z.array(z.string()).readonly().meta({ description: 'Oldest first, including archived ones.' }),
  fixedCost: FixedCost.meta({ description: "Of its delivered parts. The others cost their part's average." }),
});
export type OrderItem = Readonly<z.output<typeof OrderItem>>;

/** A line as its store last had it. `item` is a checksum of what was ordered, and `shipped` is left out of `quantity`. */
const SeenLine = z.object({
  key: z.string(),
  item: z.string().nullable(),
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
  readyWrittenBack: z
    .boolean()
    .meta({ description: 'Whether the store has been told that the parts are ready.' }),
});
export type OrderSource = z.output<typeof OrderSource>;

export const FixedCharges = z.object({
  labour: z.array(z.object({ line: Count, cents: Count })).max(MAX_ORDER_LINES),
  feeCents: Count.nullable(),
});
export const NO_FIXED_CHARGES: z.output<typeof FixedCharges> = { labour: [], feeCents: null };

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
  currency: input(Currency.nullable().default(null), {
    description: "Of its prices and fees. Null for the shop's.",
  }),
  setupCents: input(Price.default(0), {
    unit: 'cents',
    description: 'A set-up fee, which the customer pays on top of the lines.',
    csv: ['Set-up fee'],
  }),
  discountCents: input(z.int().min(-1e9).max(1e9, 'is too high').default(0), {
    unit: 'cents',
    description:
      'Off the whole order. It is negative if more was paid than the rounded unit prices add up to.',
    csv: ['Discount'],
  }),
  refundedCents: input(Price.default(0), {
    unit: 'cents',
    description: 'Paid back, apart from units that were taken off the lines.',
    csv: ['Refunded'],
  }),
  feeCents: input(Price.nullable().default(null), {
    unit: 'cents',
    description: 'What the store kept. If null, it follows the setting `storeFees`.',
    csv: ['Store fees'],
  }),
  taxPercent: input(Percent.nullable().default(null), {
    description: "Added on a printed quote, and no part of the price. A quote starts with the shop's.",
  }),
  leadDays: input(Count.max(365, 'must be at most 365').nullable().default(null), {
    description: 'Of a quote: without `dueAt`, it is due this many days after it is accepted.',
  }),
  expiresAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    deadline: true,
    description: 'Of a quote, in epoch milliseconds. By default, 30 days after it is made.',
  }),
  /** Commands set this through `resolveLines`. */
  lines: managed(z.array(OrderLine)),
  items: managed(z.array(OrderItem).default([]), {
    description: 'The parts that the lines need, with their progress.',
    derived: true,
  }),
  rejects: managed(
    z
      .array(z.strictObject({ item: Count, parts: z.array(StockEntry).readonly(), reason: z.string() }))
      .default([]),
    { description: 'The parts that `order.reject` has written off. `item` is a position in `items`.' },
  ),
  deliveredParts: managed(z.array(DeliveredPart).default([]), {
    description: 'The bought parts that left the stock when it was delivered, at their price then.',
    derived: true,
  }),
  source: managed(OrderSource.nullable().default(null), {
    description: 'What its connected store last said about it.',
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
  fixedCharges: managed(FixedCharges.default(NO_FIXED_CHARGES), {
    description: 'The labour and fees that were known at delivery, and so no longer follow the settings.',
    derived: true,
  }),
  cancelledAt: managed(Moment, { unit: 'epochMs', description: 'In epoch milliseconds.' }),
  declineReason: managed(z.string().nullable().default(null), {
    description: 'Null unless it was cancelled by declining it. Its submitter can see it.',
  }),
};

/** What one customer has asked for. Read its figures with `summariseOrder`. */
export type Order = RecordOf<typeof orderFields>;

/** Whether the order is still in the shop: open or ready. */
export const isActive = ({ state }: Pick<Order, 'state'>) => state === 'open' || state === 'ready';

/** Whether it is delivered or cancelled. A quote is neither active nor closed. */
export const isClosed = ({ state }: Pick<Order, 'state'>) => state === 'delivered' || state === 'cancelled';

/** Whether the shop owes or owed its parts. */
export const isOrdered = ({ state }: Pick<Order, 'state'>) => state !== 'quote' && state !== 'cancelled';

/** @param now epoch milliseconds */
export const isExpired = ({ state, expiresAt }: Pick<Order, 'state' | 'expiresAt'>, now: number) =>
  state === 'quote' && expiresAt !== null && expiresAt < now;

/** Whether the line waits for an answer about its product, or about one of its values. */
export const hasUnknownSku = (line: OrderLine): line is OrderLine & Readonly<{ sku: string }> =>
  line.sku !== null && line.product === null && line.byHand === undefined;

export const goodPartsOf = ({ held }: OrderItem) => sumBy(held, 'quantity');

/** The parts that the order still lacks. Negative if it has too many. */
export const neededParts = ({ state }: Pick<Order, 'state'>, item: OrderItem) =>
  (isOrdered({ state }) ? item.wanted : 0) - goodPartsOf(item);

type Jobs = Readonly<{ jobs: ReadonlyMap<string, Readonly<{ completedAt: number | null }>> }>;

/** The parts that need a person to queue them, because their job was cancelled. */
export const missingParts = ({ jobs }: Jobs, order: Pick<Order, 'state'>, item: OrderItem) =>
  item.toSlice !== undefined || item.jobs.some((id) => jobs.get(id)?.completedAt === null)
    ? 0
    : Math.max(0, neededParts(order, item));

export const partsToSlice = (order: Pick<Order, 'state'>, { toSlice = 0, wanted }: OrderItem) =>
  isActive(order) ? Math.min(toSlice, wanted) : 0;
