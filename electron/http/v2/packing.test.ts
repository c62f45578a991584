/** Bought parts, `GET /api/v2/part-stock`, `GET /api/v2/pick-list` and `GET /api/v2/to-buy`. Their rules are tested in the domain. */
import { randomUUID } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { file } from '#shared/domain/testing/files.ts';
import { order, product } from '#shared/domain/testing/orders.ts';
import { call, serveSolo } from '../../test/support/http.ts';
import { PartStock } from './part-stock.ts';
import { PickListResponse } from './pick-list.ts';
import { ToBuy } from './to-buy.ts';

it('takes a bought part from its creation to the pick list and the list of things to buy', async () => {
  const served = await serveSolo();
  onTestFinished(() => served.http.close());
  const send = (method: 'GET' | 'POST' | 'PATCH', path: string, body?: object) =>
    call(served, method, `/api/v2/${path}`, body, { 'idempotency-key': randomUUID() });
  const toBuy = async () =>
    ToBuy.array().parse(((await send('GET', 'to-buy')).body as { items: unknown }).items);

  served.solo.report(file('lid'));
  const bought = { packSize: 50, stock: 6 };
  expect((await send('POST', 'parts', { id: 'magnet', name: 'Magnet', bought })).status).toBe(201);
  await served.solo.execute(product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }));
  await served.solo.execute({ type: 'part.count', id: 'PT-0001', stock: 2 });
  for (const id of ['A', 'B']) await served.solo.execute(order(id, [{ sku: 'LID', quantity: 1 }]));

  expect(PickListResponse.parse((await send('GET', 'pick-list')).body)).toMatchObject({
    lines: [{ name: 'Lid', quantity: 2, orders: ['A', 'B'], parts: [{ part: 'PT-0001', quantity: 2 }] }],
    boughtParts: [{ name: 'Magnet', quantity: 8, short: 2 }],
  });
  expect((await send('GET', 'pick-list?orders=B,B')).body).toMatchObject({ lines: [{ quantity: 1 }] });
  expect((await send('GET', 'pick-list?orders=A,Z')).status).toBe(404);

  const { items } = (await send('GET', 'part-stock')).body as { items: unknown };
  expect(PartStock.array().parse(items)).toMatchObject([
    { part: 'magnet', isBought: true, onHand: 6, allocated: 6, available: 0, isLow: true },
    { part: 'PT-0001', material: 'PLA', onHand: 2, allocated: 2, available: 0 },
  ]);

  expect(await toBuy()).toMatchObject([{ kind: 'part', id: 'magnet', free: -2, packsToOrder: 1 }]);
  expect((await send('PATCH', 'parts/magnet', { bought: { onOrder: 50 } })).status).toBe(200);
  expect(await toBuy()).toMatchObject([{ free: -2, onOrder: 50, packSize: 50, packsToOrder: 0 }]);
  expect((await send('POST', 'parts/magnet/receive', {})).status).toBe(200);
  expect(await toBuy()).toEqual([]);
});
