import { expect, it } from 'vitest';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { runningPlatesOf } from './running-plates.ts';

const lids = (id: string) => order(id, [{ sku: 'LID', quantity: 2 }], { customer: id });

const othersOn = (shop: OrderShop, id: string) =>
  runningPlatesOf(shop, shop.orders.get(id)!).map(({ others }) => others.map(({ customer }) => customer));

const outcomeOfStopping = (shop: OrderShop, id: string) =>
  shop.do({ type: 'order.cancel', id, stopPrints: true }).prints.get('P-0001')?.outcome;

it.each([
  ['Ada', 'Grace'],
  ['Grace', 'Ada'],
])('says that a plate of %s goes on for %s, as it does', (id, other) => {
  const shop = new OrderShop().do(product(), lids('Ada'), lids('Grace')).start('J-0001');
  expect(othersOn(shop, id)).toEqual([[other]]);
  expect(outcomeOfStopping(shop, id)).toBe('running');
});

it('offers to stop a plate that nobody else needs', () => {
  const shop = new OrderShop().do(product(), lids('Ada')).start('J-0001');
  expect(othersOn(shop, 'Ada')).toEqual([[]]);
  expect(outcomeOfStopping(shop, 'Ada')).toBe('cancelled');
});

it('offers to stop a plate whose own order has been cancelled', () => {
  const shop = new OrderShop().do(product(), lids('Ada'), lids('Grace')).start('J-0001');
  expect(outcomeOfStopping(shop, 'Ada')).toBe('running');
  expect(othersOn(shop, 'Grace')).toEqual([[]]);
  expect(outcomeOfStopping(shop, 'Grace')).toBe('cancelled');
});
