/** An online store, polled by real workstations. */
import { expect, it, onTestFinished } from 'vitest';
import type { Order } from '#shared/domain/model.ts';
import { PERSONAL, WooStore } from '../../stores/testing/woo-store.ts';
import { findLeaks, readFiles, sendAsOwner } from '../support/canary.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

const COUNT = 180;

it('takes over each order once although the leader dies meanwhile, and leaks nothing', async () => {
  const store = await WooStore.start();
  const shop = await startShop({ env: () => store.env });
  onTestFinished(() => shop.stopAll());
  const leader = await shop.waitForLeader();
  const survivor = shop.url((leader % 3) + 1);
  const plain = { ...store.connection, url: store.connection.url.replace('https', 'http') };
  expect((await sendAsOwner(survivor, 'POST', '/stores', plain)).status).toBe(400);
  const line = { name: 'Vase', sku: 'VASE', quantity: 3, texts: { Note: '1 Secret Lane' } };
  const paidAt = Date.now() + 60_000;
  const [first = 0] = Array.from({ length: COUNT }, () => store.place([line], { paidAt }));
  const orders = async () => {
    const response = await fetchAsOwner(`${survivor}/api/v2/orders?limit=200&consistency=local`);
    return ((await response.json()) as { items: Order[] }).items;
  };

  const response = await sendAsOwner(survivor, 'POST', '/stores', store.connection);
  const answer = await response.text();
  expect(response.status).toBe(201);
  await until('the first orders', async () => (await orders()).length > 0);
  await shop.kill(leader);
  store.refund(first, 0, 1);
  const isComplete = (all: Order[]) =>
    all.length >= COUNT && all.some(({ lines }) => lines[0]?.quantity === 2);
  await until('all orders and the refund', async () => isComplete(await orders()), 60_000);
  expect((await orders()).map(({ externalId }) => externalId).sort()).toEqual(
    [...store.orders.keys()].map((id) => `woocommerce:${id}`),
  );

  await shop.killAll();
  const places = {
    ...(await readFiles(shop.root)),
    answer,
    output: [1, 2, 3].map((n) => shop.stderr(n)).join(),
  };
  const { key, secret } = store.connection;
  expect(findLeaks({ key, secret }, places)).toEqual([]);
  expect(Object.keys(places).filter((name) => PERSONAL.test(places[name as 'answer']))).toEqual([]);
  expect(findLeaks({ customer: 'Ada Lovelace' }, places)).not.toEqual([]);
});
