/** An order's figures and estimate in the API. The rules are tested in `shared/dispatch`. */
import { beforeEach, expect, it, vi } from 'vitest';
import { EstimateResponse } from '#shared/contract/orders.ts';
import { Order } from '#shared/contract/v2.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { call, write } from '../../test/support/http.ts';
import { shareServer } from '../../test/support/shared-server.ts';

const served = await shareServer();
beforeEach(async () => {
  const pla = spool('S1', {}, { priceCents: 2_000, netMg: 1_000_000 });
  for (const command of [{ type: 'settings.edit', staffedHours: [] }, printer('P1'), pla, file('hook')])
    expect(await served.solo.execute(command as never)).toMatchObject({ ok: true });
});

const hooks = (quantity: number) => [{ fileId: fileId('hook'), quantity, priceCents: 500 }];
const estimate = (path: string, body: object) => call(served, 'POST', `/api/v2${path}/estimate`, body);
const get = async (path: string) => (await call(served, 'GET', `/api/v2${path}`)).body;

it('estimates an order without saving it, and reads the same figures right after saving', async () => {
  const before = Date.now();
  const { expectedAt, ...estimated } = EstimateResponse.parse(
    (await estimate('/orders', { lines: hooks(1) })).body,
  );
  expect(expectedAt).toBeGreaterThanOrEqual(before + HOUR_MS);
  expect(await get('/orders')).toMatchObject({ items: [] });

  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  const figures = {
    late: false,
    wantedParts: 1,
    goodParts: 0,
    price: { cents: 500 },
    margin: { cents: 300 },
  };
  const order = Order.strict().parse(await get('/orders/O-0001'));
  expect([estimated, order]).toMatchObject([figures, { ...figures, state: 'open' }]);
  expect(order.expectedAt).toBeGreaterThanOrEqual(expectedAt ?? Infinity);
  expect(order.expectedAt).toBeLessThanOrEqual(Date.now() + HOUR_MS);
  expect(await get('/orders?state=open')).toMatchObject({
    items: [{ ...figures, expectedAt: expect.any(Number) as number }],
  });
});

it('names the idle models that lack a plate, in an estimate and in a late order', async () => {
  for (const command of [printer('P2', { model: 'MINI' }), spool('S2')]) await served.solo.execute(command);
  const order = { customer: 'Ada', lines: hooks(4), dueAt: Date.now() + 3 * HOUR_MS };
  const missingPlates = { models: ['Prusa MINI'], parts: [{ name: 'hook' }] };
  expect((await estimate('/orders', order)).body).toMatchObject({ missingPlates });
  await write(served, 'POST', '/orders', order);
  const saved = Order.strict().parse(await get('/orders/O-0001'));
  expect(saved).toMatchObject({ late: true, missingPlates });
  expect(saved.missingPlates?.expectedAt).toBeLessThan(order.dueAt);
});

it('names them in an order that no printer has a plate for, although it is not late', async () => {
  await served.solo.execute({ type: 'printer.edit', id: 'P1', model: 'MINI' });
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  expect(await get('/orders/O-0001')).toMatchObject({
    late: false,
    missingPlates: { models: ['Prusa MINI'] },
  });
});

it('says why an order has no expected finish', async () => {
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: [{ sku: 'MUG', quantity: 1 }] });
  expect(await get('/orders/O-0001')).toMatchObject({
    expectedAt: null,
    obstacle: { code: 'unknownSku', message: 'Needs an answer: MUG' },
  });
});

it('estimates an edit, with a due date as text', async () => {
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  const { body } = await estimate('/orders/O-0001', {
    dueAt: '2020-01-01',
    lines: [{ id: 1, quantity: 12 }],
  });
  expect(body).toMatchObject({
    expectedAt: null,
    late: true,
    obstacle: { code: 'blocked', job: 'J-0001' },
    toBuy: [{ material: 'PLA', shortMg: 200_000 }],
    onceSupplied: { expectedAt: expect.any(Number) as number },
  });
  expect(await get('/orders/O-0001')).toMatchObject({ wantedParts: 1, dueAt: null });
});

it('refuses what saving would refuse', async () => {
  const answers = await Promise.all([
    estimate('/orders', { lines: [] }),
    estimate('/orders', { lines: hooks(1), address: 'Elm Street' }),
    estimate('/orders', { lines: [{ fileId: fileId('gone'), quantity: 1 }] }),
    estimate('/orders/O-9', {}),
    call(served, 'GET', '/api/v2/orders/O-9'),
  ]);
  expect(answers.map(({ status }) => status)).toEqual([400, 400, 404, 404, 404]);
});

it('takes a forecast only for a read that shows an open order', async () => {
  for (const externalId of ['open', 'closed'])
    await write(served, 'POST', '/orders', { customer: 'Ada', externalId, lines: hooks(1) });
  await write(served, 'POST', '/orders/O-0002/cancel', {});
  const forecast = vi.spyOn(served.solo.forecasts, 'forecast');
  for (const query of ['state=cancelled', 'externalId=closed'])
    expect(await get(`/orders?${query}`)).toMatchObject({ items: [{ id: 'O-0002', wantedParts: 1 }] });
  expect(await get('/orders/O-0002')).toMatchObject({ state: 'cancelled' });
  expect(forecast).not.toHaveBeenCalled();
  expect(await get('/orders')).toMatchObject({ items: [{ wantedParts: 1 }, { wantedParts: 1 }] });
  expect(forecast).toHaveBeenCalledOnce();
});

it('reads an order whose job ends while the forecast is awaited', async () => {
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  const { forecast } = served.solo.forecasts;
  vi.spyOn(served.solo.forecasts, 'forecast').mockImplementation(async () => {
    await served.solo.execute({ type: 'order.cancel', id: 'O-0001' });
    return forecast();
  });
  expect(await get('/orders/O-0001')).toMatchObject({ state: 'open', obstacle: null });
});

it('reads orders from the last forecast while the planning thread hangs', async () => {
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  const { expectedAt } = Order.parse(await get('/orders/O-0001'));
  await write(served, 'POST', '/orders', { customer: 'Ben', lines: hooks(1) });
  const { forecasts } = served.solo;
  vi.spyOn(forecasts, 'forecast').mockReturnValue(new Promise(() => undefined));
  const unknown = { expectedAt: null, obstacle: { code: 'noForecast' } };
  expect(await Promise.all(['/orders/O-0001', '/orders/O-0002'].map(get))).toMatchObject([
    { expectedAt, obstacle: null },
    unknown,
  ]);
});

it('goes on taking and listing orders if the forecast fails, and says so', async () => {
  vi.spyOn(served.solo.forecasts, 'forecast').mockResolvedValue(null);
  vi.spyOn(served.solo.forecasts, 'estimate').mockResolvedValue(null);
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1), dueAt: Date.now() + HOUR_MS });
  const failed = { wantedParts: 1, expectedAt: null, obstacle: { code: 'noForecast' } };
  expect([await get('/orders'), await get('/orders/O-0001')]).toMatchObject([{ items: [failed] }, failed]);
  expect(await get('/forecast')).toMatchObject({ status: 503, code: 'noForecast' });
  expect((await estimate('/orders', { lines: hooks(1) })).status).toBe(503);
  expect(await get('/attention')).toMatchObject({
    items: expect.arrayContaining([expect.objectContaining({ kind: 'noForecast' })]) as unknown,
  });
});

it('estimates an order that has been archived as saving would treat it', async () => {
  for (let n = 0; n < 102; n++) {
    await served.solo.execute({
      type: 'order.create',
      customer: 'Ada',
      externalId: `e${n}`,
      lines: hooks(1),
    });
    await served.solo.execute({ type: 'order.cancel', id: `O-${String(n + 1).padStart(4, '0')}` });
  }
  expect(served.solo.shop.orders.has('O-0001')).toBe(false);
  expect((await estimate('/orders', { externalId: 'e0', lines: hooks(3) })).body).toMatchObject({
    wantedParts: 1,
  });
  expect((await estimate('/orders/O-0001', { note: 'Gift' })).status).toBe(200);
});

it("calls an order by its store's number in a refusal, unless that number is the problem", async () => {
  const externalId = 'etsy:3100106';
  await write(served, 'POST', '/orders', { customer: 'Hal', externalId, lines: hooks(1) });
  await write(served, 'POST', '/orders', { customer: 'Ada', lines: hooks(1) });
  expect((await write(served, 'POST', '/orders/O-0001/ship', {})).body).toMatchObject({
    detail: 'Nothing is ready to ship for 3100106.',
    params: { order: 'O-0001' },
  });
  expect((await write(served, 'PATCH', '/orders/O-0002', { externalId })).body).toMatchObject({
    detail: 'Order O-0001 already has this external ID.',
  });
});
