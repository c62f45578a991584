import { expect, it } from 'vitest';
import { Random } from '#electron/cluster/raft/testing/random.ts';
import { clearPlate, reportsOf } from '#shared/domain/testing/connected.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { startStopwatch } from '#shared/testing/stopwatch.ts';
import { playSeller } from './seller.ts';
import { openShop, orderLines } from './seller-shop.ts';
import { type Input, MONDAY } from './workload.ts';

it("serves a seller's orders on time", () => {
  expect(playSeller(1, 3, 25)).toMatchObject({ orders: 75, lateOrders: 0 });
});

/** The target is 20 ms, but a core that is shared computes at a third of its speed or less. */
const LIMIT_MS = 100;

it('is quick with a command on one order or print, among 2,000 open orders', () => {
  const random = new Random(1);
  const farm = openShop(random);
  const { shop } = farm;
  for (let n = 0; n < 2_000; n++) {
    const dueAt = MONDAY + (3 + Math.floor(n / 100)) * DAY_MS;
    farm.do({ type: 'order.create', customer: 'Ada', dueAt, lines: orderLines(random) });
  }
  farm.clearPlates();
  const fastest = new Map<string, number>();
  function time(name: string, input: Input): void {
    const elapsed = startStopwatch();
    farm.do(input);
    fastest.set(name, Math.min(elapsed(), fastest.get(name) ?? Infinity));
  }
  // The best seller has the most jobs, and a rush order goes before them all.
  for (const id of ['P0', 'P1', 'P2', 'P3', 'P4']) {
    const lines = [{ sku: 'S0', colour: 'Black', quantity: 100 }];
    time('order', { type: 'order.create', id, customer: 'Bo', priority: 1, lines });
    time('start', { type: 'job.start', id: shop.orders.get(id)?.items[0]?.jobs[0] ?? '', printer: id });
    farm.do(reportsOf(shop, id).advance('starting'));
    time('end', reportsOf(shop, id).end('done'));
    time('clear', clearPlate(shop, id));
    time('cancel', { type: 'order.cancel', id });
  }
  console.info(Object.fromEntries(fastest));
  expect([...fastest].filter(([, ms]) => ms > LIMIT_MS)).toEqual([]);
});
