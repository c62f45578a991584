import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import type { CommandInput } from '../commands.ts';
import { fileId } from '../testing/files.ts';
import { centsByKind } from '../testing/ledger.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { rowsOf } from './pick-list.ts';

const J1 = 'J-0001';
/** A plate of four lids costs 2.00. */
const newShop = () => new OrderShop().do({ type: 'settings.edit', hourlyRateCents: 0, powerWatts: 0 });
const lids = (id: string, quantity: number, fields: object = {}) =>
  order(id, [{ fileId: LID, quantity, priceCents: 1_000 }], fields);
const deliver: CommandInput = { type: 'order.deliver', id: 'O' };
const cancel: CommandInput = { type: 'order.cancel', id: 'O' };
const ship = (units: number): CommandInput => ({ type: 'order.ship', id: 'O', lines: [{ line: 1, units }] });
const takeBack = (parts: number, fields: object = {}): CommandInput => ({
  type: 'order.return',
  id: 'O',
  items: [{ item: 0, parts }],
  ...fields,
});
const refund = (fields: object): CommandInput => ({ type: 'order.refund', id: 'O', ...fields });
const ready = (quantity: number, fields?: object) =>
  newShop()
    .do(lids('O', quantity, fields))
    .printPlates(J1, Math.ceil(quantity / 4));
const since =
  (start: number) =>
  ({ at }: { at: number }) =>
    at >= start;

describe('shipping in part', () => {
  it('counts the units that have left, and keeps the rest due', () => {
    const shop = newShop()
      .do(lids('O', 10, { shippingCents: 450 }))
      .printPlates(J1)
      .do({ type: 'order.ship', id: 'O' });
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 4, allocated: 0, deliveredAt: null });
    expect(centsByKind(shop)).toEqual({ sales: 4_450, filament: 200 });
    shop.printPlates(J1, 2).do(deliver);
    expect([shop.order('O').state, shop.stock(), centsByKind(shop)]).toEqual([
      'delivered',
      2,
      { sales: 10_450, filament: 500 },
    ]);
  });

  it('ships only whole units of a product with several parts', () => {
    const kit = product({
      parts: [
        { fileId: LID, quantity: 2 },
        { fileId: BOX, quantity: 1 },
      ],
    });
    const shop = newShop()
      .do(kit, order('O', [{ sku: 'LID', quantity: 2 }]))
      .printPlates(J1);
    expect(shop.refusal({ type: 'order.ship', id: 'O' })).toMatchObject({ code: 'nothingToShip' });
    shop.printPlates('J-0002').do({ type: 'order.ship', id: 'O' });
    expect(shop.order('O')).toMatchObject({ allocated: 2, lines: [{ shippedUnits: 1 }] });
  });

  it('refuses more than is ready, with the numbers', () => {
    expect(ready(4).do(ship(3)).refusal(ship(2))).toEqual({
      code: 'tooManyToShip',
      params: { name: 'lid', asked: 2, most: 1 },
    });
  });

  it('lets a shipped line be repriced, but not resized or removed', () => {
    const shop = ready(4).do(ship(2));
    const edit = (line: object): CommandInput => ({
      type: 'order.edit',
      id: 'O',
      lines: [{ quantity: 4, ...line }],
    });
    for (const line of [{ id: 1, quantity: 5 }, { id: 1, colour: 'Red' }, { fileId: BOX }])
      expect(shop.refusal(edit(line))).toMatchObject({ code: 'lineShipped' });
    expect(centsByKind(shop.do(edit({ id: 1, priceCents: 900 }))).sales).toBe(1_800);
  });

  it('takes packaging and postage once for each parcel, unless it is handed over', () => {
    const shop = ready(4).do(
      { type: 'part.create', id: 'mailer', name: 'Mailer', bought: { stock: 9, priceCents: 30 } },
      { type: 'settings.edit', packaging: [{ part: 'mailer', quantity: 1 }], postageCents: 400 },
      ship(2),
      ship(1),
      { type: 'order.setPostage', id: 'O', postageCents: 250 },
      { ...deliver, handedOver: true },
    );
    expect(centsByKind(shop)).toMatchObject({ packaging: 60, postage: 650 });
    expect(shop.parts.get('mailer')?.bought?.stock).toBe(7);
  });

  it('has the same margin before its parcel leaves as afterwards', () => {
    const shop = ready(4, { shippingCents: 500 }).do(
      { type: 'part.create', id: 'mailer', name: 'Mailer', bought: { stock: 9, priceCents: 30 } },
      { type: 'settings.edit', packaging: [{ part: 'mailer', quantity: 1 }], postageCents: 400 },
    );
    expect([shop.order('O').margin.cents, shop.do(deliver).order('O').margin.cents]).toEqual([3_870, 3_870]);
  });

  it('gives earlier parcels the first usual postage, and not a later one', () => {
    const shop = ready(4).do(deliver, { type: 'settings.edit', postageCents: 400 });
    expect(centsByKind(shop.do({ type: 'settings.edit', postageCents: 500 })).postage).toBe(400);
  });
});

describe('a return', () => {
  it('followed by a cancellation makes no stock, and leaves the sale', () => {
    const shop = ready(8).do(deliver, takeBack(2, { replace: true }), cancel, lids('B', 6));
    expect([shop.stock(), shop.order('B').good, centsByKind(shop).sales]).toEqual([0, 0, 8_000]);
  });

  it('can be refunded instead of replaced', () => {
    const shop = ready(8).do(deliver, takeBack(2, { refundCents: 2_000 }));
    expect(shop.order('O')).toMatchObject({
      state: 'delivered',
      price: { cents: 6_000 },
      cost: { cents: 400 },
    });
    expect(centsByKind(shop.undo())).toEqual({ sales: 8_000, filament: 400 });
  });

  it('takes its cost back to stock with it', () => {
    const shop = ready(4).do(deliver, takeBack(1, { restock: true }));
    expect([shop.stock(), centsByKind(shop).filament]).toEqual([1, 150]);
    expect([shop.undo().stock(), centsByKind(shop).filament]).toEqual([0, 200]);
  });

  it('is replaced at its own cost on its own day, by a parcel with only that part', () => {
    const shop = ready(7)
      .do(deliver)
      .advance(40 * DAY_MS);
    const start = shop.now;
    shop.do(takeBack(1, { replace: true }));
    expect(rowsOf(shop.orders.get('O')!)).toMatchObject([
      { units: 0, items: [{ parts: [{ quantity: 1 }] }] },
    ]);
    expect(centsByKind(shop.do(deliver), since(start))).toEqual({ filament: 50 });
    expect(centsByKind(shop)).toEqual({ sales: 7_000, filament: 400 });
  });

  it('is not replaced by a version that has been condemned since', () => {
    const shop = newShop().do(
      { type: 'part.count', id: 'PT-0001', stock: 10 },
      lids('O', 4),
      deliver,
      takeBack(4, { replace: true }),
    );
    shop.do(plateFile('fixed', { quantity: 4 }), {
      type: 'part.revise',
      id: 'PT-0001',
      plates: [{ fileId: fileId('fixed') }],
      oldPartsGood: false,
    });
    expect([shop.order('O').state, shop.openJobs()]).toMatchObject([
      'open',
      [{ parts: 4, fileId: fileId('fixed') }],
    ]);
    expect([shop.undo().order('O').state, shop.stock()]).toEqual(['ready', 2]);
  });

  it('cannot have more than the customer does', () => {
    expect(ready(4).do(ship(3), takeBack(2)).refusal(takeBack(2))).toEqual({
      code: 'tooManyToReturn',
      params: { name: 'lid', asked: 2, most: 1 },
    });
  });

  it('is what becomes of shipped parts, since a job can no longer reject them', () => {
    const reject = (parts: number): CommandInput => ({
      type: 'job.reject',
      id: J1,
      parts,
      reason: 'Cracked',
    });
    const shop = ready(4).do(ship(3));
    expect(shop.refusal(reject(2))).toMatchObject({ code: 'partsShipped' });
    expect(shop.do(reject(1)).order('O')).toMatchObject({ state: 'open', good: 3 });
  });
});

describe('a refund', () => {
  it('of unshipped units cancels them, and is no negative sale', () => {
    const shop = ready(4).do(ship(3), refund({ line: 1, units: 1 }));
    expect([shop.order('O').state, shop.stock(), centsByKind(shop).sales]).toEqual(['delivered', 1, 3_000]);
    expect([shop.undo().order('O').state, shop.stock()]).toEqual(['ready', 0]);
  });

  it('of every unit cancels the order', () => {
    const shop = ready(4).do(refund({ line: 1, units: 4 }));
    expect([shop.order('O').state, shop.stock()]).toEqual(['cancelled', 4]);
    expect([shop.undo().order('O').state, shop.undo().order('O').state]).toEqual(['ready', 'cancelled']);
  });

  it('counts on its own day', () => {
    const shop = ready(4).do(deliver).advance(DAY_MS);
    const start = shop.now;
    expect(centsByKind(shop.do({ type: 'order.edit', id: 'O', refundedCents: 500 }), since(start))).toEqual({
      sales: -500,
    });
  });

  it('cannot be more than was paid', () => {
    const shop = ready(4).do(deliver, refund({ cents: 3_000 }));
    expect(shop.refusal(takeBack(2, { refundCents: 2_000 }))).toEqual({
      code: 'refundTooHigh',
      params: { askedCents: 2_000, mostCents: 1_000 },
    });
    expect(shop.order('O').returns).toEqual([]);
  });
});

it('undoes only the latest shipment or return', () => {
  const shop = ready(4).do(ship(2));
  const shipping = shop.lastActivity();
  shop.do(takeBack(1));
  expect(shop.refusal({ type: 'activity.undo', id: shipping })).toMatchObject({ code: 'notLatestShipment' });
  expect([shop.undo().undo(shipping).order('O').allocated, centsByKind(shop)]).toEqual([4, {}]);
  expect(shop.undo().order('O').allocated).toBe(2);
});

it("keeps a line's discount on that line, and a store's order at what was paid", () => {
  const lines = [
    { fileId: LID, quantity: 2, priceCents: 500, discountCents: 500 },
    { fileId: BOX, quantity: 1, priceCents: 4_000 },
  ];
  const shop = newShop().do(order('O', lines, { externalId: 'etsy:1' }));
  shop.do({
    type: 'order.edit',
    id: 'O',
    lines: [
      { id: 1, quantity: 3 },
      { id: 2, quantity: 1 },
    ],
  });
  shop.printPlates(J1).printPlates('J-0002').do(deliver);
  expect([1, 2].map((line) => centsByKind(shop, ({ chargedTo }) => chargedTo?.line === line).sales)).toEqual([
    500, 4_000,
  ]);
});

it("keeps a price that was typed on a line when the line's product is undone", () => {
  const shop = newShop().do(order('O', [{ sku: 'LID', quantity: 1 }]), product());
  const creation = shop.lastActivity();
  shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 1, priceCents: 700 }] }).undo(creation);
  expect(shop.orders.get('O')?.lines).toMatchObject([{ product: null, priceCents: 700 }]);
});

describe('editing the lines', () => {
  const lines = [
    { fileId: LID, quantity: 1, priceCents: 1_000 },
    { fileId: BOX, quantity: 1, priceCents: 4_000 },
  ];
  const edit = (...kept: { id: number; quantity: number }[]): CommandInput => ({
    type: 'order.edit',
    id: 'O',
    lines: kept,
  });
  const lid = { id: 1, quantity: 1 };

  it.each([
    [[lid], 900],
    [[lid, { id: 2, quantity: 2 }], 8_500],
  ])("leaves a shipped line its share of the order's discount", (kept, cents) => {
    const shop = newShop()
      .do(order('O', lines, { discountCents: 500 }))
      .printPlates(J1)
      .do(ship(1), edit(...kept));
    expect([centsByKind(shop).sales, shop.order('O').price.cents]).toEqual([900, cents]);
    expect(shop.undo().order('O').price.cents).toBe(4_500);
    expect(shop.undo().order('O').price.cents).toBe(cents);
  });

  it('cancels an order of which only refunded units are left', () => {
    const shop = newShop().do(order('O', lines), refund({ line: 1, units: 1 }), edit(lid));
    expect(shop.order('O').state).toBe('cancelled');
    expect(shop.undo().order('O')).toMatchObject({ state: 'open', lines: { length: 2 } });
    expect(shop.undo().order('O')).toMatchObject({ state: 'cancelled', lines: { length: 1 } });
  });
});
