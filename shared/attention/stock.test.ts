import { expect, it } from 'vitest';
import { order, OrderShop, product } from '../domain/testing/orders.ts';
import { job } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { DAY_MS } from '../lib/time.ts';
import { attentionItems } from './items.ts';
import { formatItem } from './messages.ts';
import { lowStock } from './plan.ts';

const stockRows = (shop: OrderShop) =>
  attentionItems({ shop, statuses: new Map(), health: null, now: shop.now, plan: { stock: lowStock(shop) } })
    .filter(({ kind }) => kind === 'stock')
    .map((item) => Object.values(formatItem(ENGLISH, item)).join(': '));

it('says that the filament that jobs lack is on order, once enough of it is', () => {
  const shop = new OrderShop({ totalMg: 1_000_000, remainingMg: 500_000 }).do(
    job('A', { weightMg: 2_000_000 }),
  );
  const order = (spools: number) => shop.do({ type: 'filament.markOrdered', id: 'F-0001', spools });
  expect(stockRows(order(1)).join()).not.toContain('on order');
  expect(stockRows(order(2)).join()).toContain('on order');
});

it('lists a bought part that the latest deliveries would use up within days', () => {
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { packSize: 50, stock: 90 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 7 }] }),
    { type: 'part.count', id: 'PT-0001', stock: 99 },
    order('A', [{ sku: 'LID', quantity: 10 }]),
  );
  expect(stockRows(shop)).toEqual([]);
  expect(stockRows(shop.do({ type: 'order.deliver', id: 'A' })).join()).toContain('Magnet');
  expect(stockRows(shop.do({ type: 'part.edit', id: 'magnet', bought: { onOrder: 50 } }))).toEqual([]);
  expect(stockRows(shop.undo().advance(8 * DAY_MS))).toEqual([]);
});

it('knows that one large spool on order covers what jobs lack', () => {
  const shop = new OrderShop({ totalMg: 2_500_000, remainingMg: 500_000 }).do(
    job('A', { weightMg: 2_000_000 }),
  );
  expect(stockRows(shop.do({ type: 'filament.markOrdered', id: 'F-0001', spools: 1 })).join()).toContain(
    'on order',
  );
});

it('does not call a bought part filament when both are short', () => {
  const shop = new OrderShop({ totalMg: 1_000_000, remainingMg: 500_000 }).do(
    job('A', { weightMg: 2_000_000 }),
  );
  expect(stockRows(shop).join()).toContain('Not enough filament');
  shop.do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 0 } },
    product({ boughtParts: [{ part: 'magnet', quantity: 7 }] }),
    order('B', [{ sku: 'LID', quantity: 1 }]),
  );
  expect(stockRows(shop).join()).toMatch(/Short of filament and parts.*Magnet/);
});
