import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import type { Part } from '../model.ts';
import { order, OrderShop, product } from '../testing/orders.ts';
import { job, spool } from '../testing/shop-fixture.ts';
import { recentUse } from './recent-use.ts';
import { putOnOrder, toBuy } from './to-buy.ts';

function listOf(shop: OrderShop) {
  const steps = recentUse(shop, shop.now);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return toBuy(shop, step.value);
}

/** Prints 1 kg a week for six weeks, which leaves 1.5 kg. */
function busyShop() {
  const shop = new OrderShop({ totalMg: 7_500_000, remainingMg: 7_500_000 })
    .advance(1)
    // The latest spool, which is used up, says that the shop buys 1 kg at a time.
    .do(spool('S0', { remainingMg: 0 }));
  for (let week = 0; week < 6; week += 1)
    shop
      .advance(7 * DAY_MS)
      .do(job(`w${week}`, { weightMg: 1_000_000 }))
      .printPlates(`w${week}`);
  return shop;
}

it('lists a filament that lasts less than two weeks, with enough spools for four', () => {
  const expected = [{ kind: 'filament', free: 1_500_000, perWeek: 1_000_000, daysLeft: 10, packsToOrder: 3 }];
  const shop = busyShop();
  expect(listOf(shop)).toMatchObject(expected);
  expect(listOf(shop.archiveJobs())).toMatchObject(expected);
  expect(listOf(shop.advance(28 * DAY_MS))).toEqual([]);
});

it('counts what waiting jobs need, even in a material that the shop has never had', () => {
  const shop = busyShop().do(job('A', { weightMg: 2_000_000 }), job('B', { material: 'TPU' }));
  expect(listOf(shop)).toMatchObject([
    { kind: 'material', material: 'TPU', free: -100_000, daysLeft: 0, packsToOrder: 1 },
    { kind: 'filament', free: -500_000, daysLeft: 0, packsToOrder: 5 },
  ]);
});

it('keeps a filament on order until its spools have been added', () => {
  const shop = busyShop().do({ type: 'filament.markOrdered', id: 'F-0001', spools: 2 });
  expect(listOf(shop)).toMatchObject([{ onOrder: 2_000_000, packsToOrder: 0 }]);
  expect(listOf(shop.undo())).toMatchObject([{ onOrder: 0, packsToOrder: 3 }]);
  expect(listOf(shop.undo().advance(1).do(spool('S2')))).toMatchObject([{ onOrder: 1_000_000 }]);
  expect(listOf(shop.do(spool('S3')))).toEqual([]);
});

it('lists filament below its reorder level, scarcest first', () => {
  const low = { reorderBelowMg: 500_000 };
  const shop = new OrderShop().do(
    spool('S2', { remainingMg: 400_000 }, { colour: 'Blue', ...low }),
    { type: 'filament.create', id: 'red', material: 'PLA', colour: 'Red', ...low },
    { type: 'filament.create', id: 'old', material: 'PLA', colour: 'Pink', ...low },
    { type: 'filament.retire', id: 'old' },
  );
  expect(listOf(shop)).toMatchObject([
    { filament: { colour: 'Red' }, free: 0, daysLeft: null, packsToOrder: 1 },
    { filament: { colour: 'Blue' }, free: 400_000 },
  ]);
});

it('lists a bought part by its deliveries and open orders, in whole packs', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { packSize: 50, stock: 100 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 99 },
    order('A', [{ sku: 'LID', quantity: 10 }]),
  );
  expect(listOf(shop)).toEqual([]);
  shop.do({ type: 'order.deliver', id: 'A' }, order('B', [{ sku: 'LID', quantity: 5 }])).archiveOrders();
  expect(listOf(shop)).toMatchObject([{ kind: 'part', free: 40, perWeek: 40, daysLeft: 7, packsToOrder: 3 }]);
  shop.do({ type: 'part.edit', id: 'magnet', bought: { onOrder: 150 } });
  expect(listOf(shop)).toMatchObject([{ onOrder: 150, packsToOrder: 0 }]);
  expect(listOf(shop.do({ type: 'part.receive', id: 'magnet' }))).toEqual([]);
});

/** It has delivered 40 magnets, of which 6 were counted. */
function overdrawnShop(onOrder: number) {
  return new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { packSize: 50, stock: 6, onOrder } },
    product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 99 },
    order('A', [{ sku: 'LID', quantity: 10 }]),
    { type: 'order.deliver', id: 'A' },
  );
}

const magnetOf = (shop: OrderShop) => shop.parts.get('magnet') as Part;

it('does not take parts that were delivered uncounted out of the next purchase', () => {
  const shop = overdrawnShop(0);
  expect(listOf(shop)).toMatchObject([{ free: 0, perWeek: 40 }]);
  shop.do(putOnOrder(magnetOf(shop), 200), { type: 'part.receive', id: 'magnet' });
  expect(magnetOf(shop).bought).toMatchObject({ stock: 200, onOrder: 0 });
});

it('can undo marking an overdrawn part as ordered', () => {
  const shop = overdrawnShop(0);
  shop.do(putOnOrder(magnetOf(shop), 200)).undo();
  expect(listOf(shop)).toMatchObject([{ free: 0, onOrder: 0 }]);
});

it('takes them out of a purchase that was already on its way', () => {
  const shop = overdrawnShop(100);
  shop.do(putOnOrder(magnetOf(shop), 150), { type: 'part.receive', id: 'magnet' });
  expect(magnetOf(shop).bought).toMatchObject({ stock: 116, onOrder: 0 });
});

it('orders spools of the size that the shop last bought, and counts them so once they are on order', () => {
  const shop = new OrderShop({ totalMg: 2_500_000, remainingMg: 1_200_000 }).do({
    type: 'filament.edit',
    id: 'F-0001',
    reorderBelowMg: 5_000_000,
  });
  expect(listOf(shop)).toMatchObject([{ packSize: 2_500_000, packsToOrder: 2 }]);
  shop.do({ type: 'filament.markOrdered', id: 'F-0001', spools: 2 });
  expect(listOf(shop)).toMatchObject([{ onOrder: 5_000_000, packsToOrder: 0 }]);
});
