/** Changing a price leaves the past alone, and correcting one does not. */
import { describe, expect, it } from 'vitest';
import { type CommandInput, CommandSchema } from '../domain/commands.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { BOX, order, OrderShop, product } from '../domain/testing/orders.ts';
import { spool } from '../domain/testing/shop-fixture.ts';
import { DAY_MS } from '../lib/time.ts';
import { costsIn, profitOf } from './testing/reports.ts';

const settings = (fields: object): CommandInput => ({ type: 'settings.edit', ...fields });
const etsy = (percent: number, perOrderCents: number) =>
  settings({ storeFees: [{ store: 'etsy', percent, perOrderCents }] });
const bought = (id: string, priceCents: number): CommandInput => ({
  type: 'part.edit',
  id,
  bought: { priceCents },
});
const correct = (price: string, of: string | undefined, wrong: number, right: number) =>
  ({ type: 'settings.correctPrice', price, of, wrong, right }) as CommandInput;

/** A box sells for 10.00 on Etsy, and takes 100 g, an hour, a magnet, 6 minutes of work and a mailer. Nothing has a price. */
const newShop = () =>
  new OrderShop({ totalMg: 1_000_000, remainingMg: 1_000_000 }).do(
    { type: 'part.create', id: 'Magnet', name: 'Magnet', bought: { packSize: 10 } },
    { type: 'part.create', id: 'Mailer', name: 'Mailer', bought: {} },
    settings({ packaging: [{ part: 'Mailer', quantity: 1 }] }),
    product({
      sku: 'BOX',
      priceCents: 1_000,
      labourMinutes: 6,
      parts: [{ fileId: BOX, quantity: 1 }],
      boughtParts: [{ part: 'Magnet', quantity: 1 }],
    }),
  );

function sell(shop: OrderShop, id: string, sending: object = {}, start: object = {}) {
  shop.do(order(id, [{ sku: 'BOX', quantity: 1 }], { externalId: `etsy:${id}` }));
  shop.printPlates(shop.openJobs()[0]?.id ?? '', 1, start);
  return shop.do({ type: 'order.deliver', id, ...sending }).advance(DAY_MS);
}

const centsOf = (shop: OrderShop, kind: string) => costsIn(profitOf(shop).total)[kind] ?? 0;

/** With a `value`, one box costs `cents` of that `kind`, beyond `fixed`. */
const PRICES = [
  {
    price: 'filament',
    of: 'F-0001',
    kind: 'filament',
    value: 2_000,
    cents: 200,
    set: (priceCents: number) => ({ type: 'filament.edit', id: 'F-0001', priceCents }),
  },
  {
    price: 'spool',
    of: 'S1',
    kind: 'filament',
    value: 2_000,
    cents: 200,
    set: (priceCents: number) => ({ type: 'spool.edit', id: 'S1', priceCents }),
  },
  {
    price: 'hourlyRateCents',
    kind: 'machine',
    value: 50,
    cents: 50,
    set: (hourlyRateCents: number) => settings({ hourlyRateCents }),
  },
  {
    price: 'hourlyRateCents',
    of: 'P1',
    kind: 'machine',
    value: 50,
    cents: 50,
    set: (hourlyRateCents: number) => ({ type: 'printer.edit', id: 'P1', hourlyRateCents }),
  },
  {
    price: 'powerWatts',
    kind: 'energy',
    value: 100,
    cents: 3,
    set: (powerWatts: number) => settings({ powerWatts, electricityCentsPerMwh: 30_000 }),
  },
  {
    price: 'electricityCentsPerMwh',
    kind: 'energy',
    value: 30_000,
    cents: 3,
    set: (electricityCentsPerMwh: number) => settings({ powerWatts: 100, electricityCentsPerMwh }),
  },
  {
    price: 'labourRateCents',
    kind: 'labour',
    value: 1_500,
    cents: 150,
    set: (labourRateCents: number) => settings({ labourRateCents }),
  },
  {
    price: 'postageCents',
    kind: 'postage',
    value: 490,
    cents: 490,
    set: (postageCents: number) => settings({ postageCents }),
  },
  {
    price: 'feePercent',
    of: 'etsy',
    kind: 'fees',
    value: 6.5,
    cents: 65,
    fixed: 20,
    set: (percent: number) => etsy(percent, 20),
  },
  {
    price: 'feePerOrderCents',
    of: 'etsy',
    kind: 'fees',
    value: 20,
    cents: 20,
    fixed: 65,
    set: (perOrderCents: number) => etsy(6.5, perOrderCents),
  },
  {
    price: 'boughtPart',
    of: 'Magnet',
    kind: 'boughtParts',
    value: 300,
    cents: 30,
    set: (priceCents: number) => bought('Magnet', priceCents),
  },
  {
    price: 'boughtPart',
    of: 'Mailer',
    kind: 'packaging',
    value: 40,
    cents: 40,
    set: (priceCents: number) => bought('Mailer', priceCents),
  },
] satisfies (Record<string, unknown> & { set: (value: number) => CommandInput })[];

describe.each(PRICES)('$price of $of', ({ price, of, kind, value, cents, fixed = 0, set }) => {
  /** One box is sold before the price is set ten times too high, and one after. */
  const mistyped = () => sell(sell(newShop(), 'Before').do(set(10 * value)), 'While');

  it('changes no earlier day when it is edited', () => {
    expect(centsOf(sell(mistyped().do(set(value)), 'After'), kind)).toBe(21 * cents + 3 * fixed);
  });

  it('is corrected in archived records, and from now on', () => {
    const shop = mistyped()
      .archiveJobs()
      .archiveOrders()
      .do(correct(price, of, 10 * value, value));
    expect(centsOf(sell(shop, 'After'), kind)).toBe(3 * (cents + fixed));
  });

  it('is corrected after it has been changed, and the later price stays', () => {
    const shop = sell(mistyped().do(set(2 * value)), 'Later').do(correct(price, of, 10 * value, value));
    expect(centsOf(sell(shop, 'After'), kind)).toBe((1 + 1 + 2 + 2) * cents + 4 * fixed);
  });

  it('may really rise to what was once mistyped', () => {
    const shop = mistyped().do(correct(price, of, 10 * value, value), set(10 * value));
    expect(centsOf(sell(shop, 'After'), kind)).toBe(12 * cents + 3 * fixed);
  });

  it('can be corrected twice', () => {
    const shop = mistyped().do(
      correct(price, of, 10 * value, 2 * value),
      correct(price, of, 2 * value, value),
    );
    expect(centsOf(shop, kind)).toBe(2 * (cents + fixed));
  });
});

describe('a correction', () => {
  it('reaches a price that the spool was added with', () => {
    const shop = sell(newShop().do(spool('S2', { priceCents: 20_000 })), 'A', {}, { spool: 'S2' });
    shop.do(correct('spool', 'S2', 20_000, 2_000));
    expect([centsOf(shop, 'filament'), shop.spool('S2').priceCents]).toEqual([200, 2_000]);
  });

  it('leaves alone a spool, a printer and a parcel with their own price', () => {
    const shop = newShop().do(
      { type: 'filament.edit', id: 'F-0001', priceCents: 9_000 },
      { type: 'spool.edit', id: 'S1', priceCents: 9_000 },
      { type: 'printer.edit', id: 'P1', hourlyRateCents: 500 },
      settings({ hourlyRateCents: 500, postageCents: 0 }),
    );
    sell(sell(shop, 'A', { postageCents: 700 }), 'B', { handedOver: true }).do(
      correct('filament', 'F-0001', 9_000, 900),
      correct('hourlyRateCents', undefined, 500, 50),
      correct('postageCents', undefined, 0, 490),
    );
    expect(costsIn(profitOf(shop).total)).toMatchObject({ filament: 1_800, machine: 1_000, postage: 700 });
  });

  it('cannot be half undone', () => {
    const shop = newShop().do(bought('Mailer', 400), correct('boughtPart', 'Mailer', 400, 40));
    expect(shop.refusal({ type: 'activity.undo', id: shop.lastActivity() })).toMatchObject({
      code: 'notUndoable',
    });
  });

  it.each([
    [correct('filament', undefined, 2, 1), 'of'],
    [correct('postageCents', 'P1', 2, 1), 'of'],
    [correct('feePercent', 'ebay', 2, 1), 'of'],
    [correct('feePercent', 'etsy', 2, 101), 'right'],
    [correct('spool', 'S1', 1.5, 1), 'wrong'],
    [correct('spool', 'S1', 1, 1), 'right'],
  ])('is invalid as %j', (command, field) => {
    expect(CommandSchema.safeParse(command).error?.issues.map(({ path }) => path)).toEqual([[field]]);
  });

  it('is refused for a record that has no such price', () => {
    const shop = newShop();
    expect(shop.refusal(correct('spool', 'S9', 2, 1))).toMatchObject({ code: 'notFound' });
    expect(shop.refusal(correct('boughtPart', 'PT-0001', 2, 1))).toMatchObject({ code: 'printedPart' });
  });
});

it('keeps the first fees of an order whose rest is cancelled later', () => {
  const shop = newShop().do(order('A', [{ sku: 'BOX', quantity: 3 }], { externalId: 'etsy:A' }));
  shop.printPlates('J-0001').do({ type: 'order.ship', id: 'A' }, etsy(10, 0)).advance(DAY_MS);
  shop.do({ type: 'order.refund', id: 'A', line: shop.order('A').lines[0]?.line.id, units: 1 });
  expect(centsOf(shop, 'fees')).toBe(300);
  expect(centsOf(shop.do({ type: 'order.cancel', id: 'A' }), 'fees')).toBe(300);
});

it('takes only bought parts as the usual packaging', () => {
  const shop = newShop();
  const packaging = (...parts: string[]) =>
    settings({ packaging: parts.map((part) => ({ part, quantity: 1 })) });
  expect(shop.refusal(packaging('PT-0001'))).toMatchObject({ code: 'printedPart' });
  expect(shop.refusal(packaging('Carton'))).toMatchObject({ code: 'notFound' });
  expect(settingsOf(shop.do(packaging('Mailer', 'Mailer'))).packaging).toEqual([
    { part: 'Mailer', quantity: 2 },
  ]);
});
