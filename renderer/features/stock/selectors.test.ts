import { expect, it } from 'vitest';
import { stockLevels } from '#shared/domain/inventory/levels.ts';
import type { Part } from '#shared/domain/model.ts';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { countsFor, findStock, type StockFilter, stockRows } from './selectors.ts';

const shop = new OrderShop().do(
  { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 20 } },
  { type: 'part.create', id: 'screw', name: 'Screw', bought: { retired: true } },
  product({ sku: 'JAR-1', colours: ['Red', 'No. 5'], boughtParts: [{ part: 'magnet', quantity: 1 }] }),
  { type: 'part.count', id: 'PT-0001', colour: 'Pink', stock: 9 },
  { type: 'part.count', id: 'PT-0001', colour: 'Red', stock: 5 },
  order('O', [{ sku: 'JAR-1', colour: 'Red', quantity: 5 }]),
);

const find = (filter: Partial<StockFilter>) =>
  findStock(shop, stockRows(shop), {
    search: '',
    showsAll: false,
    order: { column: 'name', descending: false },
    ...filter,
  }).map(({ part, level }) => `${part.name} ${level.onHand}`);

it('lists printed and bought parts by colour, and unused ones only on request', () => {
  expect(find({})).toEqual(['lid 9', 'lid 5', 'Magnet 20']);
  expect(find({ showsAll: true })).toEqual(['box 0', 'lid 9', 'lid 5', 'Magnet 20', 'Screw 0']);
  expect(find({ order: { column: 'available', descending: true } })).toEqual(['Magnet 20', 'lid 9', 'lid 5']);
});

it("finds any part by its name or colour, and a product's parts by its SKU", () => {
  expect(find({ search: 'BOX' })).toEqual(['box 0']);
  expect(find({ search: 'lid red' })).toEqual(['lid 5']);
  expect(find({ search: 'jar-1' })).toEqual(['lid 9', 'lid 5', 'Magnet 20']);
});

it('offers to count each colour that is sold, sliced or on hand, once', () => {
  const lid = shop.parts.get('PT-0001') as Part;
  const counts = countsFor(shop, lid, stockLevels(shop)(lid));
  expect(counts.map(({ colours, onHand }) => `${onHand} ${colours[0]?.colour}`)).toEqual([
    '5 Red',
    '0 No. 5',
    '0 #000000',
    '9 Pink',
  ]);
  expect(counts.filter(({ field }) => field.includes('.'))).toEqual([]);
});
