/** Orders on printers that report for themselves. */
import { expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { clearPlate, connect, reportsOf } from '../testing/connected.ts';
import { dispatch } from '../testing/dispatch.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';

const J1 = 'J-0001';

/** P1 is being sent the first plate of an order for `quantity` lids. */
function uploading(quantity: number): OrderShop {
  const shop = new OrderShop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, connect('P1'));
  shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: true });
  shop.do(clearPlate(shop, 'P1'), product(), order('O', [{ sku: 'LID', quantity }]));
  return shop.do(dispatch(shop, J1));
}

function printing(quantity: number): OrderShop {
  const shop = uploading(quantity);
  for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
  return shop;
}

const end = (shop: OrderShop, outcome: 'done' | 'failed' | 'cancelled', skippedParts = 0) =>
  shop
    .do(reportsOf(shop, 'P1').end(outcome, { reading: { usage: [], duration: null, skippedParts } }))
    .clear();

it('prints a skipped object again, unless a spare covers it', () => {
  expect(end(printing(4), 'done', 1).order('O')).toMatchObject({
    state: 'open',
    good: 3,
    missing: 0,
    openJobs: [{ id: J1, copies: 2, held: false }],
  });
  expect(end(printing(3), 'done', 1).order('O').state).toBe('ready');
});

it('resumes a job that was put on hold after a failure', () => {
  const shop = end(printing(4), 'failed').do({ type: 'print.fail', id: 'P-0001', retry: false });
  expect(shop.job(J1).held).toBe(true);
  expect(shop.do({ type: 'order.requeue', id: 'O' }).openJobs()).toMatchObject([{ id: J1, held: false }]);
});

it('follows a corrected outcome in both directions, with its spares in stock', () => {
  const shop = end(printing(3), 'failed');
  shop.do({ type: 'print.correct', id: 'P-0001', outcome: 'done' });
  expect(shop.order('O')).toMatchObject({ state: 'ready', good: 3, openJobs: [] });
  expect(shop.stock()).toBe(1);
  shop.do({ type: 'print.correct', id: 'P-0001', outcome: 'cancelled' });
  expect(shop.order('O')).toMatchObject({ state: 'open', good: 0, missing: 0, openJobs: [{ id: J1 }] });
  expect(shop.stock()).toBe(0);
});

it('replaces a job that is being cancelled, and keeps its parts if it finishes anyway', () => {
  const shop = printing(8).do({ type: 'job.cancel', id: J1 });
  expect(shop.do({ type: 'order.requeue', id: 'O' }).job('J-0002')).toMatchObject({ parts: 8, copies: 2 });
  end(shop, 'done');
  expect(shop.order('O')).toMatchObject({ good: 4, openJobs: [{ id: 'J-0002', parts: 4 }] });
});

it('asks the printer to stop only if the person says so', () => {
  const attempt = (stopPrints: boolean) =>
    printing(8).do({ type: 'order.cancel', id: 'O', stopPrints }).print('P-0001').attempt;
  expect([attempt(false)?.cancelRequested, attempt(true)?.cancelRequested]).toEqual([false, true]);
  expect(end(printing(8).do({ type: 'order.cancel', id: 'O' }), 'failed').openJobs()).toEqual([]);
});

it.each<[string, CommandInput]>([
  ['cancelled', { type: 'order.cancel', id: 'O' }],
  ['changed to other parts', { type: 'order.edit', id: 'O', lines: [{ fileId: BOX, quantity: 1 }] }],
])('does not start a plate that is being sent when its order is %s', (_, command) => {
  const shop = uploading(8);
  const start = reportsOf(shop, 'P1').advance('starting');
  shop.do(command);
  expect([shop.try(start).ok, shop.job(J1).status]).toEqual([false, 'Cancelled']);
  expect(shop.spool('S1')).toMatchObject({ remainingMg: 10_000_000 });
  shop.do(order('next', [{ fileId: BOX, quantity: 1 }]));
  expect(shop.try(dispatch(shop, shop.order('next').openJobs[0]?.id ?? '')).ok).toBe(true);
});

it('goes on sending a plate that is still needed', () => {
  const shop = uploading(8).do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 1 }] });
  expect(shop.try(reportsOf(shop, 'P1').advance('starting')).ok).toBe(true);
});

it('counts an outside print while it is assigned to a job of the order', () => {
  const shop = end(printing(8), 'done').advance(60_000);
  shop.do(reportsOf(shop, 'P1').run(true)).advance(60_000);
  shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', filamentUsedMm: 33_500 })).clear();
  const { cost } = shop.order('O');
  shop.do({ type: 'print.assign', id: 'P-0002', job: J1 });
  expect(shop.order('O')).toMatchObject({ state: 'ready', cost: { cents: (cost.cents ?? 0) + 200 } });
  shop.do({ type: 'print.assign', id: 'P-0002', job: null });
  expect(shop.order('O')).toMatchObject({
    state: 'open',
    good: 4,
    cost,
    openJobs: [{ figures: { fileId: LID } }],
  });
});
