import { expect, it } from 'vitest';
import { CommandSchema } from '../domain/commands.ts';
import { drain } from '../domain/steps.ts';
import { BOX, order, OrderShop } from '../domain/testing/orders.ts';
import { DAY_MS } from '../lib/time.ts';
import { estimateOrder, priceTrial } from './order-estimate.ts';
import { offerOf, withFirmOffer } from './quote-offer.ts';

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

it.each([
  [{ hourlyRateCents: 0, powerWatts: 0 }, 400],
  // Without the machine's cost, a person has to see the price first.
  [{}, null],
])('saves a new quote with the terms that its estimate is sure of (%o)', (rates, priceCents) => {
  const shop = new OrderShop().do({ type: 'settings.edit', ...rates });
  const quote = CommandSchema.parse(order('Q', [{ fileId: BOX, quantity: 2 }]));
  if (quote.type !== 'order.create') throw new Error(quote.type);
  const { now } = shop;
  const estimated = priceTrial(shop, drain(estimateOrder({ shop, now, statuses: new Map() }, quote)));
  const typed = { dueAt: null, leadDays: null, lines: [{ priceCents: null }] };
  expect(withFirmOffer(typed, { estimated, now }, 3)).toEqual({
    dueAt: null,
    leadDays: 3,
    lines: [{ priceCents }],
  });
});
