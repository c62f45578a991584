/** Online stores, and what they say about their orders. See docs/development/orders-and-parts.md#online-stores. */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { DeliveryProblem } from '../notifications/schema.ts';
import { Count, Currency, MAX_PARTS, Price, Timestamp } from '../quantities.ts';
import { Discount, MAX_ORDER_LINES } from '../orders/schema.ts';
import { ValuesInput } from '../catalogue/option-schema.ts';
import { LeadDays } from '../settings/schema.ts';
import { Id, line, requiredLine } from '../text.ts';

export const MAX_TEXT = 1_000;
const Text = line(MAX_TEXT);

/** One line of an order in a store or in a file. In a command, it has been through `withKeptValues`. */
export const StoreLine = z.object({
  /** Unique among the lines of its order. */
  key: Text,
  sku: Text.nullable(),
  /** Identifies the item among all stores, even after its title has changed. */
  listing: Text.nullable(),
  /** The item's name, without its options. */
  title: Text,
  values: ValuesInput,
  /** The key of the bundle line that this line belongs to. */
  bundle: Text.optional(),
  /** The units ordered, less refunded ones. */
  quantity: Count.max(MAX_PARTS),
  /** How many of `quantity` have been shipped. */
  shipped: Count,
  /** For one unit, without tax. */
  priceCents: Price.nullable(),
});
export type StoreLine = z.output<typeof StoreLine>;

const PaidLine = z.object({
  key: Text,
  /** The units ordered, including refunded ones. */
  quantity: Count,
  refundedUnits: Count,
  /** For all of `quantity`, after the line's discounts. */
  cents: Price,
  /** What was refunded on this line, including the price of `refundedUnits`. */
  refundedCents: Price,
});
export type PaidLine = z.output<typeof PaidLine>;

/** What the buyer has paid and got back, as a store or a file states it. No amount includes tax. */
const Payment = z.object({
  currency: Currency.nullable(),
  lines: z.array(PaidLine).max(MAX_ORDER_LINES),
  /** Off the whole order, such as a negative fee. */
  discountCents: Discount,
  shippingCents: Price,
  /** What else the buyer was charged, such as a fee for gift wrapping. */
  setupCents: Price,
  /** How much of `shippingCents` and `setupCents` was refunded. */
  refundedChargesCents: Price,
  /** Refunds that name no line or charge. */
  refundedCents: Price,
});
export type Payment = z.output<typeof Payment>;

const ORDER_LIMITS = [
  'tooManyLines',
  'tooManyUnits',
  'tooManyPlates',
  'priceTooHigh',
  'tooManyValues',
  'textTooLong',
  'tooLarge',
] as const;
export type OrderLimit = (typeof ORDER_LIMITS)[number];

export const MAX_METHOD = 255;
export const PaymentMethod = requiredLine(MAX_METHOD);

/**
 * An order as its store has it now. After `admitted`, it has no contact details except those that its
 * products ask for.
 */
export const StoreOrder = z.object({
  /** The store's own id for the order. */
  ref: Id,
  /** The number that the buyer sees, and that the store's export has. */
  number: Id,
  /**
   * A `paid` order waits to be made. `other` is a status that a plugin has added. A `hidden` order is one
   * that the store no longer shows.
   */
  status: z.enum(['paid', 'unpaid', 'cancelled', 'shipped', 'other', 'unreadable', 'hidden']),
  /** The limit that makes the order `unreadable`, if that is known. */
  limit: z.enum(ORDER_LIMITS).optional(),
  /**
   * The payment method, if the payment is still pending. `status` is then the one that the order would have
   * once it is paid.
   */
  pendingMethod: PaymentMethod.optional(),
  /** Whether the buyer has written a note for the whole order. The note itself stays in the store. */
  hasNote: z.boolean().optional(),
  /** The names of the fields that the buyer has filled in for the whole order. `admitted` turns them into `hasNote`. */
  cartFields: z.array(z.string()).optional(),
  /** Epoch milliseconds, by the store's clock. */
  modifiedAt: Timestamp,
  paidAt: Timestamp,
  placedAt: Timestamp.optional(),
  customer: line(80),
  /** Empty unless the order is `paid`. */
  lines: z.array(StoreLine).max(MAX_ORDER_LINES),
  /** Present even for a shipped or refunded order. Absent if it could not be read. */
  payment: Payment.optional().catch(undefined),
});
export type StoreOrder = z.output<typeof StoreOrder>;

export const STORE_KINDS = ['woocommerce', 'shopify'] as const;

export const StoreSettings = z.object({
  leadDays: LeadDays.meta({
    description: 'An order is due this many days after its payment. By default, 3.',
  }),
  writeBack: z.boolean().meta({
    description:
      "Adds a private note or a tag to the store's order once its parts are ready. Off by default.",
  }),
  language: z.enum(['en', 'de']).meta({ description: 'The language of the `writeBack` note or tag.' }),
});

export const DEFAULT_STORE_SETTINGS = StoreSettings.parse({
  leadDays: 3,
  writeBack: false,
  language: 'en',
});

/** The reasons that describe a state of the order, and not an event. */
const LASTING_REASONS = [
  'unreadable',
  ...ORDER_LIMITS,
  'otherStatus',
  'noItems',
  'paymentMethod',
  'hidden',
] as const;

/**
 * Why a person should look at an order.
 * - `unreadable`, `otherStatus` and the limits: it could not be imported.
 * - `noItems`: it is paid, but has no line, as when custom work is entered as a fee.
 * - `paymentMethod`: it is unpaid, and nobody has said whether its method is printed before the payment.
 * - `hidden`: the store no longer shows it, so its changes can no longer be followed.
 * - `note`: the buyer has written a note.
 * - `printed`: a change in the store has left parts over that were printed or are printing.
 * - `shipped`: the store has shipped it, although parts are lacking.
 * - `conflict`: the store has changed something that a person had closed or removed here.
 */
export const NoticeReason = z.enum([...LASTING_REASONS, 'note', 'printed', 'shipped', 'conflict']);
export type NoticeReason = z.output<typeof NoticeReason>;

export const storeFields = {
  id: managed(z.string()),
  kind: managed(z.enum(STORE_KINDS)),
  url: managed(z.string()),
  secretName: managed(z.string()),
  settings: managed(StoreSettings),
  connectedAt: managed(z.number(), { unit: 'epochMs' }),
  cursor: managed(z.number(), {
    description: "Changes up to this time, by the store's clock, have been read.",
  }),
  preexistingOrderRefs: managed(z.array(z.string()).nullable().default(null), {
    description:
      'The orders that were paid before the store was connected, and that nobody has chosen to import. Null until the store has answered.',
  }),
  orderRefsToImport: managed(z.array(z.string()).nullable().default(null), {
    description:
      'The pre-existing orders that were chosen and have yet to arrive. Null until a person has chosen.',
  }),
  readAt: managed(z.number().nullable().default(null), {
    unit: 'epochMs',
    description:
      'A recent time at which the store was read, updated once a day. Null before the first read, and if the store hides no old orders.',
  }),
  missed: managed(z.object({ from: z.number(), to: z.number() }).nullable().default(null), {
    description:
      'The period whose orders the store hid before PrintRaft could read them. Null once the notice is dismissed.',
  }),
  problem: managed(DeliveryProblem.extend({ since: z.number() }).nullable().default(null)),
  notices: managed(
    z
      .array(
        z.object({
          ref: z.string(),
          number: z.string(),
          order: z.string().nullable(),
          reason: NoticeReason,
          method: z.string().optional(),
          dismissed: z.boolean(),
        }),
      )
      .default([]),
  ),
};
export type Store = RecordOf<typeof storeFields>;

/** A store's name: its address without `https://`. */
export const hostOf = ({ url }: Pick<Store, 'url'>): string => url.replace('https://', '');

/**
 * Whether a notice is about a state and not an event. Such a notice is kept after it is dismissed, or the
 * next poll would raise it again.
 */
export const isLasting = ({ reason }: Readonly<{ reason: NoticeReason }>): boolean =>
  LASTING_REASONS.some((lasting) => lasting === reason);

/**
 * When the store was last known to be read: its `readAt`, or else its cursor or the time when it was
 * connected.
 */
export const lastReadAt = ({ readAt, connectedAt, cursor }: Store): number =>
  readAt ?? Math.max(connectedAt, cursor);
