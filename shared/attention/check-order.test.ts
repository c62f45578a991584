import { expect, it } from 'vitest';
import { RECENT_ORDERS } from '../domain/state/archive-append.ts';
import { order, OrderShop, product } from '../domain/testing/orders.ts';
import { orderItems } from './orders.ts';

/** As an update leaves an order of 8 of which 2 came back. */
function reopenedShop() {
  const shop = new OrderShop().do(
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 8 },
    order('A', [{ sku: 'LID', quantity: 8 }], { needsCheck: true }),
    { type: 'order.deliver', id: 'A' },
    { type: 'order.return', id: 'A', items: [{ item: 0, parts: 2 }], replace: true },
  );
  // The update dates the return like the shipment.
  const reopened = shop.orders.get('A')!;
  const returns = reopened.returns.map((returned) => ({ ...returned, at: reopened.deliveredAt! }));
  shop.commit([{ table: 'orders', id: 'A', entity: { ...reopened, returns } }]);
  return shop;
}

const checks = (shop: OrderShop) => orderItems(shop).filter(({ kind }) => kind === 'checkOrder');

it('asks to check a reopened order until a person says that it is right', () => {
  const shop = reopenedShop();
  expect(checks(shop)).toMatchObject([{ subject: { id: 'A' }, cancelled: false, shipped: 8, returned: 2 }]);
  expect(checks(shop.do({ type: 'order.edit', id: 'A', needsCheck: false }))).toEqual([]);
});

it('keeps a cancelled order out of the archive until it is checked', () => {
  const shop = new OrderShop();
  for (let n = 0; n < RECENT_ORDERS + 2; n += 1) {
    const id = `O${n}`;
    shop.do(order(id, [{ sku: 'X', quantity: 1 }], { needsCheck: n === 0 }), { type: 'order.cancel', id });
  }
  expect(shop.orders.has('O1')).toBe(false);
  expect(checks(shop)).toMatchObject([{ subject: { id: 'O0' }, cancelled: true }]);
  shop.do({ type: 'order.edit', id: 'O0', needsCheck: false });
  expect([checks(shop), shop.orders.has('O0')]).toEqual([[], false]);
});
