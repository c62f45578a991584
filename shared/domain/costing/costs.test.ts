import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import type { CommandInput } from '../commands.ts';
import { centsByKind } from '../testing/ledger.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';

const J1 = 'J-0001';
const J2 = 'J-0002';
/** A plate takes 100 g, and so costs 2.00. */
const newShop = () => new OrderShop().do({ type: 'settings.edit', hourlyRateCents: 0, powerWatts: 0 });
const box = (id: string) => order(id, [{ fileId: BOX, quantity: 1, priceCents: 1_000 }]);
const deliver = (id: string): CommandInput => ({ type: 'order.deliver', id });
const count = (stock: number): CommandInput => ({ type: 'part.count', id: 'PT-0001', stock });
const fail = (shop: OrderShop, id: string) =>
  shop.start(id).do({ type: 'job.fail', id, usedMg: 100_000 }).clear();
/** Three lids of 0.50 are in stock. */
const withSpares = () =>
  newShop()
    .do(order('O', [{ fileId: LID, quantity: 1 }]))
    .printPlates(J1);

it.each([false, true])(
  'charges each print once, and a failure to its own order (archived: %s)',
  (isArchived) => {
    const shop = newShop().do(box('A'), box('B'));
    fail(fail(shop, J1), J1).printPlates(J1).do(deliver('A'));
    fail(shop, J2).printPlates(J2).do(deliver('B'));
    if (isArchived) shop.archiveJobs().archiveOrders();
    expect(['A', 'B'].map((id) => shop.order(id).cost.cents)).toEqual([600, 400]);
    expect(centsByKind(shop)).toEqual({ sales: 2_000, filament: 400, writeOffs: 600 });
  },
);

it("follows a correction of a failed print's grams, after delivery", () => {
  const shop = fail(newShop().do(box('A')), J1)
    .printPlates(J1)
    .do(deliver('A'));
  shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ usedMg: 600_000 }] });
  expect([shop.order('A').cost.cents, centsByKind(shop).writeOffs]).toEqual([1_400, 1_200]);
});

it('writes off a short count today, and its undo brings the same lot back', () => {
  const shop = withSpares().advance(DAY_MS);
  const start = shop.now;
  expect(centsByKind(shop.do(count(1)), ({ at }) => at >= start)).toEqual({ writeOffs: 100 });
  expect([centsByKind(shop.undo()), shop.parts.get('PT-0001')?.lots]).toEqual([
    {},
    [{ print: 'P-0001', quantity: 4 }],
  ]);
});

it('takes counted parts for free, and removes those again when the count is undone', () => {
  const shop = withSpares().do(count(5));
  expect(shop.order('O').cost.complete).toBe(false);
  expect([centsByKind(shop.undo()), shop.order('O').cost]).toEqual([{}, { cents: 50, complete: true }]);
});

it('charges parts that are rejected after clearing to their order', () => {
  const shop = withSpares().do({ type: 'order.reject', id: 'O', parts: 1, reason: 'Warped' });
  shop.do({ type: 'job.reject', id: J1, parts: 1, reason: 'Warped' });
  expect([shop.order('O').cost.cents, centsByKind(shop)]).toEqual([150, { writeOffs: 100 }]);
});

it('writes nothing off when a clearing is undone, or parts are merged', () => {
  const shop = withSpares().undo();
  expect([shop.print('P-0001').outputs, shop.parts.get('PT-0001')?.lots]).toEqual([[], []]);
  shop
    .clear()
    .do({ type: 'part.merge', id: 'PT-0002', parts: ['PT-0001'] })
    .undo();
  expect([...shop.parts.values()].flatMap(({ adjustments }) => adjustments)).toEqual([]);
});

it("gives back the other part's stock that an order has taken, when their merge is undone", () => {
  const shop = withSpares().do(box('A'), { type: 'part.merge', id: 'PT-0001', parts: ['PT-0002'] });
  expect(shop.order('A').state).toBe('ready');
  expect([shop.undo().order('A').state, shop.stock(), centsByKind(shop)]).toEqual(['open', 3, {}]);
  expect(shop.openJobs()).toMatchObject([{ order: 'A', part: 'PT-0002', parts: 1 }]);
});

it("scraps a cancelled order's personalised part until the order is reinstated, and discards its spares", () => {
  const shop = newShop().do(
    product({ options: [{ name: 'Name', kind: 'text' }] }),
    order('O', [{ sku: 'LID', quantity: 2, values: [{ option: 'Name', value: 'Ida' }] }]),
    { type: 'order.fill', id: 'O', line: 1, fileId: LID },
  );
  expect(centsByKind(shop.printPlates(J1))).toEqual({ writeOffs: 100 });
  shop.do({ type: 'order.cancel', id: 'O' });
  expect([centsByKind(shop), shop.order('O').cost.cents]).toEqual([{ writeOffs: 200 }, 200]);
  expect([shop.undo().order('O').state, centsByKind(shop)]).toEqual(['ready', { writeOffs: 100 }]);
});

it('ships the oldest lot first, also after a return or an undo has put a younger one back', () => {
  const shop = newShop()
    .do(order('A', [{ fileId: BOX, quantity: 1 }]), order('B', [{ fileId: BOX, quantity: 1 }]))
    .printPlates(J1)
    .printPlates(J2)
    .do({ type: 'print.correct', id: 'P-0002', usage: [{ usedMg: 600_000 }] });
  shop.do({ type: 'job.reject', id: J2, reason: 'Warped' }).undo();
  expect(shop.do(deliver('A')).order('A').cost.cents).toBe(200);
  shop.do(deliver('B'));
  for (const id of ['A', 'B'])
    shop.do({ type: 'order.return', id, items: [{ item: 0, parts: 1 }], restock: true });
  expect(shop.do(box('C'), deliver('C')).order('C').cost.cents).toBe(200);
});

it('logs the undo of a count whose parts an order has taken, so that it can be redone', () => {
  const shop = newShop().do(order('O', [{ fileId: LID, quantity: 2 }]), count(2));
  const counted = shop.lastActivity();
  expect([shop.undo().order('O').state, shop.lastActivity() === counted]).toEqual(['open', false]);
  expect(shop.undo().order('O').state).toBe('ready');
});

it('brings back the lot of the rejection that is undone, not that of an earlier one', () => {
  const shop = newShop()
    .do(order('O', [{ fileId: BOX, quantity: 2 }]))
    .printPlates(J1, 2)
    .do({ type: 'print.correct', id: 'P-0002', usage: [{ usedMg: 600_000 }] });
  const reject: CommandInput = { type: 'order.reject', id: 'O', parts: 1, reason: 'Warped' };
  expect(centsByKind(shop.do(reject, reject).undo())).toEqual({ writeOffs: 200 });
});

it('counts a plate as in progress again when its clearing is undone, after a rejection and its undo', () => {
  const shop = withSpares();
  const cleared = shop.lastActivity();
  shop.do({ type: 'job.reject', id: J1, parts: 1, reason: 'Warped' }).undo().undo(cleared);
  expect(centsByKind(shop)).toEqual({});
});

it('gives each part its own lots back when a merge is undone', () => {
  const shop = withSpares().do(box('A')).printPlates(J2);
  shop.do({ type: 'part.merge', id: 'PT-0001', parts: ['PT-0002'] }).undo();
  expect(shop.do(deliver('A')).order('A').cost.cents).toBe(200);
});
