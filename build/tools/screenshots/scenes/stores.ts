/** Connecting an online store. Its answer is stubbed, so no store is asked. */
import type { StoreResult } from '#shared/contract/stores.ts';
import { stubRequest } from './intercept.ts';
import type { Scene } from './scene.ts';

const orders = ['Ada Lovelace', 'Grace Hopper'].map((customer, n) => ({
  ref: String(n),
  number: String(1041 + n),
  customer,
  paidAt: Date.now(),
  lines: [{ title: 'Articulated dragon with folding wings', quantity: 2 }],
}));

const tested = (name: string, answer: StoreResult, shown: string): Scene => ({
  name: `stores-${name}`,
  stage: 'busy',
  screen: 'settings/integrations',
  before: stubRequest('stores', answer),
  async act({ press, field, see }) {
    await press('Connect a store');
    await field('Address').fill('shop.example.com');
    await field('Consumer key').fill('ck_0123456789');
    await field('Consumer secret').fill('cs_0123456789');
    await press('Test connection');
    await see(shown);
  },
});

export const STORES: readonly Scene[] = [
  tested('tested', { ok: true, stores: [], orders, problem: null }, '.store-orders'),
  tested(
    'refused',
    { ok: true, stores: [], orders: [], problem: { code: 'unauthorized', detail: '' } },
    '.form-message p',
  ),
];
