import { expect, it } from 'vitest';
import { order, OrderShop, product } from '../testing/orders.ts';

/** Four lids at 5.00. */
const lids = (fields: object = {}, line: object = {}) =>
  order('O', [{ sku: 'LID', quantity: 4, ...line }], fields);
const newShop = () => new OrderShop().do(product());
const tooHigh = (params: object) => ({ code: 'discountTooHigh', params });

it("refuses a discount above the order's price", () => {
  const shop = newShop();
  const fees = { setupCents: 500, shippingCents: 400 };
  expect(shop.refusal(lids({ ...fees, discountCents: 2_501 }))).toEqual(
    tooHigh({ askedCents: 2_501, mostCents: 2_500 }),
  );
  expect(shop.do(lids({ ...fees, discountCents: 2_500 })).order('O').price.cents).toBe(400);
});

it("refuses a discount above a line's price", () => {
  expect(newShop().refusal(lids({}, { discountCents: 2_001 }))).toEqual(
    tooHigh({ askedCents: 2_001, mostCents: 2_000, name: 'Lid' }),
  );
});

it('refuses an edit that takes the price below the discount', () => {
  const shop = newShop().do(lids({ discountCents: 800 }));
  expect(shop.refusal({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 1 }] })).toEqual(
    tooHigh({ askedCents: 800, mostCents: 500 }),
  );
});

it('waits for a price that is not known yet', () => {
  const shop = new OrderShop().do(lids({ discountCents: 800 }, { discountCents: 100 }));
  expect(shop.order('O').discountCents).toBe(800);
});

it("takes a store's order as it was sold, and lets a person edit it", () => {
  const shop = newShop().do(lids({ externalId: 'etsy:1', discountCents: 2_400, shippingCents: 400 }));
  expect(shop.do({ type: 'order.edit', id: 'O', note: 'Gift' }).order('O').note).toBe('Gift');
  expect(shop.refusal({ type: 'order.edit', id: 'O', discountCents: 9_000 })).toMatchObject({
    code: 'discountTooHigh',
  });
});
