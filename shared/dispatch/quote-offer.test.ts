import { expect, it } from 'vitest';
import { drain } from '../domain/steps.ts';
import { BOX, order, OrderShop } from '../domain/testing/orders.ts';
import { DAY_MS } from '../lib/time.ts';
import { estimateOrder, priceTrial } from './order-estimate.ts';
import { offerOf } from './quote-offer.ts';

it('prices and times even an expired quote as if it were accepted now, and keeps what a person entered', () => {
  const lines = [
    { fileId: BOX, quantity: 30 },
    { fileId: BOX, quantity: 1, priceCents: 900 },
  ];
  const shop = new OrderShop().do(order('Q', lines, { quote: true })).advance(40 * DAY_MS);
  const input = { shop, now: shop.now, statuses: new Map() };
  const estimate = priceTrial(shop, drain(estimateOrder(input, { type: 'order.edit', id: 'Q' })));
  if (!estimate.ok) throw new Error(estimate.refusal.code);
  // A box takes an hour, and 2.00 of filament.
  expect(offerOf(shop.orders.get('Q')!, estimate, shop.now, 1)).toMatchObject({
    leadDays: 2,
    lines: [{ priceCents: 400 }, { priceCents: 900 }],
  });
  expect(offerOf(shop.orders.get('Q')!, estimate, shop.now, 3).leadDays).toBe(3);
  expect([shop.order('Q').state, shop.openJobs()]).toEqual(['quote', []]);
});
