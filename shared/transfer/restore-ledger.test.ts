import { expect, it } from 'vitest';
import { suggestionItems } from '../attention/same-part.ts';
import { withoutHistory } from '../contract/full-export.ts';
import { Costs, totalOf } from '../domain/costing/costs.ts';
import type { Order, Part } from '../domain/model.ts';
import { countOf } from '../domain/parts/stock.ts';
import { drain } from '../domain/steps.ts';
import { ledgerViolations, readLedger } from '../domain/testing/ledger-invariants.ts';
import { fileId } from '../domain/testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { ShopFixture } from '../domain/testing/shop-fixture.ts';
import { connected, line } from '../domain/testing/stores.ts';
import { exportShop } from './export.ts';
import { planFileSteps } from './import-file.ts';

type Mutable<T> = { -readonly [K in keyof T]: Mutable<T[K]> };
type File = Mutable<{ parts: Part[]; orders: Order[] }>;

/** Imports a shop's export into a new shop, whose ledger must add up without an adjustment. */
function imported(shop: OrderShop, edit: (file: File) => unknown = () => null) {
  const file = JSON.parse(drain(withoutHistory([...exportShop(shop)].join('')))) as File;
  edit(file);
  const into = new ShopFixture();
  const plan = drain(planFileSteps('everything', JSON.stringify(file), into));
  expect(plan.errors).toEqual([]);
  into.do(...plan.commands);
  expect([ledgerViolations(into), readLedger(into).adjustments]).toEqual([[], 0]);
  return { into, plan };
}

/** A has shipped 6 of 10 lids at 0.50, and taken 2 back. B has 1 set aside, and C has been refunded. */
function sellingShop(): OrderShop {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { priceCents: 10, stock: 99 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 2 }] }),
    order('A', [{ sku: 'LID', quantity: 10 }], { shippingCents: 490 }),
  );
  const back = { type: 'order.return', id: 'A', items: [{ item: 0, parts: 1 }] } as const;
  return shop.printPlates('J-0001', 3).do(
    {
      type: 'order.ship',
      id: 'A',
      lines: [{ line: 1, units: 6 }],
      postageCents: 300,
      trackingNumber: 'T1',
    },
    { ...back, items: [...back.items], replace: true, reason: 'Cracked' },
    { ...back, items: [...back.items], restock: true, refundCents: 500 },
    order('B', [{ sku: 'LID', quantity: 1 }]),
    order('C', [{ sku: 'LID', quantity: 3 }]),
    { type: 'order.refund', id: 'C', line: 1, units: 3 },
  );
}

const stockValue = (shop: ShopFixture, part = 'PT-0001') =>
  totalOf(new Costs(shop).costOfLots(shop.parts.get(part)?.lots ?? []));

const amounts = (shop: ShopFixture) =>
  readLedger(shop)
    .entries.filter(({ kind }) => kind !== 'writeOffs')
    .map(({ at, kind, millicents, chargedTo }) => ({ at, kind, millicents, chargedTo }));

it('keeps shipments, returns, refunds and the parts on hand, with what they have cost', () => {
  const shop = sellingShop();
  const { into } = imported(shop);
  expect(amounts(into)).toEqual(amounts(shop));
  expect(stockValue(into)).toBe(7 * 50_000);
  for (const { id, state, items, refunds } of shop.orders.values())
    expect(into.orders.get(id)).toMatchObject({
      state,
      refunds,
      items: items.map(({ allocated, shipped, replacements }) => ({ allocated, shipped, replacements })),
    });
  expect(into.orders.get('A')).toMatchObject({
    shipments: [{ trackingNumber: 'T1' }],
    returns: [{ reason: 'Cracked' }, { restock: true }],
  });
  expect(ledgerViolations(into.do({ type: 'order.deliver', id: 'A' }))).toEqual([]);
});

it('keeps a price that was entered after the shipment', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: {} },
    product({ boughtParts: [{ part: 'magnet', quantity: 1 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 1 },
    order('A', [{ sku: 'LID', quantity: 1 }]),
    { type: 'order.deliver', id: 'A' },
    { type: 'part.edit', id: 'magnet', bought: { priceCents: 10 } },
    { type: 'part.edit', id: 'magnet', bought: { priceCents: 99 } },
  );
  expect(amounts(imported(shop).into)).toContainEqual(
    expect.objectContaining({ kind: 'boughtParts', millicents: 10_000 }),
  );
});

it('keeps the value of parts from more prints than a command can list', () => {
  const shop = new OrderShop({ priceCents: 20_000, totalMg: 20_000_000, remainingMg: 20_000_000 });
  shop.do(order('A', [{ fileId: BOX, quantity: 102 }])).printPlates('J-0001', 102);
  const { into } = imported(shop);
  expect([into.orders.get('A')?.state, stockValue(into, 'PT-0002')]).toEqual(['ready', 102 * 100_000]);
});

it('takes a part with years of adjustments', () => {
  const adjustment = { at: 1, cause: 'activity/1', chargedTo: null, lots: [] };
  const { into } = imported(sellingShop(), ({ parts: [lid] }) => {
    lid!.adjustments = Array.from({ length: 2_000 }, () => adjustment);
  });
  expect(stockValue(into)).toBe(7 * 50_000);
});

it.each<[string, (file: File) => unknown]>([
  ['more stock', ({ parts: [lid] }) => (lid!.stock[0]!.quantity = 50)],
  ['no lots', ({ parts: [lid] }) => (lid!.lots = [])],
  ['a negative lot', ({ parts: [lid] }) => (lid!.lots[0]!.quantity = -5)],
  ['stock of a condemned version', ({ parts: [lid] }) => (lid!.supersededBy = 'PT-0002')],
  ['other totals', ({ orders: [a] }) => Object.assign(a!.items[0]!, { shipped: [], replacements: 40 })],
  ['a shipment with too many lots', ({ orders: [a] }) => (a!.shipments[0]!.items[0]!.lots[0]!.quantity = 90)],
  [
    'a return at another cost',
    ({ orders: [a] }) => (a!.returns[1]!.items[0]!.lots[0]!.unitCost!.filament = 9e6),
  ],
])('fits the lots and totals of a file that was edited to have %s', (_, edit) => {
  expect(imported(sellingShop(), edit).into.orders.size).toBe(3);
});

it.each<[string, (order: Mutable<Order>) => unknown]>([
  ['more units shipped than ordered', ({ lines }) => (lines[0]!.quantity = 5)],
  ['more set aside than due', ({ items }) => (items[0]!.allocated[0]!.quantity = 6)],
  ['more returned than shipped', ({ returns }) => (returns[1]!.items[0]!.parts[0]!.quantity = 6)],
  ['a return without a shipment', (edited) => (edited.shipments = [])],
  ['a shipment of an unknown line', ({ shipments }) => (shipments[0]!.lines[0]!.line = 9)],
  [
    'a shipment of an unknown item',
    ({ shipments }) => shipments[0]!.items.push({ ...shipments[0]!.items[0]!, item: 9 }),
  ],
  ['a repeated line', ({ lines }) => lines.push(lines[0]!)],
  ['a delivery that is incomplete', (edited) => (edited.state = 'delivered')],
])('leaves out an order with %s, and says so', (_, edit) => {
  const { into, plan } = imported(sellingShop(), ({ orders: [a] }) => edit(a!));
  expect([...into.orders.keys()]).toEqual(['B', 'C']);
  expect(JSON.stringify(plan.warnings)).toContain('do not match its lines');
});

it('keeps stock from orders while it awaits the version question, even before its files are added', () => {
  const fixed = { id: 'PT-0001', fileId: fileId('fixed') };
  const { into } = imported(
    new OrderShop().do(
      plateFile('fixed', { quantity: 4 }),
      product(),
      { type: 'part.count', id: 'PT-0001', stock: 4 },
      { type: 'part.setPlate', ...fixed, replaces: { fileId: LID } },
      order('A', [{ sku: 'LID', quantity: 2 }]),
    ),
  );
  const held = () => [countOf(into.parts.get('PT-0001')?.stock ?? []), into.orders.get('A')?.state];
  expect(held()).toEqual([4, 'open']);
  into.do({ type: 'part.count', id: 'PT-0001', stock: 5 }, plateFile('fixed', { quantity: 4 }));
  expect(held()).toEqual([5, 'open']);
  expect(suggestionItems(into)).toMatchObject([{ id: 'samePart/PT-0001/replaced' }]);
  into.do({ type: 'part.setPlate', ...fixed, sameShape: true });
  expect(held()).toEqual([3, 'ready']);
});

it('leaves out an order that has been refunded more than its price, and says why', () => {
  const shop = new OrderShop().do(product(), order('O', [{ sku: 'LID', quantity: 2 }]));
  const file = JSON.parse([...exportShop(shop)].join('')) as File;
  file.orders[0]?.refunds.push({ at: shop.now, line: null, units: 0, cents: 900_000 });
  const plan = drain(planFileSteps('everything', JSON.stringify(file), new ShopFixture()));
  expect(JSON.stringify(plan.warnings)).toContain('belowRefunded');
  expect(plan.commands.map(({ type }) => type)).not.toContain('order.import');
});

it('keeps a refund that was made before the last units were cancelled', () => {
  const shop = new OrderShop().do(
    product(),
    order('O', [{ sku: 'LID', quantity: 2 }]),
    { type: 'order.refund', id: 'O', cents: 300 },
    { type: 'order.refund', id: 'O', line: 1, units: 2 },
  );
  expect(imported(shop).into.orders.get('O')?.refunds).toEqual(shop.orders.get('O')?.refunds);
});

it("keeps an order's work, its accepted quote and the names of its attachments", () => {
  const drawing = { id: fileId('drawing'), name: 'drawing.pdf' };
  const fields = {
    quote: true,
    terms: 'Cash',
    work: [{ name: 'Design', priceCents: 4_500 }],
    attachments: [drawing],
  };
  const shop = new OrderShop().do(
    product(),
    { type: 'file.attach', ...drawing, sizeBytes: 1, holder: 'node-1' },
    order('O', [{ sku: 'LID', quantity: 2 }], fields),
    { type: 'order.accept', id: 'O' },
  );
  const { work, terms, attachments, acceptedQuote } = shop.order('O');
  expect(imported(shop).into.orders.get('O')).toMatchObject({ work, terms, attachments, acceptedQuote });
});

it("brings a return of which a store's refund has left only one part to be replaced", () => {
  const { shop, sync } = connected();
  const id = 'O-0001';
  sync('paid', [line('LID', 4)])
    .printPlates('J-0001')
    .do(
      { type: 'order.ship', id },
      { type: 'order.return', id, items: [{ item: 0, parts: 2 }], replace: true },
    );
  sync('paid', [line('LID', 3)]);
  expect(imported(shop).into.orders.get(id)).toMatchObject({
    state: 'open',
    items: [{ replacements: 1 }],
    returns: [{ replace: true }, { replace: false }],
  });
});
