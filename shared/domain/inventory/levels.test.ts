import { expect, it } from 'vitest';
import type { Part } from '../model.ts';
import { stockKey } from '../parts/stock.ts';
import { LID, order, OrderShop, product } from '../testing/orders.ts';
import { stockLevels } from './levels.ts';

const levelsOf = (shop: OrderShop, id = 'PT-0001') => stockLevels(shop)(shop.parts.get(id) as Part);

it('follows the parts of an order from the queue to the printer, the shelf and the customer', () => {
  const shop = new OrderShop().do(product(), order('O', [{ sku: 'LID', quantity: 7 }]));
  expect(levelsOf(shop)).toMatchObject([{ queued: 7, printing: 0, onHand: 0 }]);
  expect(levelsOf(shop.start('J-0001'))).toMatchObject([{ queued: 3, printing: 4, onHand: 0 }]);
  shop.do({ type: 'job.finish', id: 'J-0001' });
  expect(levelsOf(shop)).toMatchObject([{ queued: 3, printing: 4, onHand: 0 }]);
  expect(levelsOf(shop.clear())).toMatchObject([{ queued: 3, printing: 0, onHand: 4, allocated: 4 }]);
  shop.printPlates('J-0001');
  expect(levelsOf(shop)).toMatchObject([{ queued: 0, onHand: 8, allocated: 7, available: 1 }]);
  shop.do({ type: 'order.deliver', id: 'O' });
  expect(levelsOf(shop)).toMatchObject([{ onHand: 1, allocated: 0, available: 1 }]);
});

it('counts the job of a part that two products share once, as queued', () => {
  const shop = new OrderShop().do(
    product({ minimumStock: 3 }),
    product({ id: 'PD2', sku: 'JAR', minimumStock: 3 }),
  );
  expect(levelsOf(shop)).toMatchObject([{ minimum: 6, queued: 6, printing: 0, isLow: true }]);
  shop.do({ type: 'product.edit', id: 'PD2', minimumStock: 1 }).printPlates('J-0001');
  expect(levelsOf(shop)).toMatchObject([{ minimum: 4, queued: 0, available: 4, isLow: false }]);
});

it('counts a plate that orders share once, and no job whose parts never reach the stock', () => {
  const shop = new OrderShop()
    .do(...['A', 'B'].map((id) => order(id, [{ fileId: LID, quantity: 2 }])))
    .do({ type: 'job.create', fileId: LID })
    .start('J-0001');
  expect(levelsOf(shop)).toMatchObject([{ printing: 4, queued: 0 }]);
});

it('keeps colours apart', () => {
  const shop = new OrderShop().do(
    product({ colours: ['Red', 'Blue'], minimumStock: 2 }),
    { type: 'part.count', id: 'PT-0001', colour: 'Red', stock: 5 },
    order('O', [{ sku: 'LID', colour: 'Red', quantity: 1 }]),
  );
  expect(Object.fromEntries(levelsOf(shop).map((level) => [stockKey(level), level]))).toMatchObject({
    'PLA/red': { onHand: 5, allocated: 1, available: 4, minimum: 2, queued: 0, isLow: false },
    'PLA/blue': { onHand: 0, minimum: 2, queued: 2, isLow: true },
  });
});

it('sets aside no more of a bought part than there is', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 20, onOrder: 50 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 4 }] }),
    order('A', [{ sku: 'LID', quantity: 2 }]),
  );
  expect(levelsOf(shop, 'magnet')).toMatchObject([
    { onHand: 20, allocated: 8, available: 12, onOrder: 50, isLow: false },
  ]);
  shop.do(order('B', [{ sku: 'LID', quantity: 4 }]));
  expect(levelsOf(shop, 'magnet')).toMatchObject([{ onHand: 20, allocated: 20, available: 0, isLow: true }]);
});
