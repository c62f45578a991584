/**
 * WooCommerce's REST API, version 3. WooCommerce 10.9.1 was seen to do the following:
 *
 * - A variation without a SKU has its parent's. Its attributes and the buyer's text are both in `meta_data`.
 * - A line's quantity includes refunded units, so refunds are read and subtracted.
 * - Deleting a refund does not change an order's modification time, and with the older order storage a new quantity may
 *   not either. Only the poller's hourly comparison finds those.
 * - Cash on delivery is `processing` without a date of payment, so that status counts as paid.
 * - `completed` e-mails the buyer, even after `cancelled`, so only a note is written back. Repeating it would add a
 *   second.
 * - Over plain HTTP or with `?rest_route=`, a right key gets the 401 of a wrong one, so neither is used.
 */
import { z } from 'zod';
import { customerName } from '#shared/domain/stores/customer.ts';
import { feesAs, NOTHING_PAID, scaled, withoutTax } from '#shared/domain/stores/payment.ts';
import { hostOf, type Payment, type StoreLine, type StoreOrder } from '#shared/domain/stores/schema.ts';
import { decodeEntities, isHidden, parseValues, splitName } from '#shared/domain/stores/values.ts';
import { Currency } from '#shared/domain/quantities.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { SECOND_MS } from '#shared/lib/time.ts';
import { DeliveryError } from '../notifications/sender.ts';
import type { HttpResponse } from '../printers/drivers/http.ts';
import { Cents, clean, type Connect, jsonOf, orderFault, parse, SignedCents, toCents } from './connector.ts';
import { bounded, MAX_CHANGED_ORDERS, MAX_WAITING_ORDERS } from './paging.ts';
import { Meta, valuesIn } from './woocommerce-meta.ts';
import { readProducts } from './woocommerce-products.ts';

const PAGE_SIZE = 100;
/** Without this, the store would also send addresses and a payment link. */
const HEADER_FIELDS =
  'id,number,status,date_created_gmt,date_modified_gmt,date_paid_gmt,currency,refunds,' +
  'total,total_tax,shipping_total,customer_note,' +
  'billing.first_name,billing.last_name,billing.company';
const LINE_FIELDS = 'line_items,fee_lines';
const FIELDS = `${HEADER_FIELDS},${LINE_FIELDS}`;

const STATUSES = new Map<string, StoreOrder['status']>([
  ['processing', 'paid'],
  ['completed', 'shipped'],
  ...['cancelled', 'refunded', 'trash'].map((name) => [name, 'cancelled'] as const),
  ...['pending', 'on-hold', 'failed', 'checkout-draft', 'auto-draft'].map(
    (name) => [name, 'unpaid'] as const,
  ),
]);

const Text = z.string().transform((text) => clean(decodeEntities(text)));
/** It has no `Z`, although it is in UTC. */
const Time = z
  .string()
  .transform((text) => Date.parse(text.replace(/Z?$/, 'Z')))
  .pipe(z.number())
  .nullable()
  .catch(null);

/** A line, shipping or a fee. Its `total` is after coupons, and without its tax. */
const Charge = z.object({ total: SignedCents, total_tax: SignedCents });

/** What an order needs in order to be told apart. The rest may be unreadable. */
const Header = z.object({
  id: z.int(),
  number: z.coerce.string().optional(),
  status: z.string().catch(''),
  date_created_gmt: Time,
  date_modified_gmt: Time,
  date_paid_gmt: Time,
  billing: z.record(z.string(), Text.catch('')).catch({}),
  currency: Currency.nullable().catch(null),
  customer_note: Text.catch(''),
  refunds: z.array(z.unknown()).catch([]),
  /** With tax, and before refunds. */
  total: Cents,
  total_tax: Cents,
  shipping_total: Cents,
  line_items: z.unknown().optional(),
  fee_lines: z.array(Charge).catch([]),
});
const Page = z.array(Header.nullable().catch(null));

const Item = z.object({
  id: z.int(),
  name: Text,
  product_id: z.int().catch(0),
  quantity: z.int().nonnegative(),
  sku: Text.nullish(),
  price: z.coerce.number().catch(-1),
  /** Before coupons. */
  subtotal: Cents,
  total: Cents,
  meta_data: z.array(Meta).default([]),
  // From the plugins Product Bundles and Composite Products.
  bundled_by: z.coerce.string().nullish(),
  composite_parent: z.coerce.string().nullish(),
});
const Refunds = z.array(
  z.object({
    amount: Cents,
    line_items: z.array(Charge.extend({ quantity: z.number(), meta_data: z.array(Meta) })),
    shipping_lines: z.array(Charge).catch([]),
    fee_lines: z.array(Charge).catch([]),
  }),
);

const refundsOf = (item: z.output<typeof Item>, refunds: z.output<typeof Refunds>) =>
  refunds
    .flatMap((refund) => refund.line_items)
    .filter(({ meta_data }) =>
      meta_data.some(({ key, value }) => key === '_refunded_item_id' && String(value) === String(item.id)),
    );

const keptUnits = (item: z.output<typeof Item>, refunds: z.output<typeof Refunds>) =>
  Math.max(0, item.quantity - sumBy(refundsOf(item, refunds), ({ quantity }) => Math.abs(quantity)));

/** A refund's lines are negative, apart from one that takes back a negative fee. */
const paidBack = (charges: readonly z.output<typeof Charge>[], field: 'total' | 'total_tax' = 'total') =>
  -sumBy(charges, (charge) => charge[field] ?? 0);

/** A refund's `amount` includes tax. It can be for units, a line, shipping or a fee, or for nothing in particular. */
function paymentOf(
  header: z.output<typeof Header>,
  items: readonly z.output<typeof Item>[],
  refunds: z.output<typeof Refunds>,
): Payment {
  const { currency, total = 0, total_tax: tax = 0, shipping_total: shippingCents = 0 } = header;
  const lines = items.map((item) => {
    const { quantity } = item;
    const cents = item.total ?? toCents(item.price * quantity) ?? 0;
    const refunded = sumBy(refundsOf(item, refunds), (refund) =>
      Math.abs(refund.total ?? scaled(cents, refund.quantity, quantity)),
    );
    const refundedUnits = quantity - keptUnits(item, refunds);
    return { key: String(item.id), quantity, refundedUnits, cents, refundedCents: refunded };
  });
  const unspecified = sumBy(refunds, ({ amount = 0, line_items, shipping_lines, fee_lines }) => {
    const itemised = [...line_items, ...shipping_lines, ...fee_lines];
    return Math.max(0, amount - paidBack(itemised) - paidBack(itemised, 'total_tax'));
  });
  const charges = refunds.flatMap(({ shipping_lines, fee_lines }) => [...shipping_lines, ...fee_lines]);
  const refundedCharges = feesAs(charges.map((charge) => paidBack([charge])));
  const { setupCents, discountCents } = feesAs(header.fee_lines.map((fee) => fee.total ?? 0));
  return {
    currency,
    lines,
    discountCents: discountCents - refundedCharges.discountCents,
    shippingCents,
    setupCents,
    refundedChargesCents: refundedCharges.setupCents,
    refundedCents: withoutTax(unspecified, total, tax),
  };
}

function toLine(host: string, item: z.output<typeof Item>, refunds: z.output<typeof Refunds>): StoreLine {
  const { title, variant } = splitName(item.name);
  const inName = parseValues(variant).map(({ value }) => value);
  const values = valuesIn(item.meta_data);
  const bundle = item.bundled_by || item.composite_parent;
  return {
    key: String(item.id),
    sku: item.sku || null,
    listing: item.product_id === 0 ? null : `${host}:${item.product_id}`,
    title: values.some(({ option, value }) => !isHidden(option) && inName.includes(value))
      ? title
      : item.name,
    values,
    ...(bundle && { bundle }),
    quantity: keptUnits(item, refunds),
    shipped: 0,
    priceCents: item.subtotal === undefined ? toCents(item.price) : scaled(item.subtotal, 1, item.quantity),
  };
}

export const connect: Connect = (sendRequest, connection) => {
  const { key, secret } = connection;
  const headers = { authorization: `Basic ${Buffer.from(`${key}:${secret}`).toString('base64')}` };
  let keysInQuery = {};

  async function call(path: string, query: Record<string, string>, json?: object) {
    const send = () =>
      sendRequest(
        json ? 'POST' : 'GET',
        `/wp-json/wc/v3/${path}?${new URLSearchParams({ ...query, ...keysInQuery }).toString()}`,
        { headers, json },
      );
    const response = await send();
    if (response.status !== 401 || json || jsonOf(response) === undefined) return response;
    // Some hosts drop the header.
    keysInQuery = { consumer_key: key, consumer_secret: secret };
    return send();
  }

  const request = (path: string, query: Record<string, string>, json?: object) =>
    call(`orders${path}`, query, json);

  const read = async <T>(path: string, query: Record<string, string>, schema: z.ZodType<T>) =>
    parse(await request(path, query), schema);

  /** Reads the lines of an order or of its refunds. Null if that fails although the store still works. */
  const readLines = <T>(path: string, schema: z.ZodType<T>, _fields = LINE_FIELDS) =>
    read(path, { per_page: String(PAGE_SIZE), _fields }, schema).catch(async (cause: unknown) => {
      orderFault(cause);
      await read('', { per_page: '1', _fields: 'id' }, Page);
      return null;
    });

  async function toOrder(header: z.output<typeof Header>): Promise<StoreOrder> {
    const { id, billing, date_modified_gmt: modifiedAt } = header;
    const order: StoreOrder = {
      ref: String(id),
      number: clean(header.number ?? '', 64) || String(id),
      status: STATUSES.get(header.status) ?? 'other',
      modifiedAt: modifiedAt ?? 0,
      // Cash on delivery has no payment yet.
      paidAt: header.date_paid_gmt ?? header.date_created_gmt ?? modifiedAt ?? 0,
      placedAt: header.date_created_gmt ?? 0,
      customer: clean(customerName([billing.first_name, billing.last_name].join(' '), billing.company), 80),
      hasNote: header.customer_note !== '',
      lines: [],
    };
    if (header.status === 'refunded') return { ...order, payment: NOTHING_PAID };
    const isPaid = order.status === 'paid';
    if (!isPaid && (order.status !== 'shipped' || !(header.line_items || header.refunds.length > 0)))
      return order;
    const lineFields = Header.pick({ line_items: true, fee_lines: true });
    const whole = header.line_items ? header : { ...header, ...(await readLines(`/${id}`, lineFields)) };
    const items = z.array(Item).safeParse(whole.line_items).data;
    // A line's quantity includes refunded units, which only the refunds list.
    const refunds =
      header.refunds.length > 0
        ? await readLines(`/${id}/refunds`, Refunds, `${LINE_FIELDS},shipping_lines,amount`)
        : [];
    if (items === undefined || refunds === null) return isPaid ? { ...order, status: 'unreadable' } : order;
    const lines = isPaid ? items.map((item) => toLine(hostOf(connection), item, refunds)) : [];
    return { ...order, lines, payment: paymentOf(whole, items, refunds) };
  }

  /**
   * An order that is edited moves to the end and shifts the pages, so this advances by time. `modified_after` is exclusive
   * and in whole seconds. Only a page that lies within one second is followed by an offset, and the two overlap.
   */
  async function* list(status: string, start: number) {
    let after = start;
    let offset = 0;
    let previous = '';
    const seen = new Set<string>();
    for (;;) {
      const query = {
        status,
        ...(after > 0 && { modified_after: new Date(after).toISOString().replace(/\.\d+/, '') }),
        orderby: 'modified',
        order: 'asc',
        per_page: String(PAGE_SIZE),
        offset: String(offset),
      };
      // One order can make a page fail, or too large or slow. Without their lines, the orders are then read one by one.
      const entries = await read('', { ...query, _fields: FIELDS }, Page).catch((cause: unknown) => {
        orderFault(cause);
        return read('', { ...query, _fields: HEADER_FIELDS }, Page);
      });
      const orders: StoreOrder[] = [];
      for (const entry of entries) if (entry !== null) orders.push(await toOrder(entry));
      yield orders;
      const versions = entries.map((entry) => `${entry?.id}@${entry?.date_modified_gmt}`);
      const hasShifted = offset > 0 && !seen.has(versions[0] ?? '');
      for (const version of versions) seen.add(version);
      if (hasShifted) {
        offset = 0;
        continue;
      }
      if (entries.length < PAGE_SIZE) return;
      // A cache that ignores the query would keep this going for ever.
      if (offset > 0 && versions.join() === previous) throw new DeliveryError('badResponse');
      previous = versions.join();
      const next = (orders.at(-1)?.modifiedAt ?? 0) - SECOND_MS;
      offset = next > after ? 0 : offset + PAGE_SIZE - 1;
      after = Math.max(after, next);
    }
  }

  return {
    async *changedAfter(time) {
      // Orders in the bin are not among `any`. They join the first page after their time, or the last.
      let binned: StoreOrder[] = [];
      for await (const orders of bounded(list('trash', time), MAX_CHANGED_ORDERS)) binned.push(...orders);
      for await (const orders of bounded(list('any', time), MAX_CHANGED_ORDERS)) {
        const until = orders.at(-1)?.modifiedAt ?? 0;
        yield [...binned.filter(({ modifiedAt }) => modifiedAt <= until), ...orders];
        binned = binned.filter(({ modifiedAt }) => modifiedAt > until);
      }
      yield binned;
    },
    waiting: () => bounded(list('processing', 0), MAX_WAITING_ORDERS),
    listings: () =>
      readProducts(async (path, query, schema) => parse(await call(`products${path}`, query), schema)),
    async find(ref) {
      const response = await request(`/${ref}`, { _fields: FIELDS });
      return isGone(response) ? 'deleted' : toOrder(parse(response, Header));
    },
    async tell(ref, note) {
      const response = await request(`/${ref}/notes`, { type: 'internal', _fields: 'note' });
      if (isGone(response)) return;
      // A repeat would add a second note, and an earlier leader may have added it.
      if (parse(response, z.array(z.object({ note: Text }))).some((existing) => existing.note === note))
        return;
      const added = await request(`/${ref}/notes`, {}, { note, customer_note: false });
      if (added.status === 401 || added.status === 403) throw new DeliveryError('rejected');
      parse(added, z.object({}));
    },
  };
};

const UnknownOrder = z.object({ code: z.string().regex(/^woocommerce_rest_\w*invalid_id$/) });
const isGone = (response: HttpResponse) => UnknownOrder.safeParse(jsonOf(response)).success;
