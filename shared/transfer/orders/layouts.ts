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
import { parseDate, provenOrder } from '../sheets/dates.ts';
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
    placedAt: number;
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
    /** Of these columns, only whether the cell is filled in is kept. */
    paid: true;
    shipped: true;
    cancelled: true;
    message: true;
    physical: boolean;
  }>
>;
type Reader = Pick<Codec<unknown>, 'read' | 'quantity'>;

const findStatus = (cell: string) =>
  STATUSES.get(cell.toLowerCase().replace(/^wc-/, '').replace(/[_-]/g, ' '));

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

/** Etsy puts the month first in every country. A date that cannot be read only leaves the order without a due date. */
const orderDate: Reader = {
  read(cell, format) {
    const result = parseDate(cell, 'start', {
      ...format,
      dateOrder: provenOrder(cell) ?? (cell.includes('.') ? 'dmy' : 'mdy'),
    });
    return result.ok ? result : ok(undefined);
  },
};

const filledIn: Reader = { read: (cell) => ok(/^(?:|no|nein|false|0)$/i.test(cell) ? undefined : true) };

/** Does not quote a bad cell, because a row whose cells have shifted may have an address in it. */
function number(quantity: 'whole' | 'cents'): Reader {
  const { read } = amount(quantity);
  return {
    quantity,
    read(cell, format) {
      const result = read(cell, format);
      if (result.ok || result.reason.code === 'ambiguousNumber') return result;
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
  listing: ['Listing ID', nonEmptyText],
  item: ['Item', nonEmptyText],
  variations: ['Variations', nonEmptyText],
  lineColour: ['Colour', nonEmptyText],
  lineMaterial: ['Material', nonEmptyText],
  size: ['Size', nonEmptyText],
  finish: ['Finish', nonEmptyText],
  placedAt: ['Order date', orderDate],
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
  paid: ['Date paid', filledIn],
  shipped: ['Date shipped', filledIn],
  cancelled: ['Date cancelled', filledIn],
  personalised: ['Personalisation', nonEmptyText],
  message: ['Message', filledIn],
  physical: ['Requires shipping', yesNo],
};

/** The columns of an order's own fields. `externalId` is in the column Order, and order files have no priority and no terms of a quote. */
export const FIELD_COLUMNS = columnsFor(
  omitFields(orderFields, 'externalId', 'priority', 'currency', 'taxPercent', 'leadDays', 'expiresAt'),
);

/** The columns of the inputs that `OrderRow` does not name. Their values go to the order as they are. */
export const OTHER_INPUTS = FIELD_COLUMNS.filter(({ field, computed }) => !computed && !(field in COLUMNS));

function layout(headers: Partial<Record<keyof OrderRow, string>>, readStatus = status): TableLayout {
  const columns = Object.entries(COLUMNS).map(([field, [header, { read, quantity }]]) => ({
    field,
    header: headers[field as keyof OrderRow] ?? header,
    aliases: [],
    read: field === 'status' ? readStatus.read : read,
    quantity,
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
  };
}

export const PLAIN_ORDERS = layout({});

const PRESETS: Readonly<Record<OrderPreset, TableLayout>> = {
  shopify: layout({
    order: 'Name',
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
  etsy: layout({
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
    wooStatus,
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
