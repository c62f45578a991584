/** Shipments, returns and refunds through REST. Their rules are tested in the domain. */
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { Order } from '#shared/contract/v2.ts';
import { file } from '#shared/domain/testing/files.ts';
import { order, product } from '#shared/domain/testing/orders.ts';
import { call, serveSolo, type TestServer, write } from '../../test/support/http.ts';

let served: TestServer;
beforeEach(async () => {
  served = await serveSolo();
  onTestFinished(() => served.http.close());
  served.solo.report(file('lid'));
  await served.solo.execute({ type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 99 } });
  await served.solo.execute(product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }));
  await served.solo.execute({ type: 'part.count', id: 'PT-0001', stock: 9 });
  await served.solo.execute(order('A', [{ sku: 'LID', quantity: 8 }]));
});

const get = async (path: string) => (await call(served, 'GET', `/api/v2${path}`)).body;
const act = (action: string, body: object = {}) => write(served, 'POST', `/orders/A/${action}`, body);

it('computes the figures of an order from its shipments and refunds', async () => {
  await act('ship', { lines: [{ line: 1, units: 3 }], postageCents: 400 });
  expect(await get('/orders/A')).toMatchObject({ state: 'ready', goodParts: 8, deliveredAt: null });
  expect(await get('/pick-list')).toMatchObject({
    lines: [{ quantity: 5, parts: [{ quantity: 5, held: [{ quantity: 5 }] }] }],
    boughtParts: [{ quantity: 20 }],
  });
  await act('deliver');
  await act('return', { items: [{ item: 0, parts: 2 }], refundCents: 1_000 });
  const edited = await write(served, 'PATCH', '/orders/A', { refundedCents: 1_200 });
  expect(edited.body).toMatchObject({ entity: { refundedCents: 1_200 } });
  expect(Order.strict().parse(await get('/orders/A'))).toMatchObject({
    state: 'delivered',
    deliveredAt: expect.any(Number) as number,
    refundedCents: 1_200,
    price: { cents: 2_800 },
    cost: { cents: 400, complete: false },
  });
});

it('picks only the part that `reject` replaces, without its bought parts', async () => {
  await act('deliver');
  await act('reject', { parts: 1, reason: 'Cracked' });
  expect(await get('/pick-list')).toMatchObject({
    orders: ['A'],
    lines: [{ quantity: 0, parts: [{ quantity: 1 }] }],
    boughtParts: [],
  });
});

it('refuses too much with the numbers', async () => {
  expect(await act('ship', { lines: [{ line: 1, units: 9 }] })).toMatchObject({
    status: 422,
    body: { code: 'tooManyToShip', params: { asked: 9, most: 8 } },
  });
  expect(await get('/orders/A')).toMatchObject({ shipments: [] });
});
