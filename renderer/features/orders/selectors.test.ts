import { expect, it } from 'vitest';
import type { Order } from '#shared/domain/orders/schema.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { customerReferenceOf, findOrders, type OrderFilter } from './selectors.ts';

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

it.each([
  ['shopify:#1001', '#1001'],
  ['etsy:3001', '3001'],
  ['PO:77', 'PO:77'],
  [null, null],
])('shows the reference %s to a customer as %s', (externalId, expected) => {
  expect(customerReferenceOf({ externalId })).toBe(expected);
});
