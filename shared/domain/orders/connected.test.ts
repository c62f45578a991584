/** Orders on printers that report for themselves. */
import { expect, it } from 'vitest';
import { clearPlate, connect, reportsOf } from '../testing/connected.ts';
import { LID, order, OrderShop, product } from '../testing/orders.ts';

const J1 = 'J-0001';

/** P1 is printing the first plate of an order for `quantity` lids. */
function printing(quantity: number): OrderShop {
  const shop = new OrderShop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, connect('P1'));
  shop.do(clearPlate(shop, 'P1'), product(), order('O', [{ sku: 'LID', quantity }]));
  shop.do({ type: 'job.start', id: J1, printer: 'P1' });
  for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
  return shop;
}

const end = (shop: OrderShop, outcome: 'done' | 'failed' | 'cancelled', skippedParts = 0) =>
  shop.do(reportsOf(shop, 'P1').end(outcome, { reading: { usage: [], duration: null, skippedParts } }));

it('prints a skipped object again, unless a spare covers it', () => {
  expect(end(printing(4), 'done', 1).order('O')).toMatchObject({
    ...{ state: 'open', good: 3, missing: 0 },
    openJobs: [{ id: J1, copies: 2, held: false }],
  });
  expect(end(printing(3), 'done', 1).order('O').state).toBe('ready');
});

it('resumes a job that was put on hold after a failure', () => {
  const shop = end(printing(4), 'failed').do({ type: 'print.fail', id: 'P-0001', retry: false });
  expect(shop.job(J1).held).toBe(true);
  expect(shop.do({ type: 'order.requeue', id: 'O' }).openJobs()).toMatchObject([{ id: J1, held: false }]);
});

it('does not count on a job that is being cancelled, and keeps its parts if it finishes anyway', () => {
  const shop = printing(8).do({ type: 'job.cancel', id: J1 });
  expect(shop.order('O').missing).toBe(8);
  end(shop.do({ type: 'order.requeue', id: 'O' }), 'done');
  expect(shop.order('O')).toMatchObject({ good: 4, openJobs: [{ id: 'J-0002', parts: 4 }] });
});

it('asks the printer to stop only if the person says so', () => {
  const attempt = (stopPrints: boolean) =>
    printing(8).do({ type: 'order.cancel', id: 'O', stopPrints }).print('P-0001').attempt;
  expect([attempt(false)?.cancelRequested, attempt(true)?.cancelRequested]).toEqual([false, true]);
  expect(end(printing(8).do({ type: 'order.cancel', id: 'O' }), 'failed').openJobs()).toEqual([]);
});

it('counts an outside print while it is assigned to a job of the order', () => {
  const shop = end(printing(8), 'done').advance(60_000);
  shop.do(reportsOf(shop, 'P1').run(true)).advance(60_000);
  shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', filamentUsedMm: 33_500 }));
  const { cost } = shop.order('O');
  shop.do({ type: 'print.assign', id: 'P-0002', job: J1 });
  expect(shop.order('O')).toMatchObject({ state: 'ready', cost: { cents: (cost.cents ?? 0) + 200 } });
  shop.do({ type: 'print.assign', id: 'P-0002', job: null });
  expect(shop.order('O')).toMatchObject({ state: 'open', good: 4, cost, openJobs: [{ fileId: LID }] });
});
