import { describe, expect, it } from 'vitest';
import { migrated } from '../testing/migrated.ts';
import { TO_FORMAT_14 } from './migration.ts';

const black = (quantity: number) => ({
  material: 'PLA',
  colours: [{ colour: 'Black', hex: null }],
  quantity,
});
const cost = (cents: number) => ({ millicents: cents * 1_000, gaps: 0 });
const clip = (stock = 0, fields: object = {}) => ({
  id: 'clip',
  stock: stock > 0 ? [black(stock)] : [],
  ...fields,
});
const LINE = { id: 1, quantity: 8, priceCents: 1_000, sku: null, product: null };

/** 8 clips for 80.00, delivered at 100. */
const order = (id: string, fields: object = {}, item: object = {}) => ({
  id,
  state: 'delivered',
  createdAt: 1,
  deliveredAt: 100,
  lines: [LINE],
  items: [{ part: 'clip', line: 1, material: 'PLA', wanted: 8, held: [black(8)], jobs: [`J${id}`], ...item }],
  ...fields,
});

const print = (id: string, collectedAt: number | null, good: number, job = 'JA') => ({
  id,
  job,
  startedAt: 1,
  collectedAt,
  bookedCost: cost(100),
  booked: good > 0 ? { part: 'clip', job, parts: black(good), gone: 0 } : null,
});

const lot = (id: string | null, quantity: number) => ({ print: id, quantity });
const shipping = (...lots: object[]) => ({ shipments: [{ items: [{ lots }] }] });

describe('lots', () => {
  it('gives the oldest prints to the oldest deliveries, then to stock, and writes off the rest', () => {
    const shop = migrated(
      TO_FORMAT_14,
      { parts: [clip(3)], orders: [order('B', { deliveredAt: 200 })], prints: [print('P2', 20, 12)] },
      { orders: [order('A')], prints: [print('P1', 10, 12)] },
    );
    expect(shop.get('orders', 'A')).toMatchObject(shipping(lot('P1', 8)));
    expect(shop.get('orders', 'B')).toMatchObject(shipping(lot('P1', 4), lot('P2', 4)));
    expect(shop.get('parts', 'clip')).toMatchObject({ lots: [lot('P2', 3)], hasHistory: true });
    expect(shop.get('prints', 'P2')).toMatchObject({ outputs: [{ received: { at: 20, quantity: 7 } }] });
  });

  it('takes what no print had made by the delivery as counted', () => {
    const prints = [print('P1', 10, 5), print('P2', 150, 4)];
    const shop = migrated(TO_FORMAT_14, { parts: [clip(4)], orders: [order('A')], prints });
    expect(shop.get('orders', 'A')).toMatchObject(shipping(lot(null, 3), lot('P1', 5)));
    expect(shop.get('parts', 'clip')).toMatchObject({ lots: [lot('P2', 4)] });
  });

  it('counts the parts that are set aside, those of a merged part, and only the latest version of a record', () => {
    const open = order('A', { state: 'open', deliveredAt: null }, { held: [black(5)] });
    const parts = [clip(0, { mergedInto: 'new' }), clip(1, { id: 'new' })];
    const shop = migrated(
      TO_FORMAT_14,
      { parts, orders: [open] },
      { orders: [order('A')], prints: [print('P1', 10, 12), print('P1', 10, 6)] },
    );
    expect(shop.get('parts', 'new')).toMatchObject({ lots: [lot('P1', 6)] });
    expect(shop.rows('orders')).toMatchObject([{ items: [{ allocated: [black(5)] }], shipments: [] }]);
  });

  it("charges a cleared failure to its job's line, and leaves an uncleared one in progress", () => {
    const prints = [print('P1', 10, 0), print('P2', null, 0)];
    const shop = migrated(TO_FORMAT_14, { parts: [clip()], prints }, { orders: [order('A')] });
    expect(shop.rows('prints')).toMatchObject([
      { outputs: [{ received: { at: 10, quantity: 0, chargedTo: { order: 'A', line: 1 } } }] },
      { outputs: [] },
    ]);
  });

  it('scraps the stock of a version whose parts are no good', () => {
    const shop = migrated(TO_FORMAT_14, {
      parts: [clip(4, { supersededBy: 'v2' })],
      prints: [print('P1', 10, 4)],
    });
    expect(shop.get('parts', 'clip')).toMatchObject({ stock: [], scrapped: [black(4)], lots: [] });
    expect(shop.get('prints', 'P1')).toMatchObject({ outputs: [{ received: { quantity: 0 } }] });
  });

  it("keeps an export's average costs", () => {
    const parts = [clip(2, { printed: 10, printCost: cost(500) })];
    const orders = [order('A', {}, { fixedCost: { ...cost(320), parts: 8 } })];
    const shop = migrated(TO_FORMAT_14, { parts, orders }, {}, { isExport: true });
    expect(shop.get('parts', 'clip')).toMatchObject({ lots: [{ unitCost: { filament: 50_000 } }] });
    expect(shop.get('orders', 'A')).toMatchObject(shipping({ unitCost: { filament: 40_000 } }));
  });
});

describe('orders', () => {
  const migrate = (old: object) =>
    migrated(TO_FORMAT_14, { parts: [clip()], orders: [old] }).rows('orders')[0];

  it('ships a delivery with its bought parts and charges, and refunds on its day', () => {
    const old = order('A', {
      lines: [{ ...LINE, boughtParts: [{ part: 'magnet', quantity: 2 }] }],
      deliveredParts: [{ part: 'magnet', unitMillicents: 10_000 }],
      fixedCharges: { labour: [{ line: 1, cents: 400 }], feeCents: 250 },
      refundedCents: 500,
    });
    const boughtParts = [{ part: 'magnet', quantity: 16, unitMillicents: 10_000 }];
    expect(migrate(old)).toMatchObject({
      items: [{ allocated: [], shipped: [black(8)], replacements: 0 }],
      shipments: [{ at: 100, feeCents: 250, lines: [{ units: 8, boughtParts, labourCents: 400 }] }],
      refunds: [{ at: 100, cents: 500 }],
      needsCheck: false,
    });
  });

  it.each([
    ['its fixed cost', { fixedCost: { ...cost(300), parts: 6 } }],
    ['its latest rejection', {}],
  ])("tells by %s what a reopened order's customer has", (_, item) => {
    const rejects = [{ item: 0, parts: [black(2)], reason: 'Warped' }];
    expect(migrate(order('A', { state: 'open', rejects }, { held: [black(7)], ...item }))).toMatchObject({
      items: [{ allocated: [black(1)], shipped: [black(8)], replacements: 2 }],
      returns: [{ number: 2, items: [{ parts: [black(2)] }], replace: true, reason: 'Warped' }],
      needsCheck: true,
    });
  });

  it('refunds all that an order cancelled after its delivery has sold, even a line without a product', () => {
    const lines = [LINE, { ...LINE, id: 2, quantity: 1, sku: 'NEW' }];
    expect(migrate(order('A', { state: 'cancelled', lines }, { held: [] }))).toMatchObject({
      shipments: [{ lines: [{ units: 8 }, { units: 1 }] }],
      refunds: [{ at: 100, cents: 9_000 }],
      needsCheck: true,
    });
  });

  it('brings back from the archive only the orders to check', () => {
    const cancelled = (id: string, fields: object = {}) =>
      order(id, { state: 'cancelled', ...fields }, { held: [] });
    const orders = [cancelled('A'), cancelled('B', { deliveredAt: null }), cancelled('C'), order('D')];
    const shop = migrated(TO_FORMAT_14, { orders: [cancelled('C')] }, { orders });
    expect(shop.rows('orders')).toMatchObject(['C', 'A'].map((id) => ({ id, needsCheck: true })));
    expect(shop.archived('orders')).toHaveLength(4);
  });
});

describe('activities', () => {
  const open = order('open', { state: 'open', deliveredAt: null });
  function migrate(id: string, before: object | null, after: object) {
    const activity = [{ id: '1', changes: [{ table: 'orders', id, before, after }] }];
    const shop = migrated(TO_FORMAT_14, { orders: [order('A'), open] }, { orders: [order('old')], activity });
    return { activity: shop.get('activity', '1'), shipments: shop.get('orders', id)?.['shipments'] };
  }

  it("makes the undo of a recent delivery remove the order's shipment", () => {
    const { activity, shipments } = migrate('A', { deliveredAt: null }, { deliveredAt: 100 });
    const changes = [{ table: 'orders', id: 'A', before: { shipments: [] }, after: { shipments } }];
    expect(activity).toEqual({ id: '1', changes });
  });

  it.each([
    ['an archived delivery', 'old', { deliveredAt: null }, { deliveredAt: 100 }],
    ['a second delivery', 'A', { deliveredAt: 50 }, { deliveredAt: 100 }],
    ['a refund', 'open', { refundedCents: 0 }, { refundedCents: 500 }],
    ['the rejection of delivered parts', 'A', { rejects: [] }, { rejects: [{}] }],
    ['the cancellation of a delivered order', 'A', { state: 'open' }, { state: 'cancelled' }],
  ])('keeps %s as it was logged, without an undo', (_, id, before, after) => {
    expect(migrate(id, before, after).activity).toMatchObject({
      converted: true,
      changes: [{ before, after }],
    });
  });

  it.each([
    [{ rejects: [] }, { rejects: [{}] }],
    [{ state: 'open' }, { state: 'cancelled' }],
  ])('keeps the undo of %o for an order that was never delivered', (before, after) => {
    expect(migrate('open', before, after).activity).not.toHaveProperty('converted');
  });
});
