/** Shopify's GraphQL Admin API. The operations fit Shopify's published schema, but no real store has been tried. */
import { z } from 'zod';
import { MAX_ORDER_LINES } from '#shared/domain/orders/schema.ts';
import { customerName } from '#shared/domain/stores/customer.ts';
import { withoutPrices } from '#shared/domain/stores/surcharges.ts';
import { parseValues } from '#shared/domain/stores/values.ts';
import { NOTHING_PAID, scaled, withoutTax, ON_ACCOUNT } from '#shared/domain/stores/payment.ts';
import { MAX_METHOD, type Payment, type StoreLine, type StoreOrder } from '#shared/domain/stores/schema.ts';
import { Currency } from '#shared/domain/quantities.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { DAY_MS, SECOND_MS } from '#shared/lib/time.ts';
import { DeliveryError } from '../notifications/sender.ts';
import { sleep } from '../platform/deadline.ts';
import { Cents, clean, type Connect, MAX_ATTEMPTS, parse, toCents } from './connector.ts';
import { bounded, MAX_CHANGED_ORDERS, MAX_WAITING_ORDERS } from './paging.ts';
import { readProducts, VariantPage, VARIANTS_QUERY } from './shopify-products.ts';

const API_PATH = '/admin/api/2026-10/graphql.json';
const THROTTLE_MS = 5 * SECOND_MS;
/** Shopify hides older orders from an app without the scope `read_all_orders`. */
const HISTORY_MS = 60 * DAY_MS;

const LINES_PER_PAGE = 80;

const MONEY = '{ shopMoney { amount } }';

const TAX = `taxLines { priceSet ${MONEY} }`;

const orderFields = (lines: string) => `
  legacyResourceId name updatedAt processedAt cancelledAt test displayFinancialStatus displayFulfillmentStatus
  paymentGatewayNames currencyCode taxesIncluded note totalRefundedSet ${MONEY} totalTipReceivedSet ${MONEY}
  shippingLine { discountedPriceSet ${MONEY} currentDiscountedPriceSet ${MONEY} ${TAX} }
  billingAddress { name }
  customAttributes { key value }
  lineItems(${lines}) {
    pageInfo { hasNextPage endCursor }
    nodes {
      id sku title variantTitle currentQuantity unfulfilledQuantity nonFulfillableQuantity requiresShipping isGiftCard
      customAttributes { key value }
      quantity originalUnitPriceSet ${MONEY} discountAllocations { allocatedAmountSet ${MONEY} } ${TAX}
    }
  }`;

/**
 * A query may cost 1,000 points, and a line costs ten. A longer order is therefore read on its own.
 *
 * After a change, check the operations with `validate` from `graphql`, against `dist/data/admin_2026-10.json.gz` in
 * Shopify's `@shopify/dev-mcp`.
 */
const OPERATIONS = {
  list: `query ($query: String!, $after: String) {
    result: orders(first: 8, after: $after, query: $query, sortKey: UPDATED_AT) {
      pageInfo { hasNextPage endCursor }
      nodes { ${orderFields('first: 8')} }
    }
  }`,
  find: `query ($id: ID!, $after: String) { result: order(id: $id) { ${orderFields(`first: ${LINES_PER_PAGE}, after: $after`)} } }`,
  variants: VARIANTS_QUERY,
  tag: 'mutation ($id: ID!, $tags: [String!]!) { result: tagsAdd(id: $id, tags: $tags) { userErrors { message } } }',
};

const Text = z.string().transform((text) => clean(text));
const Time = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));

const Money = z
  .object({ shopMoney: z.object({ amount: Cents }) })
  .optional()
  .transform((set) => set?.shopMoney.amount ?? 0);

/** After discounts, and before refunds. */
const Tax = z
  .array(z.object({ priceSet: Money }))
  .catch([])
  .transform((taxes) => sumBy(taxes, 'priceSet'));

const Attributes = z.array(z.object({ key: Text, value: z.string().nullable() }));

const Item = z.object({
  id: z.string(),
  sku: Text.nullable(),
  title: Text,
  variantTitle: Text.nullable(),
  quantity: z.int().optional(),
  discountAllocations: z.array(z.object({ allocatedAmountSet: Money })).catch([]),
  taxLines: Tax,
  currentQuantity: z.int(),
  unfulfilledQuantity: z.int(),
  /** The units that were refunded, and those that are not something to deliver. */
  nonFulfillableQuantity: z.int().catch(0),
  /** False by default for a custom item, which may well be printed. */
  requiresShipping: z.boolean(),
  isGiftCard: z.boolean().catch(false),
  customAttributes: Attributes,
  originalUnitPriceSet: z.object({ shopMoney: z.object({ amount: z.coerce.number() }) }),
});

const PageInfo = z.object({ hasNextPage: z.boolean(), endCursor: z.string().nullable() });

const Order = z.object({
  legacyResourceId: z.string(),
  name: Text,
  updatedAt: Time,
  processedAt: Time,
  cancelledAt: z.string().nullable(),
  test: z.boolean(),
  displayFinancialStatus: z.string().nullable(),
  displayFulfillmentStatus: z.string(),
  paymentGatewayNames: z.array(z.string()).catch([]),
  currencyCode: Currency.nullable().catch(null),
  /** Whether the prices of lines and of shipping include their `taxLines`. */
  taxesIncluded: z.boolean().catch(false),
  note: Text.catch(''),
  /** The cart's. */
  customAttributes: Attributes.catch([]),
  totalRefundedSet: Money,
  totalTipReceivedSet: Money,
  /** All shipping together, before and after refunds. */
  shippingLine: z
    .object({ discountedPriceSet: Money, currentDiscountedPriceSet: Money, taxLines: Tax })
    .catch({ discountedPriceSet: 0, currentDiscountedPriceSet: 0, taxLines: 0 }),
  // Shopify withholds names from some apps.
  billingAddress: z.object({ name: Text }).nullable().catch(null),
  lineItems: z
    .object({ pageInfo: PageInfo, nodes: z.array(Item) })
    .nullable()
    .catch(null),
});
type Order = z.output<typeof Order>;

const Page = z.object({
  pageInfo: PageInfo,
  nodes: z.array(Order),
});

const Answer = z.object({
  data: z.object({ result: z.unknown() }).nullish(),
  errors: z
    .array(z.object({ extensions: z.object({ code: z.string() }).optional().catch(undefined) }))
    .default([]),
});

/** The same as are taken from an export. */
const PAID = ['PAID', 'AUTHORIZED', 'PARTIALLY_PAID', 'PARTIALLY_REFUNDED'];

function statusOf(order: Order): StoreOrder['status'] {
  const payment = order.displayFinancialStatus ?? '';
  if (order.cancelledAt !== null || payment === 'REFUNDED' || payment === 'VOIDED') return 'cancelled';
  if (order.displayFulfillmentStatus === 'FULFILLED') return 'shipped';
  const isDue = PAID.includes(payment) || payment === 'PENDING';
  if (order.test || order.displayFulfillmentStatus === 'ON_HOLD' || !isDue) return 'unpaid';
  return order.lineItems === null || order.lineItems.pageInfo.hasNextPage ? 'unreadable' : 'paid';
}

/** Every manual method is pending, whether it is a bank transfer or paid at pickup. An order on account has no method. */
const pendingMethodOf = ({ displayFinancialStatus, paymentGatewayNames }: Order) =>
  displayFinancialStatus === 'PENDING'
    ? clean(paymentGatewayNames.join(' + '), MAX_METHOD) || ON_ACCOUNT
    : undefined;

/** An amount that Shopify states, without its tax and with it. */
const netAndGross = ({ taxesIncluded }: Order, cents: number, tax: number) =>
  taxesIncluded ? { net: Math.max(0, cents - tax), gross: cents } : { net: cents, gross: cents + tax };

/** What was paid for all units of a line, including the refunded ones. */
function paidFor(order: Order, item: z.output<typeof Item>) {
  const quantity = item.quantity ?? item.currentQuantity;
  const price = quantity * (toCents(item.originalUnitPriceSet.shopMoney.amount) ?? 0);
  const cents = Math.max(0, price - sumBy(item.discountAllocations, 'allocatedAmountSet'));
  const refundedUnits = Math.max(0, quantity - item.currentQuantity);
  return { key: item.id, quantity, refundedUnits, ...netAndGross(order, cents, item.taxLines) };
}

/** The units that Shopify will never count as unfulfilled, although they are neither refunded nor shipped. */
const unfulfillableUnits = (order: Order, item: z.output<typeof Item>) =>
  item.requiresShipping ? 0 : Math.max(0, item.nonFulfillableQuantity - paidFor(order, item).refundedUnits);

/** A tip is a line without a flag of its own. It cannot be fulfilled, and its amount is part of the order's tips. */
const isTip = (order: Order, item: z.output<typeof Item>) =>
  !item.sku &&
  order.totalTipReceivedSet > 0 &&
  unfulfillableUnits(order, item) > 0 &&
  paidFor(order, item).gross <= order.totalTipReceivedSet;

function toLine(order: Order, item: z.output<typeof Item>): StoreLine {
  const price = toCents(item.originalUnitPriceSet.shopMoney.amount);
  const { net, gross } = paidFor(order, item);
  const variant = parseValues(item.variantTitle?.replace(/^Default Title$/, '') ?? '');
  const typed = item.customAttributes.map(({ key, value }) =>
    withoutPrices({ option: key, value: value ?? '' }),
  );
  return {
    key: item.id,
    sku: item.sku || null,
    listing: null,
    title: item.title,
    values: [...variant, ...typed],
    quantity: item.currentQuantity,
    shipped: Math.max(0, item.currentQuantity - item.unfulfilledQuantity - unfulfillableUnits(order, item)),
    priceCents: price && order.taxesIncluded ? scaled(price, net, gross) : price,
  };
}

/** Whatever was refunded beyond the price of units and of shipping is for nothing in particular. */
function paymentOf(order: Order): Payment | undefined {
  if (order.lineItems === null || order.lineItems.pageInfo.hasNextPage) return undefined;
  if (order.displayFinancialStatus === 'REFUNDED') return NOTHING_PAID;
  const { discountedPriceSet: charged, currentDiscountedPriceSet: kept, taxLines } = order.shippingLine;
  const shipping = netAndGross(order, charged, taxLines);
  const items = order.lineItems.nodes.map((item) => paidFor(order, item));
  const refundedShipping = (cents: number) => scaled(cents, Math.max(0, charged - kept), charged);
  const itemised =
    sumBy(items, ({ gross, refundedUnits, quantity }) => scaled(gross, refundedUnits, quantity)) +
    refundedShipping(shipping.gross);
  const total = sumBy([...items, shipping], 'gross');
  const tax = total - sumBy([...items, shipping], 'net');
  return {
    ...NOTHING_PAID,
    currency: order.currencyCode,
    lines: items.map(({ key, quantity, refundedUnits, net }) => ({
      key,
      quantity,
      refundedUnits,
      cents: net,
      refundedCents: scaled(net, refundedUnits, quantity),
    })),
    shippingCents: shipping.net,
    refundedChargesCents: refundedShipping(shipping.net),
    refundedCents: withoutTax(Math.max(0, order.totalRefundedSet - itemised), total, tax),
  };
}

function toOrder(order: Order): StoreOrder {
  const status = statusOf(order);
  const items = status === 'paid' ? (order.lineItems?.nodes ?? []) : [];
  const isTooLong = status === 'unreadable' && (order.lineItems?.nodes.length ?? 0) >= MAX_ORDER_LINES;
  return {
    ref: order.legacyResourceId,
    number: clean(order.name, 64),
    status,
    ...(isTooLong && { limit: 'tooManyLines' }),
    ...((status === 'paid' || status === 'unreadable') && { pendingMethod: pendingMethodOf(order) }),
    hasNote: order.note !== '',
    cartFields: order.customAttributes.flatMap(({ key, value }) => (value?.trim() ? key : [])),
    modifiedAt: order.updatedAt,
    paidAt: order.processedAt,
    placedAt: order.processedAt,
    customer: clean(customerName(order.billingAddress?.name), 80),
    lines: items.filter((item) => !item.isGiftCard && !isTip(order, item)).map((item) => toLine(order, item)),
    payment: paymentOf(order),
  };
}

const idOf = (ref: string) => `gid://shopify/Order/${ref}`;

/** The tokens that the client credentials grant has given, by address and keys. One lasts a day. */
const tokens = new Map<string, string>();

export const connect: Connect = (request, connection) => {
  const { key, secret } = connection;
  const tokenKey = JSON.stringify(connection);

  async function signIn(): Promise<string> {
    const form = new URLSearchParams({
      grant_type: 'client_credentials',
      client_id: key,
      client_secret: secret,
    });
    const response = await request('POST', '/admin/oauth/access_token', {
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
      bytes: Buffer.from(form.toString()),
    });
    if (response.status === 400) throw new DeliveryError('unauthorized');
    const token = parse(response, z.object({ access_token: z.string() })).access_token;
    tokens.set(tokenKey, token);
    return token;
  }

  async function post(json: object) {
    const send = (token: string) =>
      request('POST', API_PATH, {
        json,
        keepAlive: true,
        headers: { 'x-shopify-access-token': token },
      });
    if (key === '' || secret.startsWith('shpat_')) return send(secret);
    const known = tokens.get(tokenKey);
    const response = known === undefined ? undefined : await send(known);
    return response === undefined || response.status === 401 ? send(await signIn()) : response;
  }

  async function run<T>(name: keyof typeof OPERATIONS, variables: object, schema: z.ZodType<T>): Promise<T> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
      const { data, errors } = parse(await post({ query: OPERATIONS[name], variables }), Answer);
      const codes = errors.map(({ extensions }) => extensions?.code);
      const result = schema.safeParse(data?.result);
      if (result.success) return result.data;
      if (codes.includes('ACCESS_DENIED'))
        throw new DeliveryError(name === 'tag' || name === 'variants' ? 'rejected' : 'unauthorized');
      if (!codes.includes('THROTTLED')) throw new DeliveryError('badResponse');
      await sleep(THROTTLE_MS);
    }
    throw new DeliveryError('rateLimited');
  }

  /** Shopify also hides an order after 60 days, so a missing one may not have been deleted. */
  async function find(ref: string): Promise<StoreOrder | null> {
    const items: z.output<typeof Item>[] = [];
    let after: string | null = null;
    for (let page = 1; ; page += 1) {
      const order: Order | null = await run('find', { id: idOf(ref), after }, Order.nullable());
      if (!order?.lineItems) return order && toOrder(order);
      const { pageInfo, nodes }: NonNullable<Order['lineItems']> = order.lineItems;
      items.push(...nodes);
      if (!pageInfo.hasNextPage || page * LINES_PER_PAGE >= MAX_ORDER_LINES)
        return toOrder({ ...order, lineItems: { pageInfo, nodes: items } });
      after = pageInfo.endCursor;
    }
  }

  async function* list(query: string) {
    let after: string | null = null;
    do {
      const { pageInfo, nodes }: z.output<typeof Page> = await run('list', { query, after }, Page);
      const orders: StoreOrder[] = [];
      for (const order of nodes.map(toOrder)) {
        const whole = order.payment === undefined && order.status !== 'unpaid' ? await find(order.ref) : null;
        orders.push({ ...(whole ?? order), modifiedAt: order.modifiedAt });
      }
      yield orders;
      after = pageInfo.hasNextPage ? pageInfo.endCursor : null;
    } while (after !== null);
  }

  return {
    historyMs: HISTORY_MS,
    changedAfter: (time) =>
      bounded(list(`updated_at:>'${new Date(time).toISOString()}'`), MAX_CHANGED_ORDERS),
    waiting: () => bounded(list('status:open'), MAX_WAITING_ORDERS),
    find,
    listings: () => readProducts((after) => run('variants', { after }, VariantPage)),
    // A tag that the order has already is not added twice.
    async tell(ref, tag) {
      await run('tag', { id: idOf(ref), tags: [tag] }, z.object({}));
    },
  };
};
