import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../lib/time.ts';
import { order } from '../testing/orders.ts';
import { PEOPLE, SUBMITTER } from '../testing/people.ts';
import type { Order } from '../orders/schema.ts';
import { connected, line } from '../testing/stores.ts';

it('brings back an archived order that the store reinstates, even if its reference was edited', () => {
  const { shop, sync } = connected();
  sync('paid', [line('LID', 8)]);
  sync('cancelled');
  shop.do({ type: 'order.edit', id: 'O-0001', externalId: 'Invoice 12' });
  expect(shop.archiveOrders().orders.has('O-0001')).toBe(false);
  sync('paid', [line('LID', 8)]);
  expect(shop.order('O-0001').state).toBe('open');
  expect(shop.openJobs()).toMatchObject([{ order: 'O-0001', parts: 8 }]);
});

it('follows a line whose units have each got their own text', () => {
  const { shop, sync } = connected();
  const tags = { ...line('LID', 2), values: [{ option: 'Personalization', value: 'Emma, Liam' }] };
  const lines = () =>
    shop
      .order('O-0001')
      .lines.map(({ line: ordered }) => [ordered.quantity, ordered.values[0]?.value, ordered.priceCents]);
  sync('paid', [tags]).do({
    type: 'order.edit',
    id: 'O-0001',
    lines: [{ id: 1, quantity: 2, texts: 'oneEach' }],
  });
  sync('paid', [{ ...tags, priceCents: 400 }]);
  expect(lines()).toEqual([
    [1, 'Emma', 400],
    [1, 'Liam', 400],
  ]);
});

it('keeps orders apart however often a number is repeated', () => {
  const { shop, sync } = connected();
  for (const n of [1, 2, 3, 1, 2, 3]) sync('paid', [line('LID', n)], { ref: String(n) });
  expect(Array.from(shop.orders.values(), ({ lines }) => lines[0]?.quantity)).toEqual([1, 2, 3]);
});

it('does not take a new order for one with its number that came from a file long before', () => {
  const { shop, sync } = connected();
  shop.do(order('old', [{ sku: 'LID', quantity: 4 }], { externalId: 'woocommerce:7' }));
  shop
    .printPlates('J-0001')
    .do({ type: 'order.deliver', id: 'old' })
    .advance(2 * DAY_MS);
  sync('paid', [line('LID', 8)], { placedAt: shop.now });
  expect(shop.openJobs()).toMatchObject([{ parts: 8 }]);
});

it("ignores what was read too early, but not what follows a correction of the store's clock", () => {
  const { shop, sync } = connected();
  shop.advance(DAY_MS);
  sync('paid', [line('LID', 4)], { modifiedAt: shop.now + HOUR_MS });
  sync('cancelled', [], { modifiedAt: shop.now - HOUR_MS });
  expect(shop.order('O-0001').state).toBe('open');
  sync('cancelled');
  expect(shop.order('O-0001').state).toBe('cancelled');
});

it('says so if an order cannot be read once it is reinstated', () => {
  const { shop, sync } = connected();
  sync('paid', [line('LID', 4)]);
  sync('cancelled');
  sync('unreadable');
  expect(shop.stores.get('S')?.notices).toMatchObject([{ reason: 'unreadable' }]);
});

it('tells a person about printed parts of a cancelled order, until that is dismissed', () => {
  const { shop, sync } = connected();
  sync('paid', [line('LID', 4)])
    .printPlates('J-0001')
    .do({ type: 'store.markWrittenBack', id: 'O-0001' });
  expect(shop.order('O-0001')).toMatchObject({ state: 'ready', source: { readyWrittenBack: true } });
  expect(sync('cancelled').stores.get('S')?.notices).toMatchObject([{ order: 'O-0001', reason: 'printed' }]);
  expect(shop.do({ type: 'store.dismiss', store: 'S', notices: 'printed' }).stores.get('S')?.notices).toEqual(
    [],
  );
});

it('leaves out an ignored item, and keeps the orders of a store that is removed, but not its key', () => {
  const { shop, sync } = connected();
  shop.do({ type: 'store.ignore', sku: 'GIFT' });
  sync('paid', [line('GIFT', 1), line('LID', 2)]).do({ type: 'store.remove', id: 'S' });
  expect(shop.order('O-0001').lines).toMatchObject([{ line: { sku: 'LID' } }]);
  expect(shop.secrets.size).toBe(0);
});

it("leaves alone a submitter's order that has the number from an earlier version", () => {
  const { shop, sync } = connected();
  shop.do(...PEOPLE, order('theirs', [{ sku: 'LID', quantity: 4 }], { externalId: 'woocommerce:7' }));
  const theirs = { ...(shop.orders.get('theirs') as Order), submittedBy: SUBMITTER.id };
  shop.commit([{ table: 'orders', id: 'theirs', entity: theirs }]);
  sync('paid', [line('LID', 8)]);
  sync('paid', [line('LID', 8)]);
  expect([...shop.orders.values()]).toMatchObject([theirs, { submittedBy: null, lines: [{ quantity: 8 }] }]);
});
