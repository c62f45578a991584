/**
 * The columns of order files, which have one row per line of an order. Shopify's are those of "Export orders", Etsy's
 * those of "Download Data > Order Items", and WooCommerce's those of the plugin "Advanced Order Export".
 * Every layout has the same fields, so any column can be mapped.
 */
import { fileMessage } from '../../contract/file-issues.ts';
import { OPTION_FIELD, type OrderPreset } from '../../contract/import-export.ts';
import { omitFields } from '../../domain/fields.ts';
import { nameKey } from '../../domain/catalogue/option-names.ts';
import { orderFields } from '../../domain/orders/schema.ts';
import type { Product } from '../../domain/catalogue/schema.ts';
import { distinctBy } from '../../lib/arrays.ts';
import { isCashOnDelivery } from '../../domain/stores/payment.ts';
import { fail, ok } from '../sheets/cell-format.ts';
import { amount, type Codec, nonEmptyText, yesNo } from '../sheets/codecs.ts';
import { parseDate } from '../sheets/dates.ts';
import { plainDigits } from '../sheets/decimals.ts';
import { headerKey, headerRecogniser } from '../sheets/headers.ts';
import { columnsFor, type TableLayout } from '../sheets/sheet.ts';

/** The words for payment and fulfilment, by what they mean for printing. Shopify's are among them. */
const STATUS_WORDS = {
  open:
    'open, ready, new, processing, paid, authorized, authorised, partially paid, unfulfilled, unshipped, partial, ' +
    'partially fulfilled, in progress, scheduled, offen, bezahlt, in bearbeitung',
  pending: 'pending',
  unpaid:
    'unpaid, quote, due, overdue, expired, failed, pending payment, draft, checkout draft, unbezahlt, zahlung ausstehend, ' +
    'fehlgeschlagen, entwurf',
  held: 'on hold, wartestellung, in wartestellung',
  partlyRefunded: 'partially refunded',
  refunded: 'refunded, erstattet, rückerstattet',
  cancelled: 'cancelled, canceled, voided, restocked, trash, storniert',
  shipped:
    'shipped, fulfilled, delivered, completed, done, versendet, geliefert, abgeschlossen, fertiggestellt',
  notPhysical: 'not eligible',
} as const;
type Status = keyof typeof STATUS_WORDS | 'otherStatus';

const STATUSES = new Map(
  Object.entries(STATUS_WORDS).flatMap(([status, words]) =>
    words.split(', ').map((word) => [word, status as Status]),
  ),
);

/** Cents, or a share of the price. */
export type Reduction = number | Readonly<{ percent: number }>;

/** A row's values. A key is absent if the file has no such column, and its value undefined if the cell is empty. */
export type OrderRow = Readonly<
  Partial<{
    order: string;
    customer: string;
    lastName: string;
    recipient: string;
    dueAt: number;
    note: string;
    sku: string;
    listing: string;
    item: string;
    variations: string;
    lineColour: string;
    lineMaterial: string;
    size: string;
    finish: string;
    personalised: string;
    /** Null if the cell is not a date. */
    placedAt: number | null;
    storeRef: string;
    quantity: number;
    priceCents: number;
    lineDiscount: Reduction;
    discountCents: Reduction;
    refundedCents: Reduction;
    shippingCents: number;
    shippingDiscount: number;
    setupCents: number;
    subtotal: number;
    tax: number;
    total: number;
    currency: string;
    status: Status;
    payment: Status;
    lineStatus: Status;
    /** Of the payment method, only whether it is cash on delivery is kept. */
    onDelivery: true;
    /** Of these columns, only a yes is kept, which a date also is. */
    paid: true;
    shipped: true;
    cancelled: true;
    message: true;
    physical: boolean;
  }>
>;
type Reader = Pick<Codec<unknown>, 'read' | 'quantity'>;

const findStatus = (cell: string) =>
  STATUSES.get(
    cell
      .normalize('NFKC')
      .toLowerCase()
      .replace(/^wc-|\.$/g, '')
      .replace(/[_-]/g, ' '),
  );

const status: Reader = {
  read(cell) {
    const found = findStatus(cell);
    if (cell === '' || found !== undefined) return ok(found);
    return fail(fileMessage('oneOf', { values: ['open', 'unpaid', 'shipped', 'refunded', 'cancelled'] }));
  },
};

/** WooCommerce's "pending" is about the payment, and its plugins add statuses of their own. */
const wooStatus: Reader = {
  read(cell) {
    const found = cell === '' ? undefined : (findStatus(cell) ?? 'otherStatus');
    return ok(found === 'pending' ? 'unpaid' : found);
  },
};

const dueDate: Reader = {
  quantity: 'date',
  read: (cell, format) => (cell === '' ? ok(undefined) : parseDate(cell, 'end', format)),
};

/** A date that cannot be read only leaves the order without a due date, but one with two readings is a question. */
const orderDate: Reader = {
  quantity: 'date',
  read(cell, format) {
    const result = cell === '' ? ok(undefined) : parseDate(cell, 'start', format);
    return result.ok || result.reason.code === 'ambiguousDate' ? result : ok(null);
  },
};

/** Only a store's order date decides anything. In other tables, it still shows how their dates are ordered. */
const unusedDate: Reader = { quantity: 'date', read: () => ok(undefined) };

const NO =
  /^(?:|n|no|not\b.*|nein|noch nicht|nicht\b.*|false|falsch|[\p{Sc} ]*0(?:[.,]0+)?[\p{Sc} ]*|[☐✗✘❌])$/iu;

const filledIn: Reader = { read: (cell) => ok(/^(?:|no|nein|false|0)$/i.test(cell) ? undefined : true) };

const NOT_YET =
  /^(?:open|offen|pending|ausstehend|due|overdue|on hold|processing|un(?:paid|shipped|fulfilled|bezahlt))$/i;

/** A date, or a yes or no. */
const happened: Reader = {
  quantity: 'date',
  read: (cell) => ok(NO.test(cell) || NOT_YET.test(cell) ? undefined : true),
};

/** `Shipped` may also count units or say "partly", and then nobody knows what is left to print. */
const shipped: Reader = {
  quantity: 'date',
  read: (cell, format) =>
    /^(?!0$|1$)\d{1,4}$|^(?:part|some|teil)|^\d+ (?:of|von) \d+$|^\?+$/i.test(cell)
      ? fail(fileMessage('notYesNo'))
      : happened.read(cell, format),
};

/** A spreadsheet rounds Shopify's 7410991464714 to 7.41099E+12 or 7410990000000, which names no order. */
const storeRef: Reader = {
  read(cell) {
    const digits = plainDigits(cell);
    return ok(/^\d{1,20}$/.test(digits) && !/^\d{6,}0{6}$/.test(digits) ? digits : undefined);
  },
};

/** Does not quote a bad cell, because a row whose cells have shifted may have an address in it. */
function number(quantity: 'whole' | 'cents'): Reader {
  const { read } = amount(quantity);
  return {
    quantity,
    read(cell, format) {
      const result = read(cell, format);
      if (result.ok || ['ambiguousNumber', 'foreignPrice'].includes(result.reason.code)) return result;
      return fail(fileMessage(quantity === 'whole' ? 'notQuantity' : 'notPrice'));
    },
  };
}

/** Also takes `10%`, and `yes` for all of the price. */
const reduction: Reader = {
  quantity: 'cents',
  read(cell, format) {
    if (/^(?:no|nein|false|none|-)$/i.test(cell)) return ok(undefined);
    const percent = /^(?:yes|ja|true)$/i.test(cell)
      ? '100'
      : /^-?(\d{1,3}(?:[.,]\d{1,3})?)\s?%$/.exec(cell)?.[1];
    return percent ? ok({ percent: Number(percent.replace(',', '.')) }) : number('cents').read(cell, format);
  },
};

/** A column called Shipping may name the carrier instead, or say yes or no. */
const shipping: Reader = {
  quantity: 'cents',
  read(cell, format) {
    const result = number('cents').read(cell, format);
    return result.ok || !/^\D*$|^\p{L}{3} ?\p{L}/u.test(cell) ? result : ok(undefined);
  },
};

/** The plain format's headers. Other names for them are in `sheets/headers.ts`. */
const COLUMNS: Readonly<Record<keyof OrderRow, readonly [header: string, Reader]>> = {
  order: ['Order', nonEmptyText],
  customer: ['Customer', nonEmptyText],
  lastName: ['Last name', nonEmptyText],
  recipient: ['Recipient', nonEmptyText],
  dueAt: ['Due', dueDate],
  note: ['Note', nonEmptyText],
  sku: ['SKU', nonEmptyText],
  listing: ['Listing ID', { read: (cell) => ok(plainDigits(cell) || undefined) }],
  item: ['Item', nonEmptyText],
  variations: ['Variations', nonEmptyText],
  lineColour: ['Colour', nonEmptyText],
  lineMaterial: ['Material', nonEmptyText],
  size: ['Size', nonEmptyText],
  finish: ['Finish', nonEmptyText],
  placedAt: ['Order date', orderDate],
  storeRef: ['Shopify ID', storeRef],
  quantity: ['Quantity', number('whole')],
  priceCents: ['Unit price', number('cents')],
  lineDiscount: ['Line discount', reduction],
  discountCents: ['Discount', reduction],
  refundedCents: ['Refunded', reduction],
  shippingCents: ['Shipping charged', shipping],
  shippingDiscount: ['Shipping discount', number('cents')],
  setupCents: ['Set-up fee', number('cents')],
  subtotal: ['Store subtotal', number('cents')],
  tax: ['Order tax', number('cents')],
  total: ['Order total', number('cents')],
  currency: ['Currency', nonEmptyText],
  status: ['Status', status],
  payment: ['Payment status', status],
  onDelivery: ['Payment method', { read: (cell) => ok(isCashOnDelivery(cell) || undefined) }],
  lineStatus: ['Line status', status],
  paid: ['Date paid', happened],
  shipped: ['Date shipped', shipped],
  cancelled: ['Date cancelled', happened],
  personalised: ['Personalisation', nonEmptyText],
  message: ['Message', filledIn],
  physical: ['Requires shipping', yesNo],
};

/** The columns of an order's own fields. `externalId` is in the column Order, and order files have no priority and no terms of a quote. */
export const FIELD_COLUMNS = columnsFor(
  omitFields(
    orderFields,
    'externalId',
    'storeRef',
    'priority',
    'currency',
    'taxPercent',
    'leadDays',
    'expiresAt',
  ),
);

/** The columns of the inputs that `OrderRow` does not name. Their values go to the order as they are. */
export const OTHER_INPUTS = FIELD_COLUMNS.filter(({ field, computed }) => !computed && !(field in COLUMNS));

type ByField<T> = Partial<Record<keyof OrderRow, T>>;

function layout(headers: ByField<string>, readers: ByField<Reader> = {}): TableLayout {
  const columns = Object.entries(COLUMNS).map(([field, [header, reader]]) => ({
    field,
    header: headers[field as keyof OrderRow] ?? header,
    aliases: [],
    ...(readers[field as keyof OrderRow] ?? reader),
    computed: false,
    write: () => '',
  }));
  return {
    columns: [...columns, ...OTHER_INPUTS],
    requiredColumns: [
      ['order', 'sku', 'quantity'],
      ['order', 'item', 'quantity'],
    ],
    distinctiveColumns: ['customer'],
    incidentalColumns: ['lineMaterial', 'size', 'finish'],
    hasPersonalData: true,
    flagField: 'onDelivery',
    reportsTotals: true,
  };
}

export const PLAIN_ORDERS = layout({}, { placedAt: unusedDate });

const PRESETS: Readonly<Record<OrderPreset, TableLayout>> = {
  shopify: layout({
    order: 'Name',
    storeRef: 'Id',
    placedAt: 'Created at',
    customer: 'Billing Name',
    recipient: 'Shipping Name',
    sku: 'Lineitem sku',
    item: 'Lineitem name',
    quantity: 'Lineitem quantity',
    priceCents: 'Lineitem price',
    subtotal: 'Subtotal',
    shippingCents: 'Shipping',
    tax: 'Taxes',
    total: 'Total',
    status: 'Fulfillment Status',
    payment: 'Financial Status',
    lineStatus: 'Lineitem fulfillment status',
    cancelled: 'Cancelled at',
    message: 'Notes',
    physical: 'Lineitem requires shipping',
  }),
  etsy: {
    ...layout({
      order: 'Order ID',
      placedAt: 'Sale Date',
      customer: 'Buyer',
      recipient: 'Ship Name',
      item: 'Item Name',
      priceCents: 'Price',
      lineDiscount: 'InPerson Discount',
      shippingCents: 'Order Shipping',
      paid: 'Date Paid',
      shipped: 'Date Shipped',
    }),
    usualDateOrder: 'mdy',
  },
  woocommerce: layout(
    {
      order: 'Order Number',
      customer: 'First Name (Billing)',
      lastName: 'Last Name (Billing)',
      recipient: 'Full Name (Billing)',
      item: 'Name',
      variations: 'Product Variation',
      quantity: 'Quantity (- Refund)',
      priceCents: 'Item Cost',
      subtotal: 'Order Subtotal Amount',
      shippingCents: 'Order Shipping Amount',
      tax: 'Order Total Tax Amount',
      total: 'Order Total Amount',
      discountCents: 'Cart Discount Amount',
      refundedCents: 'Order Refund Amount',
      status: 'Order Status',
      message: 'Customer Note',
    },
    { status: wooStatus },
  ),
};

export const ORDER_LAYOUTS = [PLAIN_ORDERS, ...Object.values(PRESETS)];

export const presetLayout = (preset: OrderPreset): TableLayout => PRESETS[preset];

/** Recognises a shop's export by its header. `etsySummary` is Etsy's "Orders" file, which lists no items. */
export function detectPreset(header: readonly string[]): OrderPreset | 'etsySummary' | undefined {
  const keys = new Set(header.map(headerKey));
  const has = (...names: string[]) => names.some((name) => keys.has(name));
  if (has('name') && has('lineitem quantity', 'lineitem name', 'lineitem sku')) return 'shopify';
  if (has('order status') && has('first name (billing)', 'quantity (- refund)', 'item cost'))
    return 'woocommerce';
  if (!has('order id') || !has('sale date', 'listing id')) return undefined;
  if (has('item name')) return 'etsy';
  return has('number of items', 'buyer user id') ? 'etsySummary' : undefined;
}

/** Whether it is the header of PrintRaft's own export. */
export const isOwnExport = (header: readonly string[]): boolean =>
  ['order id', 'good parts', 'order price'].every((name) => header.map(headerKey).includes(name));

const isKnownHeader = headerRecogniser(ORDER_LAYOUTS);

/** The plain format, with a column for each of the products' options that has a name of its own. */
export function withOptionColumns(products: Iterable<Product>): TableLayout {
  const names = [...products].flatMap(({ options }) =>
    options.flatMap(({ name, aliases }) => [name, ...aliases]),
  );
  const columns = distinctBy(names, nameKey)
    .filter((name) => !isKnownHeader(name))
    .map((header) => ({
      field: OPTION_FIELD + header,
      header,
      aliases: [],
      read: nonEmptyText.read,
      computed: false,
      write: () => '',
    }));
  return { ...PLAIN_ORDERS, columns: [...PLAIN_ORDERS.columns, ...columns] };
}
