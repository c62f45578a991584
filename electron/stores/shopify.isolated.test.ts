import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Store } from '#shared/domain/stores/schema.ts';
import { product } from '#shared/domain/testing/orders.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { createStoreShop } from './testing/service.ts';
import { serveHttps } from './testing/woo-store.ts';

vi.mock('../platform/deadline.ts', () => ({ sleep: () => Promise.resolve(null) }));

const item = (id: string, fields: object = {}) => ({
  id,
  sku: 'LID',
  title: 'Lid',
  variantTitle: null,
  currentQuantity: 4,
  unfulfilledQuantity: 4,
  nonFulfillableQuantity: 0,
  requiresShipping: true,
  isGiftCard: false,
  customAttributes: [],
  originalUnitPriceSet: { shopMoney: { amount: '4.5' } },
  ...fields,
});

const money = (amount: string) => ({ shopMoney: { amount } });

/** Answers as Shopify's schema describes, with one order on each page, two lines on a listed order, and none older than 60 days. */
async function start() {
  const orders: Record<string, unknown>[] = [];
  const tags: unknown[] = [];
  const state = { token: 'first', mayWrite: true, throttles: 0, variants: null as object[] | null };
  const present = ({ items, ...order }: Record<string, unknown>, most: number, from = 0) => ({
    ...order,
    lineItems: {
      pageInfo: { hasNextPage: (items as []).length > from + most, endCursor: String(from + most) },
      nodes: (items as []).slice(from, from + most),
    },
  });
  function answer(body: string): object {
    const { query, variables } = JSON.parse(body) as { query: string; variables: Record<string, string> };
    if (state.throttles-- > 0) return { errors: [{ extensions: { code: 'THROTTLED' } }] };
    if (query.includes('productVariants')) {
      if (!state.variants) return { data: null, errors: [{ extensions: { code: 'ACCESS_DENIED' } }] };
      const end = Number(variables.after) + 2;
      const pageInfo = { hasNextPage: end < state.variants.length, endCursor: String(end) };
      return { data: { result: { pageInfo, nodes: state.variants.slice(end - 2, end) } } };
    }
    if (query.includes('tagsAdd')) {
      if (!state.mayWrite)
        return { data: { result: null }, errors: [{ extensions: { code: 'ACCESS_DENIED' } }] };
      tags.push(variables);
      return { data: { result: { userErrors: [] } } };
    }
    const shown = orders.filter(
      ({ processedAt }) => Date.now() - Date.parse(String(processedAt)) < 60 * DAY_MS,
    );
    const match = shown.find(({ legacyResourceId }) =>
      variables.id?.endsWith(`/${String(legacyResourceId)}`),
    );
    if (variables.id) return { data: { result: match ? present(match, 80, Number(variables.after)) : null } };
    const position = Number(variables.after);
    const pageInfo = { hasNextPage: position + 1 < shown.length, endCursor: String(position + 1) };
    return {
      data: {
        result: { pageInfo, nodes: shown.slice(position, position + 1).map((order) => present(order, 2)) },
      },
    };
  }
  const { url, cert } = await serveHttps((request, response) => {
    void text(request).then((body) => {
      const reply = (status: number, json: object) => response.writeHead(status).end(JSON.stringify(json));
      if (request.url === '/admin/oauth/access_token')
        return reply(body.endsWith('client_secret=right') ? 200 : 400, { access_token: state.token });
      if (request.headers['x-shopify-access-token'] !== state.token) return reply(401, { errors: 'Invalid' });
      return reply(200, answer(body));
    });
  });
  function place(items: object[], fields: object = {}) {
    const time = new Date(Date.now() + 1_000).toISOString();
    const order = {
      legacyResourceId: String(orders.length + 1),
      name: `#${1_001 + orders.length}`,
      updatedAt: time,
      processedAt: time,
      cancelledAt: null,
      test: false,
      displayFinancialStatus: 'PAID',
      displayFulfillmentStatus: 'UNFULFILLED',
      billingAddress: null,
      items,
      ...fields,
    };
    orders.push(order);
    return order;
  }
  const connection = { kind: 'shopify', url, key: 'app', secret: 'right' };
  const own = createStoreShop(cert);
  function wait(ms: number) {
    onTestFinished(() => void vi.useRealTimers());
    vi.setSystemTime(Date.now() + ms);
    own.shop.advance(ms);
    own.clock.ms += ms;
  }
  return { ...own, connection, place, tags, state, wait };
}

it('takes over what is paid and still has to be made', async () => {
  const { connect, connection, place, shop, entries } = await start();
  place([
    item('a', { variantTitle: 'Red', unfulfilledQuantity: 3 }),
    item('b', { requiresShipping: false, isGiftCard: true }),
    item('c', {
      customAttributes: [
        { key: 'Your words', value: 'Zoë\n  & Jo (+ $2.00)' },
        { key: 'Gift message', value: 'Secret' },
      ],
    }),
    item('d', { customAttributes: [{ key: '_app', value: '1' }] }),
  ]);
  for (const fields of [
    { test: true },
    { displayFinancialStatus: 'PENDING' },
    { displayFulfillmentStatus: 'FULFILLED' },
  ])
    place([item('e')], fields);
  await connect(connection);
  expect([...shop.orders.values()].map(({ lines }) => lines)).toMatchObject([
    [
      { quantity: 3, product: 'PD', colour: 'Red' },
      {
        quantity: 4,
        product: null,
        values: [
          { option: 'Your words', value: 'Zoë\n  & Jo' },
          { option: 'Gift message', value: '' },
        ],
      },
      { quantity: 4, product: 'PD', values: [] },
    ],
  ]);
  expect(JSON.stringify(entries)).not.toContain('Secret');
});

it('reads an order of 1,000 lines page by page, and reports a longer one', async () => {
  const { connect, connection, place, poll, shop } = await start();
  await connect(connection);
  for (const length of [1_000, 1_001]) place(Array.from({ length }, (_, n) => item(`L${n}`)));
  await poll();
  expect([...shop.orders.values()].map(({ lines }) => lines.length)).toEqual([1_000]);
  expect([...shop.stores.values()]).toMatchObject([
    { notices: [{ reason: 'tooManyLines', number: '#1002' }] },
  ]);
});

it('follows a refund but not a shipment, and signs in again when its token has expired', async () => {
  const { connect, connection, place, orders, poll, state } = await start();
  const order = place([item('a'), item('b')]);
  await connect(connection);
  state.token = 'second';
  order.items = [
    item('a', { currentQuantity: 1, unfulfilledQuantity: 1 }),
    item('b', { unfulfilledQuantity: 0 }),
  ];
  await poll();
  expect(orders()).toEqual(['shopify:#1001, open, 1 LID, 4 LID']);
});

it('waits while it is throttled, and loses nothing if that lasts', async () => {
  const { shop, connect, connection, place, orders, poll, state } = await start();
  const problem = () => [...shop.stores.values()][0]?.problem?.code;
  place([item('a')]);
  state.throttles = Infinity;
  await connect(connection);
  expect([problem(), orders()]).toEqual(['rateLimited', []]);
  state.throttles = 3;
  await poll();
  expect([problem(), orders()]).toEqual([undefined, ['shopify:#1001, open, 4 LID']]);
});

it('tags a ready order once, and says what is wrong with a key', async () => {
  const { shop, connect, connection, place, poll, tags, state } = await start();
  const problem = () => [...shop.stores.values()][0]?.problem?.code;
  place([item('a')]);
  await connect({ ...connection, secret: 'wrong' }, { writeBack: true });
  expect(problem()).toBe('unauthorized');
  await connect(connection);
  shop.printPlates('J-0001');
  state.mayWrite = false;
  await poll();
  expect(problem()).toBe('rejected');
  state.mayWrite = true;
  await poll();
  await poll();
  expect([problem(), tags]).toEqual([
    undefined,
    [{ id: 'gid://shopify/Order/1', tags: ['PrintRaft: parts ready'] }],
  ]);
});

it('takes over a pending order without asking only if it is paid on delivery', async () => {
  const { connect, connection, place, orders } = await start();
  for (const method of [
    'Cash on Delivery (COD)',
    'Bank Deposit',
    'cash_on_delivery',
    'Money Order',
    'Nachnahme',
    'Promo code',
  ])
    place([item('a')], { displayFinancialStatus: 'PENDING', paymentGatewayNames: [method] });
  place([item('a')], { displayFinancialStatus: 'EXPIRED', paymentGatewayNames: ['Cash on Delivery (COD)'] });
  await connect(connection);
  expect(orders().map((order) => /#\d+/.exec(order)?.[0])).toEqual(['#1001', '#1003', '#1005']);
});

it("makes an order's price what was paid, also after it has been delivered", async () => {
  const { connect, connection, place, poll, shop } = await start();
  const lids = item('a', { quantity: 4, discountAllocations: [{ allocatedAmountSet: money('2.0') }] });
  const order = place([lids], { currencyCode: 'EUR', totalRefundedSet: money('0.0') });
  await connect(connection);
  expect(shop.order('O-0001')).toMatchObject({
    currency: 'EUR',
    lines: [{ line: { discountCents: 200 } }],
    price: { cents: 1_600 },
  });
  shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'O-0001' });
  // One lid is returned for 4.00, and another 1.00 is paid back.
  Object.assign(order, {
    displayFinancialStatus: 'PARTIALLY_REFUNDED',
    displayFulfillmentStatus: 'FULFILLED',
    totalRefundedSet: money('5.0'),
    items: [{ ...lids, currentQuantity: 3, unfulfilledQuantity: 0 }],
  });
  await poll();
  expect(shop.order('O-0001').price.cents).toBe(1_100);
});

it.each([
  ['in its prices', true, '23.8', '5.95'],
  ['on top', false, '20.0', '5.0'],
])('leaves out tax that is %s, also from shipping and refunds', async (_, taxesIncluded, price, charged) => {
  const { connect, connection, place, poll, shop } = await start();
  const tax = (amount: string) => ({ taxLines: [{ priceSet: money(amount) }] });
  const lids = item('a', { quantity: 4, originalUnitPriceSet: money(price), ...tax('15.2') });
  const shipping = {
    discountedPriceSet: money(charged),
    currentDiscountedPriceSet: money(charged),
    ...tax('0.95'),
  };
  const order = place([lids], { taxesIncluded, shippingLine: shipping });
  await connect(connection);
  expect(shop.order('O-0001')).toMatchObject({
    shippingCents: 500,
    lines: [{ line: { priceCents: 2_000, discountCents: 0 } }],
    price: { cents: 8_500 },
  });
  shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'O-0001' });
  // A lid for 23.80, the shipping of 5.95 and another 1.19 are paid back.
  Object.assign(order, {
    displayFinancialStatus: 'PARTIALLY_REFUNDED',
    displayFulfillmentStatus: 'FULFILLED',
    totalRefundedSet: money('30.94'),
    shippingLine: { ...shipping, currentDiscountedPriceSet: money('0.0') },
    items: [{ ...lids, currentQuantity: 3, unfulfilledQuantity: 0 }],
  });
  await poll();
  expect(shop.order('O-0001')).toMatchObject({
    shippingCents: 500,
    refunds: [
      { line: 1, cents: 2_000 },
      { line: null, cents: 600 },
    ],
  });
});

it('takes over a custom item, which needs no shipping by default, but no tip', async () => {
  const { connect, connection, place, orders } = await start();
  const single = { sku: null, currentQuantity: 1, unfulfilledQuantity: 1, requiresShipping: false };
  const unfulfillable = { ...single, unfulfilledQuantity: 0, nonFulfillableQuantity: 1 };
  const tip = item('t', { ...unfulfillable, title: 'Tip', originalUnitPriceSet: money('2.0') });
  place([item('a', { ...single, title: 'Custom bracket' }), tip], { totalTipReceivedSet: money('2.0') });
  place([item('b', { ...unfulfillable, title: 'Repair' })], {
    displayFulfillmentStatus: 'FULFILLMENT_NOT_REQUIRED',
  });
  await connect(connection);
  expect(orders()).toEqual(['shopify:#1001, open, 1 Custom bracket', 'shopify:#1002, open, 1 Repair']);
});

it('asks once for each manual payment method', async () => {
  const { shop, connect, connection, place, poll, orders, today, entries } = await start();
  const pending = (...paymentGatewayNames: string[]) =>
    place(
      [
        item('a', {
          customAttributes: [{ key: 'Personalization', value: `Text ${paymentGatewayNames.join()}` }],
        }),
      ],
      { displayFinancialStatus: 'PENDING', paymentGatewayNames },
    );
  const numbers = () => orders().map((order) => /#\d+/.exec(order)?.[0]);
  pending('Pay at pickup');
  const transfer = pending('Bank Deposit');
  pending('Pay at pickup');
  pending();
  await connect(connection);
  expect([numbers(), today()]).toEqual([
    [],
    [
      expect.stringMatching(/“Pay at pickup” orders before they are paid\? #1001 and #1003/),
      expect.stringMatching(/“Bank Deposit”.* #1002/),
      expect.stringMatching(/“Payment due later”.* #1004/),
    ],
  ]);
  shop.do(
    { type: 'store.answerPayment', method: 'Pay at pickup', printUnpaid: true },
    { type: 'store.answerPayment', method: 'Bank Deposit', printUnpaid: false },
    { type: 'store.answerPayment', method: 'Payment due later', printUnpaid: false },
    { type: 'store.answerPayment', method: 'Nachnahme', printUnpaid: false },
  );
  expect(today()).toEqual([]);
  for (const method of ['pay at pickup', 'Bank Deposit', 'Nachnahme']) pending(method);
  await poll();
  expect([numbers(), today()]).toEqual([['#1001', '#1003', '#1005'], []]);
  expect(JSON.stringify(entries)).not.toContain('Text Bank');
  transfer.displayFinancialStatus = 'PAID';
  await poll();
  expect(numbers()).toContain('#1002');
});

it("keeps a tag's phone number, and says that the buyer has left a note", async () => {
  const { shop, connect, connection, place, entries, today } = await start();
  shop.do(product({ id: 'PET', sku: 'PET', options: [{ name: 'Phone number', kind: 'text' }] }));
  const phone = (value: string) => ({ customAttributes: [{ key: 'Phone number', value }] });
  place([item('a', { sku: 'PET', ...phone('0100 000000 (+490 Ft)') }), item('b', phone('0200 000000'))], {
    note: 'Secret',
  });
  await connect(connection);
  expect(shop.orders.get('O-0001')?.lines.map(({ values }) => values[0]?.value)).toEqual(['0100 000000', '']);
  expect(JSON.stringify(entries)).not.toMatch(/0200 000000|Secret/);
  expect(today()).toEqual([expect.stringContaining('Note from the buyer #1001')]);
});

it('keeps a hidden field only for the product that names it', async () => {
  const { shop, connect, connection, place, entries } = await start();
  shop.do(product({ id: 'PET', sku: 'PET', options: [{ name: 'Name', aliases: ['_Pet'], kind: 'text' }] }));
  const customAttributes = [
    { key: '_pet', value: 'Rex' },
    { key: '_name', value: 'Secret' },
  ];
  place([item('a', { sku: 'PET', customAttributes }), item('b', { customAttributes })]);
  await connect(connection);
  expect(shop.orders.get('O-0001')?.lines).toMatchObject([
    { product: 'PET', values: [{ value: 'Rex', isText: true }] },
    { product: 'PD', values: [] },
  ]);
  expect(JSON.stringify(entries)).not.toContain('Secret');
});

it("takes a cart's field for a note, unless it is hidden, blank or ignored", async () => {
  const { shop, connect, connection, place, entries, today } = await start();
  shop.do({ type: 'store.ignore', option: 'Delivery date' });
  for (const [key, value] of [
    ['Name on the lid', 'Secret'],
    ['delivery-date', 'Friday'],
    ['_visitor', '1'],
    ['Wishes', ' '],
  ])
    place([item('a')], { customAttributes: [{ key, value }] });
  await connect(connection);
  expect(today()).toEqual([expect.stringContaining('Note from the buyer #1001: ')]);
  expect(JSON.stringify(entries)).not.toContain('Secret');
});

it('says which days it has missed after more than 60 days off, until that is dismissed', async () => {
  const { shop, connect, connection, place, poll, orders, today, wait } = await start();
  await connect(connection);
  const { id, connectedAt } = shop.stores.values().next().value as Store;
  place([item('a')]);
  wait(70 * DAY_MS);
  place([item('b')]);
  await poll();
  expect([orders(), today()]).toEqual([
    ['shopify:#1002, open, 4 LID'],
    [expect.stringContaining('Orders may be missing')],
  ]);
  const { from = 0, to = 0 } = shop.stores.get(id)?.missed ?? {};
  expect([from, Math.round((to - from) / DAY_MS)]).toEqual([connectedAt, 10]);
  shop.do({ type: 'store.dismiss', store: id, notices: 'missed' });
  wait(2 * DAY_MS);
  await poll();
  expect(today()).toEqual([]);
});

it('misses nothing in a quiet store, but says when an open order is no longer shown', async () => {
  const { connect, connection, place, poll, orders, today, wait } = await start();
  place([item('a')]);
  await connect(connection);
  wait(59 * DAY_MS);
  await poll();
  expect(today()).toEqual([]);
  wait(DAY_MS + HOUR_MS);
  await poll();
  expect([orders(), today()]).toEqual([
    ['shopify:#1001, open, 4 LID'],
    [expect.stringContaining('no longer follows the store #1001')],
  ]);
});

it('reads its listings across pages, and takes orders without the scope for that', async () => {
  const { connect, connection, place, send, shop, state, poll, orders, today } = await start();
  await connect(connection);
  const list = () => send({ action: 'listListings', id: [...shop.stores.keys()][0] });
  expect(await list()).toMatchObject({ problem: { code: 'rejected' } });
  place([item('a')]);
  await poll();
  expect([orders().length, today()]).toEqual([1, []]);

  const variant = (title: string, name: string, value: string, price: string, status = 'ACTIVE') => ({
    sku: name === 'Title' ? null : `VASE-${value}`,
    price,
    selectedOptions: [{ name, value }],
    product: { handle: title.toLowerCase(), title, status, isGiftCard: false },
  });
  state.variants = [
    variant('Hook', 'Title', 'Default Title', '3.00', 'DRAFT'),
    variant('Vase', 'Size', 'S', '8.00'),
    variant('Vase', 'Size', 'L', '15.50'),
  ];
  expect(await list()).toMatchObject({
    listings: [
      { key: 'shopify:hook', status: 'draft', skus: [], priceCents: 300, options: [], variants: [] },
      {
        status: 'active',
        options: [{ name: 'Size', values: ['S', 'L'] }],
        variants: [{ sku: 'VASE-S' }, { sku: 'VASE-L', priceCents: 1_550 }],
      },
    ],
  });
});
