import { expect, it } from 'vitest';
import { countOf } from '../parts/stock.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { order, OrderShop, product } from '../testing/orders.ts';

const count = (stock: number, fields: object = {}) =>
  ({ type: 'part.count', id: 'PT-0001', stock, includesAllocated: true, ...fields }) as const;

/** 8 lids are on hand. 3 are set aside for an urgent order and 3 for another. */
const lidShop = () =>
  new OrderShop()
    .do(product(), order('late', [{ sku: 'LID', quantity: 3 }]))
    .do(order('urgent', [{ sku: 'LID', quantity: 3 }], { priority: 1 }))
    .printPlates('J-0002')
    .printPlates('J-0001');

/** The free parts, and those of the urgent order and of the other. */
function shelfOf(shop: OrderShop): number[] {
  expect(ledgerViolations(shop)).toEqual([]);
  const allocated = (id: string) => countOf(shop.order(id).items[0]?.allocated ?? []);
  return [shop.stock(), allocated('urgent'), allocated('late')];
}

it('counts only the free parts, unless told otherwise', () => {
  expect(shelfOf(lidShop().do({ type: 'part.count', id: 'PT-0001', stock: 8 }))).toEqual([8, 3, 3]);
  expect(shelfOf(lidShop().do(count(8)))).toEqual([2, 3, 3]);
  expect(shelfOf(lidShop().do(count(9)))).toEqual([3, 3, 3]);
});

it('takes missing parts from the free ones, and then from the least urgent order, which prints them again', () => {
  const shop = lidShop().do(count(4));
  expect(shelfOf(shop)).toEqual([0, 3, 1]);
  expect([shop.order('urgent').state, shop.order('late').state]).toEqual(['ready', 'open']);
  expect(shop.openJobs()).toMatchObject([{ order: 'late' }]);
});

it('undoes and redoes a count that took parts from an order, even if none were free', () => {
  const shop = lidShop().do(count(4));
  expect(shelfOf(shop.undo())).toEqual([2, 3, 3]);
  expect(shop.openJobs()).toEqual([]);
  expect(shelfOf(shop.undo())).toEqual([0, 3, 1]);
  expect(shelfOf(shop.do(count(2)))).toEqual([0, 2, 0]);
  expect(shelfOf(shop.undo())).toEqual([0, 3, 1]);
});

it('leaves the set-aside parts of another colour alone', () => {
  const shop = lidShop().do(count(1, { colour: 'Red' }));
  expect(shop.stockByColour()).toEqual({ 'PLA/black': 2, 'PLA/red': 1 });
  expect(shelfOf(shop.do(count(0, { colour: 'Red' })))).toEqual([2, 3, 3]);
});
