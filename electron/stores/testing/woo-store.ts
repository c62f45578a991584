/**
 * A stand-in for WooCommerce. It was compared with the real 10.9.1, with both kinds of order storage and New York time.
 * Repeat that when you change either it or the connector. Its tax, shipping, fees and products have not been compared yet.
 */
import { KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { sumBy } from '#shared/lib/arrays.ts';
import { loadX509 } from '../../platform/x509.ts';
import { productPage, type WooProduct } from './woo-products.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

/** Like one from `openssl req -x509`, it limits no key usage. Electron trusts only a certificate that may sign itself. */
async function createCertificate() {
  const x509 = await loadX509();
  const keys = await crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    keys,
    name: 'CN=Store',
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(true),
      new x509.SubjectAlternativeNameExtension([
        { type: 'ip', value: '127.0.0.1' },
        { type: 'dns', value: 'localhost' },
      ]),
    ],
  });
  const key = KeyObject.from(keys.privateKey).export({ format: 'pem', type: 'pkcs8' });
  return { key, cert: certificate.toString('pem') };
}

type OnEnd = (cleanup: () => Promise<void>) => void;

/** Serves HTTPS on loopback until the test ends. Give a workstation `env`, so that it trusts the certificate. */
export async function serveHttps(listener: RequestListener, onEnd: OnEnd = onTestFinished) {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-store-'));
  const certificate = await createCertificate();
  const env = { NODE_EXTRA_CA_CERTS: join(directory, 'store.pem') };
  await writeFile(env.NODE_EXTRA_CA_CERTS, certificate.cert);
  const server = createServer(certificate, listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onEnd(async () => {
    server.close().closeAllConnections();
    await rm(directory, { recursive: true, force: true });
  });
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, env, cert: certificate.cert };
}

/** Every personal detail of an order matches this. */
export const PERSONAL = /Secret Lane|buyer@example|555-0142/;

export type WooLine = {
  name: string;
  sku: string | null;
  quantity: number;
  /** For one unit, before coupons and without tax. */
  price?: number;
  /** What coupons take off the whole line. */
  discount?: number;
  product_id?: number;
  /** A variation's, such as `{ Colour: 'Red' }`. */
  attributes?: Record<string, string>;
  /** What the buyer typed. */
  texts?: Record<string, string>;
};

type WooOrder = {
  id: number;
  status: string;
  modifiedAt: number;
  paidAt: number | null;
  createdAt: number;
  /** Reading its lines or its notes ends in a PHP error. */
  isBroken?: boolean;
  lines: (WooLine & { id: number })[];
  /** Without tax, like `fees`. A negative fee is a discount. */
  shipping?: number;
  fees?: number[];
  /** Added to everything, such as 0.19. */
  taxRate?: number;
  /** With a line or `shipping`, tax is added to `amount`, which is by default the price of the units. Otherwise it is all that is paid back. */
  refunds: { line?: number; quantity: number; amount?: number; shipping?: number }[];
  notes: string[];
  /** What the buyer wrote at the checkout. */
  buyersNote?: string;
};

type Answer = readonly [status: number, body: unknown, headers?: Record<string, string>];

const FAULTS = {
  down: [503, '<h1>Service Unavailable</h1>'],
  login: [200, '<!doctype html><form action="wp-login.php"></form>'],
  throttled: [429, '', { 'retry-after': '60' }],
  redirect: [301, '', { location: 'http://127.0.0.1:1/' }],
} satisfies Record<string, Answer>;

const CRASH: Answer = [500, { code: 'internal_server_error' }];

const gmt = (time: number | null) => (time === null ? null : new Date(time).toISOString().slice(0, 19));
const meta = (key: string, value: string, label = key) => ({
  key,
  value,
  display_key: label,
  display_value: value,
});

const PRICE = 4.5;
const totalOf = ({ price = PRICE, quantity, discount = 0 }: WooLine) => price * quantity - discount;
const chargeJson = ({ taxRate = 0 }: WooOrder, total: number) => ({
  total: total.toFixed(2),
  total_tax: (total * taxRate).toFixed(2),
});
const sumOf = (charges: readonly ReturnType<typeof chargeJson>[], ...fields: ('total' | 'total_tax')[]) =>
  sumBy(charges, (charge) => sumBy(fields, (field) => Number(charge[field])));

function refundJson(order: WooOrder, { line: id, quantity, amount, shipping }: WooOrder['refunds'][number]) {
  const line_items = order.lines
    .filter((line) => line.id === id)
    .map((line) => ({
      quantity: -quantity,
      ...chargeJson(order, -(amount ?? (totalOf(line) * quantity) / line.quantity)),
      meta_data: [meta('_refunded_item_id', String(id))],
    }));
  const shipping_lines = shipping === undefined ? [] : [chargeJson(order, -shipping)];
  const itemised = -sumOf([...line_items, ...shipping_lines], 'total', 'total_tax');
  return { amount: (itemised || (amount ?? 0)).toFixed(2), line_items, shipping_lines, fee_lines: [] };
}

function lineJson(order: WooOrder, given: WooLine) {
  const { attributes = {}, texts = {}, name, price = PRICE, discount = 0, ...line } = given;
  const values = Object.values(attributes);
  return {
    price: price - discount / line.quantity,
    subtotal: (price * line.quantity).toFixed(2),
    ...chargeJson(order, totalOf(given)),
    product_id: 10,
    ...line,
    name: (values.length > 0 ? `${name} - ${values.join(', ')}` : name).replaceAll('&', '&amp;'),
    meta_data: [
      ...Object.entries(attributes).map(([label, value]) => meta(label.toLowerCase(), value, label)),
      ...Object.entries(texts).map(([label, value]) => meta(label, value)),
      meta('_reduced_stock', String(line.quantity)),
    ],
  };
}

function orderJson(order: WooOrder, fields: string | null) {
  const name = { first_name: 'Ada', last_name: 'Lovelace', company: '' };
  const contact = { address_1: '1 Secret Lane', email: 'buyer@example.com', phone: '555-0142' };
  const { shipping = 0, fees = [] } = order;
  const charges = [...order.lines.map(totalOf), shipping, ...fees].map((total) => chargeJson(order, total));
  const asked = {
    total: sumOf(charges, 'total', 'total_tax').toFixed(2),
    total_tax: sumOf(charges, 'total_tax').toFixed(2),
    shipping_total: shipping.toFixed(2),
    customer_note: order.buyersNote ?? '',
    line_items: order.lines.map((line) => lineJson(order, line)),
    fee_lines: fees.map((fee) => chargeJson(order, fee)),
  };
  return {
    id: order.id,
    number: String(order.id),
    status: order.status,
    billing: fields === null || fields.split(',').includes('billing') ? { ...name, ...contact } : name,
    ...Object.fromEntries(
      Object.entries(asked).filter(([field]) => fields?.split(',').includes(field) ?? true),
    ),
    refunds: order.refunds.map((_, id) => ({ id, reason: 'Call 555-0142' })),
    date_created_gmt: gmt(order.createdAt),
    date_modified_gmt: gmt(order.modifiedAt),
    date_paid_gmt: gmt(order.paidAt),
  };
}

export class WooStore {
  /** The body of `POST /api/v2/stores`. */
  connection = { kind: 'woocommerce' as const, url: '', key: 'ck_0123456789', secret: 'cs_9876543210' };
  env = { NODE_EXTRA_CA_CERTS: '' };
  cert = '';
  /** `readOnly` is a key that may not write, and `noHeader` a host that drops `Authorization`. */
  fault: keyof typeof FAULTS | 'hangingUp' | 'readOnly' | 'noHeader' | null = null;
  /** Called with each request's method and address, before it is answered. */
  onRequest: (request: string) => unknown = () => undefined;
  readonly orders = new Map<number, WooOrder>();
  readonly products: WooProduct[] = [];
  #lastId = 100;

  /** @param onEnd needed outside a test */
  static async start(onEnd?: OnEnd): Promise<WooStore> {
    const store = new WooStore();
    const { url, env, cert } = await serveHttps(
      (request, response) => void store.#serve(request, response),
      onEnd,
    );
    return Object.assign(store, { env, cert, connection: { ...store.connection, url } });
  }

  /** Returns the id of a new order, which is also its number. By default it has just been paid. */
  place(lines: readonly WooLine[], fields: Partial<WooOrder> = {}): number {
    const id = ++this.#lastId;
    const now = this.#second();
    const numbered = lines.map((line, n) => ({ ...line, id: 1_000 * id + n }));
    const order = {
      id,
      status: 'processing',
      modifiedAt: now,
      paidAt: now,
      createdAt: fields.paidAt ?? now,
      lines: numbered,
      refunds: [],
      notes: [],
    };
    this.orders.set(id, { ...order, ...fields });
    return id;
  }

  edit(id: number, change: (order: WooOrder) => unknown): void {
    const order = this.orders.get(id);
    if (order === undefined) throw new Error(`no order ${id}`);
    change(order);
    order.modifiedAt = this.#second();
  }

  /** For example `cancelled`, `trash`, `completed` or `processing`. */
  setStatus(id: number, status: string): void {
    this.edit(id, (order) => (order.status = status));
  }

  /** @param position that of the line, from 0 */
  refund(id: number, position: number, quantity: number): void {
    this.edit(id, ({ refunds, lines }) => refunds.push({ line: lines[position]?.id ?? 0, quantity }));
  }

  #second(): number {
    return Math.floor(Date.now() / 1_000) * 1_000;
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const sent = await text(request).catch(() => '');
    this.onRequest(`${request.method} ${request.url}`);
    if (this.fault === 'hangingUp') return void response.destroy();
    const faults: Partial<Record<string, Answer>> = FAULTS;
    const [status, body, headers] = faults[this.fault ?? ''] ?? this.#answer(request, sent);
    response.writeHead(status, headers).end(typeof body === 'string' ? body : JSON.stringify(body));
  }

  #answer({ method, url = '', headers }: IncomingMessage, sent: string): Answer {
    const { pathname, searchParams: query } = new URL(url, this.connection.url);
    const login = `${this.connection.key}:${this.connection.secret}`;
    const hasHeader = this.fault !== 'noHeader' && headers.authorization === `Basic ${btoa(login)}`;
    if (!hasHeader && `${query.get('consumer_key')}:${query.get('consumer_secret')}` !== login)
      return [401, { code: 'woocommerce_rest_cannot_view' }];
    const products = /^\/wp-json\/wc\/v3\/products(?:\/(\d+)\/variations)?$/.exec(pathname);
    if (products) return [200, productPage(this.products, products[1], query)];
    const [isKnown, id, part] =
      /^\/wp-json\/wc\/v3\/orders(?:\/(\d+)(?:\/(notes|refunds))?)?$/.exec(pathname) ?? [];
    if (!isKnown) return [404, { code: 'rest_no_route' }];
    if (id === undefined) return this.#list(query);
    const order = this.orders.get(Number(id));
    if (order === undefined) return [404, { code: 'woocommerce_rest_shop_order_invalid_id' }];
    if (order.isBroken) return CRASH;
    if (method === 'POST' && part === 'notes') {
      if (this.fault === 'readOnly') return [401, { code: 'woocommerce_rest_authentication_error' }];
      order.notes.push((JSON.parse(sent) as { note: string }).note);
      return [201, { id: order.notes.length }];
    }
    if (method !== 'GET') return [405, { code: 'not_in_the_stand_in' }];
    if (part === 'notes') return [200, order.notes.map((note) => ({ note }))];
    if (part === undefined) return [200, orderJson(order, query.get('_fields'))];
    return [200, order.refunds.map((refund) => refundJson(order, refund))];
  }

  #list(query: URLSearchParams): Answer {
    const size = Number(query.get('per_page') ?? 10);
    if (size > 100) return [400, { code: 'rest_invalid_param' }];
    const start = Number(query.get('offset'));
    const wanted = (query.get('status') ?? 'any').split(',');
    const after = query.get('modified_after') ?? '1970-01-01T00:00:00Z';
    // Without a zone, it is the store's local time, here New York's.
    const afterMs = Date.parse(after.endsWith('Z') ? after : `${after}-05:00`);
    const orders = [...this.orders.values()]
      .filter(({ status }) => (wanted.includes('any') ? status !== 'trash' : wanted.includes(status)))
      .filter(({ modifiedAt }) => modifiedAt > afterMs)
      .sort((a, b) => a.modifiedAt - b.modifiedAt)
      .slice(start, start + size);
    const fields = query.get('_fields');
    if (fields?.includes('line_items') && orders.some(({ isBroken }) => isBroken)) return CRASH;
    return [200, orders.map((order) => orderJson(order, fields))];
  }
}
