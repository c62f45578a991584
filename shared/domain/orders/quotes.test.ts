import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { CLIP, CLIP_PART, ModelShop } from '../testing/slicing.ts';
import { CommandSchema } from '../commands.ts';
import { MAX_LOGO_LENGTH } from '../settings/schema.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { centsByKind } from '../testing/ledger.ts';
import { priceOf, taxOf } from './price.ts';
import { quoteOf } from './quote.ts';

const DESIGN = [{ name: 'Design', priceCents: 4_500 }];
const ACCEPT = { type: 'order.accept', id: 'Q' } as const;
const quote = (fields: object = {}) => order('Q', [{ sku: 'LID', quantity: 6 }], { quote: true, ...fields });

/** Has three lids in stock. */
const stocked = () =>
  new OrderShop().do(product(), order('A', [{ sku: 'LID', quantity: 1 }])).printPlates('J-0001');

it('takes and queues nothing, even when it is edited', () => {
  const shop = stocked().do(quote());
  shop.do({
    type: 'order.edit',
    id: 'Q',
    lines: [
      { id: 1, quantity: 9 },
      { fileId: BOX, quantity: 2 },
    ],
  });
  expect([shop.stock(), shop.openJobs()]).toEqual([3, []]);
  expect(shop.order('Q')).toMatchObject({
    state: 'quote',
    good: 0,
    missing: 0,
    expectedCost: { cents: null },
  });
  expect(shop.refusal({ type: 'order.requeue', id: 'Q' })).toMatchObject({ code: 'orderState' });
});

it('becomes an order at the quoted prices, due after its lead time', () => {
  const shop = stocked().do(quote({ leadDays: 5 }), { type: 'product.edit', id: 'PD', priceCents: 900 });
  shop.advance(10 * DAY_MS).do(ACCEPT);
  expect(shop.order('Q')).toMatchObject({ state: 'open', good: 3, price: { cents: 3_000 } });
  expect(Math.round(((shop.order('Q').dueAt ?? 0) - shop.now) / DAY_MS)).toBe(5);
  expect(shop.openJobs()).toMatchObject([{ order: 'Q', parts: 3 }]);
  expect(shop.refusal(ACCEPT)).toMatchObject({ code: 'notQuote' });
});

it('gives everything back when the acceptance is undone', () => {
  const shop = stocked()
    .do(quote({ leadDays: 5 }), ACCEPT)
    .undo();
  expect([shop.stock(), shop.openJobs()]).toEqual([3, []]);
  expect(shop.order('Q')).toMatchObject({ state: 'quote', dueAt: null });
  expect(shop.undo().order('Q')).toMatchObject({ state: 'open', good: 3, missing: 0 });
});

it('cannot be accepted after 30 days, until it is renewed', () => {
  const shop = stocked()
    .do(quote())
    .advance(31 * DAY_MS);
  expect(shop.refusal(ACCEPT)).toMatchObject({ code: 'quoteExpired' });
  shop.do({ type: 'order.edit', id: 'Q', expiresAt: shop.now + DAY_MS }, ACCEPT);
  expect(shop.order('Q').state).toBe('open');
});

it('is a quote again when its cancellation is undone, and is never archived', () => {
  const shop = stocked().do(quote(), { type: 'order.cancel', id: 'Q' }).undo().archiveOrders();
  expect([shop.orders.get('Q')?.state, shop.stock(), shop.openJobs()]).toEqual(['quote', 3, []]);
});

it('finds a product that was added after it', () => {
  const shop = new OrderShop().do(quote(), product());
  expect(shop.openJobs()).toEqual([]);
  expect(shop.do(ACCEPT).openJobs()).toMatchObject([{ parts: 6 }]);
});

it('keeps its files in the library', () => {
  const shop = new OrderShop().do(order('Q', [{ fileId: LID, quantity: 1 }], { quote: true }));
  expect(shop.refusal({ type: 'file.delete', id: LID })).toMatchObject({ code: 'fileNeeded' });
});

it("keeps the shop's tax of its day", () => {
  const shop = stocked().do({ type: 'settings.edit', taxPercent: 8.875 }, quote());
  expect(shop.do({ type: 'settings.edit', taxPercent: 9 }).order('Q').taxPercent).toBe(8.875);
});

it.each([
  { quote: true },
  { refundedCents: 100 },
  { discountCents: -100 },
  { setupCents: 100 },
  { work: DESIGN },
  { feeCents: 0 },
  { currency: 'JPY' },
  { taxPercent: 19 },
  { lines: [{ fileId: LID, quantity: 1, priceCents: 0 }] },
])('refuses %o from a submitter', (fields) => {
  const shop = sentBy(SUBMITTER, new OrderShop().do(...PEOPLE)).as(SUBMITTER);
  const command = order('Q', [{ fileId: LID, quantity: 1 }], { id: undefined, ...fields });
  expect(shop.refusal(command)).toMatchObject({ code: 'forbidden' });
});

it('has an expected cost once it is accepted, while its slices await approval', () => {
  const shop = new ModelShop().addProfile('review');
  shop.do(order('Q', [{ fileId: CLIP, quantity: 5 }], { quote: true }), ACCEPT).sliceAll();
  const { expectedCost, openJobs } = shop.order('Q');
  expect([expectedCost.cents, openJobs]).toEqual([100, []]);
  expect(shop.do({ type: 'part.approve', id: CLIP_PART }).order('Q').expectedCost).toEqual(expectedCost);
});

it("keeps the shop's terms of its day", () => {
  const shop = stocked().do({ type: 'settings.edit', quoteTerms: 'Half in advance.\nNo returns.' }, quote());
  shop.do({ type: 'settings.edit', quoteTerms: 'Cash' });
  expect(shop.order('Q').terms).toBe('Half in advance.\nNo returns.');
});

it('can be read as it was accepted, whatever happens to the order', () => {
  const shop = stocked().do(quote({ taxPercent: 19, leadDays: 5, work: DESIGN, shippingCents: 490 }), ACCEPT);
  shop.do(
    {
      type: 'order.edit',
      id: 'Q',
      work: [],
      shippingCents: 0,
      lines: [{ id: 1, quantity: 9, priceCents: 100 }],
    },
    { type: 'order.refund', id: 'Q', line: 1, units: 1, cents: 50 },
  );
  const accepted = quoteOf(shop.orders.get('Q')!)!;
  expect(accepted).toMatchObject({
    dueAt: null,
    leadDays: 5,
    lines: [{ quantity: 6 }],
    items: [{ wanted: 6 }],
  });
  expect([priceOf(accepted).cents, taxOf(accepted)]).toEqual([7_990, 1_518]);
  expect(quoteOf(shop.orders.get('A')!)).toBeNull();
});

it('earns its work and shipping once, with the first shipment, and without tax', () => {
  const shop = stocked().do(quote({ taxPercent: 19, work: DESIGN, shippingCents: 490 }), ACCEPT);
  expect(centsByKind(shop).sales).toBeUndefined();
  shop.do({ type: 'order.ship', id: 'Q', lines: [{ line: 1, units: 2 }] });
  expect(centsByKind(shop).sales).toBe(1_000 + 4_500 + 490);
  shop.printPlates('J-0002').do({ type: 'order.deliver', id: 'Q' });
  expect([centsByKind(shop).sales, shop.order('Q').price.cents, ledgerViolations(shop)]).toEqual([
    7_990,
    7_990,
    [],
  ]);
});

it('takes a discount off its work too', () => {
  expect(
    stocked()
      .do(quote({ work: DESIGN, discountCents: 4_000 }))
      .order('Q').price.cents,
  ).toBe(3_500);
});

it.each([
  'data:image/svg+xml;base64,PHN2Zy8+',
  'data:text/html;base64,PGI+',
  'https://example.com/logo.png',
  `data:image/png;base64,${'A'.repeat(MAX_LOGO_LENGTH)}`,
])('takes only a small bitmap as the logo (%#)', (logo) => {
  const isValid = (given: string) => CommandSchema.safeParse({ type: 'settings.edit', logo: given }).success;
  expect([isValid(logo), isValid('data:image/png;base64,iVBORw0KGgo=')]).toEqual([false, true]);
});
