import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import type { CommandInput } from '../commands.ts';
import type { Change } from '../model.ts';
import { type LedgerStep, ledgerViolations, readLedger } from './ledger-invariants.ts';
import { order, OrderShop, product } from './orders.ts';

/** A plate of 4 lids for 2.00, of which 3 were shipped yesterday. */
const shipped = () =>
  new OrderShop()
    .do(product(), order('A', [{ sku: 'LID', quantity: 3 }]))
    .printPlates('J-0001')
    .do({ type: 'order.deliver', id: 'A' })
    .advance(DAY_MS);

const numbersOf = (violations: readonly string[]) => violations.map((text) => Number(/\d/.exec(text)?.[0]));

function violatedBy(command: CommandInput, kind: LedgerStep['kind']) {
  const shop = shipped();
  const before = readLedger(shop);
  return numbersOf(ledgerViolations(shop.do(command), { before, at: shop.now, kind }));
}

function violatedWith(table: 'parts' | 'orders', id: string, damage: (shop: OrderShop) => object) {
  const shop = shipped();
  shop.commit([{ table, id, entity: { ...shop[table].get(id), ...damage(shop) } } as Change], []);
  return numbersOf(ledgerViolations(shop));
}

it('finds nothing wrong with a sound shop, also once it is archived', () => {
  expect(ledgerViolations(shipped())).toEqual([]);
  expect(ledgerViolations(shipped().archiveJobs().archiveOrders())).toEqual([]);
});

it('finds lots that have vanished, and parts set aside that are not due', () => {
  expect(violatedWith('parts', 'PT-0001', () => ({ lots: [] }))).toEqual([1, 2]);
  const overfilled = (shop: OrderShop) => ({
    items: shop.orders.get('A')?.items.map((item) => ({ ...item, allocated: item.shipped })),
  });
  expect(violatedWith('orders', 'A', overfilled)).toEqual([2, 3]);
});

it('allows an adjustment only outside a move, and a change to the past only in a correction', () => {
  const count = { type: 'part.count', id: 'PT-0001', stock: 0 } as const;
  expect(violatedBy(count, 'event')).toEqual([]);
  expect(violatedBy(count, 'move')).toEqual([4]);
  const postage = { type: 'order.setPostage', id: 'A', postageCents: 300 } as const;
  expect(violatedBy(postage, 'correction')).toEqual([]);
  expect(violatedBy(postage, 'event')).toEqual([5]);
});
