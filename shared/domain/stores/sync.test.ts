import { expect, it } from 'vitest';
import { RECENT_ORDERS } from '../state/archive-append.ts';
import { order, OrderShop, product } from '../testing/orders.ts';
import type { StoreLine, StoreOrder } from './schema.ts';

const secret = { id: 'store.key', keyId: '0'.repeat(64), ciphertext: 'A'.repeat(64) };

const line = (sku: string, quantity: number): StoreLine => ({
  key: sku,
  sku,
  listing: null,
  title: sku,
  options: [],
  personalised: false,
  quantity,
  shipped: 0,
  priceCents: 500,
});

function connected() {
  const shop = new OrderShop().do(
    product(),
    {
      type: 'store.save',
      id: 'S',
      settings: {},
      connection: { kind: 'woocommerce', url: 'https://shop.example', secret },
    },
    { type: 'store.report', id: 'S', secretName: secret.id, earlier: [] },
  );
  const paidAt = shop.now;
  const sync = (status: StoreOrder['status'], lines: StoreLine[] = []) =>
    shop.do({
      type: 'order.sync',
      store: 'S',
      order: { ref: '7', number: '7', status, modifiedAt: shop.now, paidAt, customer: 'Ada', lines },
    });
  return { shop, sync };
}

it('brings back an archived order that the store reinstates, and does not make it twice', () => {
  const { shop, sync } = connected();
  sync('paid', [line('LID', 8)]);
  sync('cancelled');
  for (let n = 0; n <= RECENT_ORDERS; n += 1)
    shop.do(order(`other-${n}`, [{ sku: 'X', quantity: 1 }]), { type: 'order.cancel', id: `other-${n}` });
  expect(shop.orders.has('O-0001')).toBe(false);
  sync('paid', [line('LID', 8)]);
  expect(shop.order('O-0001').state).toBe('open');
  expect(shop.openJobs()).toMatchObject([{ order: 'O-0001', parts: 8 }]);
});

it('tells a person about printed parts of a cancelled order, until that is dismissed', () => {
  const { shop, sync } = connected();
  sync('paid', [line('LID', 4)])
    .printPlates('J-0001')
    .do({ type: 'store.told', id: 'O-0001' });
  expect(shop.order('O-0001')).toMatchObject({ state: 'ready', source: { told: true } });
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
