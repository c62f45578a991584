import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, reportsOf } from '../domain/testing/connected.ts';
import { LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { printer, spool } from '../domain/testing/shop-fixture.ts';
import { HOUR_MS } from '../lib/time.ts';
import { firstRound, planAgenda, simulate } from './simulation.ts';
import type { PlanInput } from './model.ts';
import { orderOutlook } from './order-outlook.ts';

const ORDERS = ['A', 'B', 'C', 'D'];
const PRINTERS = ['P1', 'P2', 'P3', 'P4'];
const at = (time: string) => Date.parse(`2031-03-${time}Z`);

/** Four automatic printers, and four orders for lids. A plate makes 24 in an hour. */
function newShop(quantity: number, now = at('03T09:00')): OrderShop {
  const shop = new OrderShop().do(
    { type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 24 },
    product(),
  );
  const staffedHours = [{ days: [1, 2, 3, 4, 5], from: '08:00', to: '18:00' }];
  shop.advance(now - shop.now).do({ type: 'settings.edit', timeZone: 'UTC', staffedHours });
  for (const [n, id] of PRINTERS.entries()) {
    if (n > 0) shop.do(printer(id), spool(`S${n + 1}`));
    shop.do({ type: 'spool.move', id: `S${n + 1}`, printer: id, slot: 1 }, connect(id));
    shop.do({ type: 'printer.edit', id, autoDispatch: true }).do(clearPlate(shop, id));
  }
  return shop.do(...ORDERS.map((id) => order(id, [{ sku: 'LID', quantity }], { dueAt: at('03T23:00') })));
}

const inputOf = (shop: OrderShop): PlanInput => ({
  shop,
  now: shop.now,
  statuses: new Map(
    PRINTERS.map((id) => [
      id,
      { ...OFFLINE_REPORT, state: shop.printer(id).print ? 'printing' : 'idle', stale: false },
    ]),
  ),
});

function startAll(shop: OrderShop): string[] {
  const { starts } = drain(firstRound(inputOf(shop)));
  for (const { job, ...start } of starts) shop.do({ type: 'job.dispatch', id: job, ...start });
  return starts.map(({ printer: id }) => id);
}

function outlooks(shop: OrderShop) {
  const { jobs } = drain(simulate(inputOf(shop)));
  return [...shop.orders.values()].map((stored) => orderOutlook(shop, stored, { jobs, now: shop.now }));
}
const finishes = (shop: OrderShop) => outlooks(shop).map((outlook) => outlook?.finishAt);

it.each([
  [6, 1],
  [7, 2],
  [24, 4],
])('gives four orders of %i only %i plates, on the agenda and in one round', (quantity, plates) => {
  const shop = newShop(quantity);
  expect(drain(planAgenda(inputOf(shop))).next.size).toBe(plates);
  expect(startAll(shop)).toHaveLength(plates);
  expect(startAll(shop)).toEqual([]);
});

it('expects covered orders with their plate, before it starts and afterwards', () => {
  const shop = newShop(6);
  const expected = ORDERS.map(() => shop.now + HOUR_MS);
  expect(finishes(shop)).toEqual(expected);
  startAll(shop);
  expect(finishes(shop)).toEqual(expected.map((time): unknown => expect.closeTo(time, -4)));
});

it('expects a plate that ends after hours only when someone is back to clear it', () => {
  const shop = newShop(6, at('03T17:30'));
  const morning = ORDERS.map(() => ({ finishAt: at('04T08:00'), late: true }));
  expect(outlooks(shop)).toMatchObject(morning);
  const owner = reportsOf(shop, startAll(shop)[0] ?? '');
  expect(outlooks(shop)).toMatchObject(morning);
  shop.do(owner.advance('starting')).advance(HOUR_MS).do(owner.end('done'));
  expect(outlooks(shop)).toMatchObject(morning);
});
