import { expect, it } from 'vitest';
import type { Order } from '#shared/domain/orders/schema.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { findOrders, type OrderColumn, type OrderFilter, sortOrders } from './selectors.ts';

const shop = new ShopFixture().do({
  type: 'order.create',
  id: 'O',
  customer: 'Ada',
  lines: [{ sku: 'MUG-1', quantity: 1 }],
});
const changes: readonly Partial<Order>[] = [
  { id: 'delivered', state: 'delivered', deliveredAt: 5 },
  { id: 'undated' },
  { id: 'later', dueAt: 9, customer: 'Zed Ltd' },
  { id: 'cancelled', state: 'cancelled', cancelledAt: 6, externalId: '#1042' },
  { id: 'sooner', dueAt: 2 },
  { id: 'ready', state: 'ready', dueAt: 20 },
];
const orders = new Map(changes.map((change) => [change.id!, { ...shop.orders.get('O')!, ...change }]));
const find = (filter: Partial<OrderFilter>) =>
  findOrders(orders, { state: 'all', search: '', ...filter }).map(({ id }) => id);

it('lists what can be delivered, then what is due first, then the latest to end', () => {
  expect(find({})).toEqual(['ready', 'sooner', 'later', 'undated', 'cancelled', 'delivered']);
});

it('finds orders by every word, within a state', () => {
  expect(find({ search: ' mug-1 ZED ' })).toEqual(['later']);
  expect(find({ search: '1042' })).toEqual(['cancelled']);
  expect(find({ search: '1042', state: 'open' })).toEqual([]);
});

it('sorts by a column, with unknown values last and ties in the usual order', () => {
  const usual = findOrders(orders, { state: 'all', search: '' });
  const sort = (column: OrderColumn, descending: boolean) =>
    sortOrders(usual, { column, descending }, shop, null).map(({ id }) => id);
  expect(sort('state', false)).toEqual(find({}));
  expect(sort('state', true)).toEqual(find({}).toReversed());
  expect(sort('due', false)).toEqual(['sooner', 'later', 'ready', 'undated', 'cancelled', 'delivered']);
  expect(sort('due', true)).toEqual(['ready', 'later', 'sooner', 'undated', 'cancelled', 'delivered']);
  expect(sort('order', true)).toEqual(['later', 'ready', 'sooner', 'undated', 'cancelled', 'delivered']);
});

it('sorts by the price of the whole order', () => {
  const priced = new ShopFixture().do(
    { type: 'order.create', customer: 'Many', lines: [{ sku: 'A', quantity: 10, priceCents: 100 }] },
    { type: 'order.create', customer: 'Unpriced', lines: [{ sku: 'A', quantity: 1 }] },
    { type: 'order.create', customer: 'One', lines: [{ sku: 'A', quantity: 1, priceCents: 900 }] },
  );
  const sorted = sortOrders(
    [...priced.orders.values()],
    { column: 'price', descending: false },
    priced,
    null,
  );
  expect(sorted.map(({ customer }) => customer)).toEqual(['One', 'Many', 'Unpriced']);
});
