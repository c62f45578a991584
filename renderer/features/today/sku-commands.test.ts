import { expect, it } from 'vitest';
import { BOX, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { addAlias, ordersWaitingFor, removeSku, replaceSku } from './sku-commands.ts';

function waitingShop() {
  const shop = new OrderShop().do(
    product(),
    order('A', [{ sku: 'CAP', quantity: 2, priceCents: 700, name: 'Cap', colour: 'Red' }]),
    order('B', [
      { fileId: BOX, quantity: 1 },
      { sku: 'cap', quantity: 3 },
    ]),
  );
  const [lid] = shop.products.values();
  if (lid === undefined) throw new Error('no product');
  return { shop, lid, orders: ordersWaitingFor(shop.orders, 'CAP') };
}

it.each([true, false])('gives the waiting lines a product at their own price; remembered: %s', (remember) => {
  const { shop, lid, orders } = waitingShop();
  shop.do(remember ? addAlias(lid, 'CAP') : replaceSku(orders, 'CAP', lid));
  expect(shop.order('A')).toMatchObject({
    wanted: 2,
    price: { cents: 1_400 },
    lines: [{ line: { name: 'Cap' } }],
  });
  expect(shop.order('B')).toMatchObject({ wanted: 4, unknownSkus: [] });
  expect(shop.do(order('C', [{ sku: 'CAP', quantity: 1 }])).order('C').wanted).toBe(remember ? 1 : 0);
});

it("keeps a line's colour, unless another is chosen", () => {
  const colourAfter = (colour: string | null) => {
    const { shop, lid, orders } = waitingShop();
    return shop.do(replaceSku(orders, 'CAP', lid, colour)).orders.get('A')?.items[0]?.colour;
  };
  expect([colourAfter(null), colourAfter('Blue')]).toEqual(['Red', 'Blue']);
});

it('removes the lines, and cancels an order that has no others', () => {
  const { shop, orders } = waitingShop();
  shop.do(removeSku(orders, 'CAP'));
  expect(shop.order('A').state).toBe('cancelled');
  expect(shop.order('B')).toMatchObject({ state: 'open', unknownSkus: [], openJobs: [{ id: 'J-0001' }] });
});
