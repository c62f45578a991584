import { z } from 'zod';
import { WeeklyHours } from '../dispatch/schema.ts';
import { Id, line, multiline, requiredLine } from '../text.ts';
import { input, managed, newRecord, type RecordOf } from '../fields.ts';
import { Currency, Parts, Percent, Price, Watts } from '../quantities.ts';

/**
 * An IANA time zone name. Only its syntax is checked, because every workstation must accept the same commands and
 * their runtimes may know different zones.
 */
export const TimeZone = z.string().regex(/^[\w+:/-]{1,64}$/, 'must be a time zone like America/Chicago');

/**
 * The stores that charge fees. An order from one has an external id that starts with the store's name and a
 * colon.
 */
export const FEE_STORES = ['shopify', 'etsy', 'woocommerce'] as const;
const StoreFee = z.object({ store: z.enum(FEE_STORES), percent: Percent, perOrderCents: Price });
const Packaging = z.object({ part: Id, quantity: Parts });
export const LeadDays = z
  .int('must be a whole number')
  .min(0, 'must not be negative')
  .max(365, 'must be at most 365');

export const QuoteTerms = multiline(3_000);

/** The longest logo, in characters. It has to fit into one message together with the other settings. */
export const MAX_LOGO_LENGTH = 40_000;
/** Only a bitmap, because an SVG file can hold scripts and links. */
const Logo = z
  .string()
  .max(MAX_LOGO_LENGTH, `must be at most ${MAX_LOGO_LENGTH} characters`)
  .regex(
    /^data:image\/(?:png|jpeg|webp);base64,[A-Za-z0-9+/]+={0,2}$/,
    'must be the data URL of a PNG, JPEG or WebP picture',
  );

export const MAX_IGNORED = 1_000;
const Ignored = z.array(requiredLine(255)).max(MAX_IGNORED, `must be at most ${MAX_IGNORED}`);

/** What a shop is for: selling products, printing what customers bring, a class, or personal use. */
export const PURPOSES = ['selling', 'service', 'class', 'personal'] as const;
export type Purpose = (typeof PURPOSES)[number];

/** Every setting needs a default. */
export const settingsFields = {
  id: managed(z.string()),
  purpose: input(z.enum(PURPOSES).nullable().default(null), {
    description: 'What the shop is for. This chooses the checklist and the screens, and changes no rule.',
  }),
  timeZone: input(TimeZone.default('UTC'), {
    description: 'IANA time zone. A due date without a time means the end of that day in this zone.',
  }),
  approvalRequired: input(z.boolean().default(false), {
    description: "Whether submitters' jobs wait for an operator's approval. The first submitter turns it on.",
  }),
  approvalWaived: managed(z.boolean().default(false), {
    description: 'Whether an admin has turned approval off, so that a new submitter leaves it off.',
  }),
  printerControl: input(z.boolean().default(true), {
    description:
      'If false, connected printers are only monitored: nothing is uploaded, started, stopped or deleted.',
  }),
  accessHeld: input(z.boolean().default(false), {
    description:
      'If true, as after a restore, tokens and passwords are refused, and nothing goes to channels or the failure detector. The owner still gets in, and so does an admin at the app window.',
  }),
  anyColour: input(z.boolean().default(false), {
    description:
      "If true, a file's colours are only preferences. It also applies to jobs that have not started, but not to a colour that a person chose.",
  }),
  dispatchPaused: managed(z.boolean().default(false), {
    description: 'If true, nothing starts automatically.',
  }),
  staffedHours: input(WeeklyHours.default([]), {
    description: 'When someone is there to clear plates. Empty means always.',
  }),
  staffedHoursSet: managed(z.boolean().default(false), {
    description: 'Whether `staffedHours` has ever been saved, if only as empty.',
  }),
  quietHours: input(WeeklyHours.default([]), { description: 'When nothing starts automatically.' }),
  staggerSeconds: input(z.int().min(0).max(3_600).default(0), {
    description: 'How long an automatic start waits after any other start, so that printers heat up in turn.',
  }),
  failureLimit: input(z.int().min(0).max(100).default(2), {
    description: 'A printer gets no automatic starts after this many failures in a row. 0 means no limit.',
  }),
  currency: input(Currency.default('EUR'), {
    description: 'ISO 4217 code for all prices. Changing it converts nothing.',
  }),
  hourlyRateCents: input(Price.nullable().default(null), {
    description: 'Cost of one hour of printing, for printers without their own. Null if unknown.',
  }),
  powerWatts: input(Watts.nullable().default(null), {
    description: 'Average power while printing, for printers without their own. Null if unknown.',
  }),
  electricityCentsPerMwh: input(Price.nullable().default(null), {
    description: 'Electricity price: 28500 is 0.285 per kWh. Null if unknown.',
  }),
  markupPercent: input(z.int().min(0).max(100_000).default(100), {
    description: 'What a suggested price adds to the cost. 100 doubles it.',
  }),
  labourRateCents: input(Price.nullable().default(null), {
    description: 'Cost of one hour of the work that products take. Null if unknown.',
  }),
  storeFees: input(z.array(StoreFee).max(FEE_STORES.length).default([]), {
    description: 'What each kind of store keeps of an order. The fees of one that is not listed are unknown.',
  }),
  postageCents: input(Price.nullable().default(null), {
    description: 'What a parcel usually costs to send. Null if unknown.',
  }),
  packaging: input(z.array(Packaging).max(20, 'must be at most 20 parts').default([]), {
    description: 'The bought parts that each parcel takes, such as one mailer.',
  }),
  taxPercent: input(Percent.default(0), { description: 'What a new quote adds to its price.' }),
  businessName: input(line(80).default(''), {
    description: "Printed on quotes. If empty, the shop's name is used.",
  }),
  shopAddress: input(multiline(400).default(''), {
    description: "The shop's address and contact details, as printed on quotes.",
  }),
  taxNumber: input(line(60).default(''), { description: 'Printed on quotes.' }),
  logo: input(Logo.nullable().default(null), {
    description: 'Printed on quotes: a data URL of a PNG, JPEG or WebP picture.',
  }),
  quoteTerms: input(QuoteTerms.default(''), { description: 'The `terms` that a new quote starts with.' }),
  leadDays: input(LeadDays.default(3), {
    description:
      "An order from a store's file is due this many days after it was placed. A quote offers at least as many.",
  }),
  ignoredSkus: input(Ignored.default([]), {
    description:
      'Items that are not printed, such as gift cards. Orders from stores and files leave them out.',
  }),
  ignoredOptions: input(Ignored.default([]), {
    description: "Fields of a line that mean nothing for any product, such as a plugin's delivery date.",
  }),
  methodsPrintedUnpaid: input(Ignored.default([]), {
    description:
      'Payment methods whose orders from a connected store are printed before they are paid, such as Pay at pickup.',
  }),
  methodsPaidFirst: input(Ignored.default([]), {
    description: 'Payment methods whose orders wait for their payment, such as Bank Deposit.',
  }),
  rackOrder: input(z.array(Id).max(1_000, 'must be at most 1000').default([]), {
    description: 'The IDs of printers as they stand in the shop. The others follow, by group and name.',
  }),
  v1Enabled: input(z.boolean().default(false), {
    description:
      'Whether /api/v1 and the welcome endpoints answer on loopback, without a credential. Turning on sign-in turns it off.',
  }),
};

/** Settings that all workstations share. The table has at most one record. */
export type Settings = RecordOf<typeof settingsFields>;

export const DEFAULT_SETTINGS: Settings = newRecord(settingsFields, { id: 'shop' });

export const settingsOf = (shop: Readonly<{ settings: ReadonlyMap<string, Settings> }>): Settings =>
  shop.settings.get(DEFAULT_SETTINGS.id) ?? DEFAULT_SETTINGS;
