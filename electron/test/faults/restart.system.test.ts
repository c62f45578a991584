/** A restarted workstation serves its previous state, even with no peers running. */
import { expect, it, onTestFinished } from 'vitest';
import { Client } from '../support/load/client.ts';
import { startLoad } from '../support/load/load.ts';
import { idsOf } from '../support/load/reader.ts';
import { printer } from '../support/load/workload.ts';
import { startShop } from '../support/shop-processes.ts';

const WRITES = 2_000;
/** Without peers, a node cannot confirm that its most recent entries were committed. */
const UNCONFIRMED_TAIL = 200;

it('serves requests only after replaying its log', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const load = await startLoad({
    urls: shop.numbers.map((number) => shop.url(number)),
    writers: 32,
    readers: 0,
    nextWrite: (writer, n) => printer(`w${writer}-${n}`),
  });
  await load.waitForAcks(WRITES);
  await load.end();
  await shop.killAll();

  await shop.start(1);
  const client = new Client(shop.url(1));
  onTestFinished(() => client.close());
  const first = await client.call({ method: 'GET', path: '/api/v1/printers?consistency=local' });
  expect(first).toMatchObject({ status: 200 });
  expect(first.kind === 'answered' && idsOf(first.body).length).toBeGreaterThan(WRITES - UNCONFIRMED_TAIL);
});
