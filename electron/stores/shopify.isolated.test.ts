import { text } from 'node:stream/consumers';
import { expect, it, vi } from 'vitest';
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
  requiresShipping: true,
  customAttributes: [],
  originalUnitPriceSet: { shopMoney: { amount: '4.5' } },
  ...fields,
});

const money = (amount: string) => ({ shopMoney: { amount } });

/** Answers as Shopify's schema describes, with one order on each page and two lines on a listed order. */
async function start() {
  const orders: Record<string, unknown>[] = [];
  const tags: unknown[] = [];
  const state = { token: 'first', mayWrite: true, throttles: 0 };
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
    if (query.includes('tagsAdd')) {
      if (!state.mayWrite)
        return { data: { result: null }, errors: [{ extensions: { code: 'ACCESS_DENIED' } }] };
      tags.push(variables);
      return { data: { result: { userErrors: [] } } };
    }
    const one = orders.find(({ legacyResourceId }) => variables.id?.endsWith(`/${String(legacyResourceId)}`));
    if (variables.id) return { data: { result: one ? present(one, 80, Number(variables.after)) : null } };
    const position = Number(variables.after);
    const pageInfo = { hasNextPage: position + 1 < orders.length, endCursor: String(position + 1) };
    return {
      data: {
        result: { pageInfo, nodes: orders.slice(position, position + 1).map((order) => present(order, 2)) },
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
  return { ...createStoreShop(cert), connection, place, tags, state };
}

it('takes over what is paid and still has to be made', async () => {
  const { connect, connection, place, shop, entries } = await start();
  place([
    item('a', { variantTitle: 'Red', unfulfilledQuantity: 3 }),
    item('b', { requiresShipping: false }),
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
      { quantity: 4, product: null, values: [{ option: 'Your words', value: 'Zoë\n  & Jo' }] },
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
  expect([...shop.stores.values()]).toMatchObject([{ notices: [{ reason: 'unreadable', number: '#1002' }] }]);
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

it('takes over a pending order only if it is paid on delivery', async () => {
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
