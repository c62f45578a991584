/** A disk whose syncs outlast an election but are too short to count as hanging. */
import { expect, it, onTestFinished } from 'vitest';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { startShop } from '../support/shop-processes.ts';
import { fetchAsOwner } from '../support/owner.ts';

const SLOW = {
  NODE_OPTIONS: `--import ${new URL('../support/slow-sync.mjs', import.meta.url).href}`,
  PRINTRAFT_SYNC_MS: '1500',
};

it('a three-node shop survives losing its leader while one follower has a very slow disk', async () => {
  const slow = new Set<number>();
  const shop = await startShop({ env: (number) => (slow.has(number) ? SLOW : {}) });
  onTestFinished(() => shop.stopAll());
  const leader = await shop.waitForLeader();
  const [first = 1, second = 2] = shop.numbers.filter((number) => number !== leader);
  slow.add(first);
  await shop.restart(first);
  await shop.waitForLeader();

  await shop.kill(leader);
  await addPrinterWithRetry(shop.url(second), 'afterwards');
  expect(await (await fetchAsOwner(`${shop.url(second)}/api/v1/printers`)).json()).toMatchObject([
    { id: 'afterwards' },
  ]);
});
