/** A shop with a connected store, whose one order a test reports. */
import type { StoreLine, StoreOrder } from '../stores/schema.ts';
import { OrderShop, product } from './orders.ts';

const secret = { id: 'store.key', keyId: '0'.repeat(64), ciphertext: 'A'.repeat(64) };

export const line = (sku: string, quantity: number): StoreLine => ({
  key: sku,
  sku,
  listing: null,
  title: sku,
  values: [],
  quantity,
  shipped: 0,
  priceCents: 500,
});

export function connected() {
  const shop = new OrderShop().do(
    product(),
    {
      type: 'store.save',
      id: 'S',
      settings: {},
      connection: { kind: 'woocommerce', url: 'https://shop.example', secret },
    },
    { type: 'store.report', id: 'S', secretName: secret.id, preexistingOrderRefs: [] },
  );
  const paidAt = shop.now;
  const sync = (status: StoreOrder['status'], lines: StoreLine[] = [], fields: Partial<StoreOrder> = {}) =>
    shop.do({
      type: 'order.sync',
      store: 'S',
      order: {
        ref: '7',
        number: '7',
        status,
        modifiedAt: shop.now,
        paidAt,
        customer: 'Ada',
        lines,
        ...fields,
      },
    });
  return { shop, sync };
}
