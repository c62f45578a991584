/** The first workstation to start has no leader to learn the commit index from. */
import { expect, it } from 'vitest';
import { openShop, type TestCluster } from './testing/cluster.ts';
import { addPrinter } from './testing/node.ts';

const IDS = ['a', 'b', 'c'];

async function withOneChange(): Promise<TestCluster> {
  const shop = await openShop();
  const leader = await shop.ready();
  await shop.settled(shop.node(leader).running.submit(addPrinter('MK4S')));
  await shop.until('all have it', () => IDS.every((id) => shop.node(id).running.shop.printers.size === 1));
  return shop;
}

it('shows the last change when restarted without peers', async () => {
  const shop = await withOneChange();
  await Promise.all(IDS.map((id) => shop.stop(id)));
  for (const id of IDS) {
    await shop.start(id);
    await shop.run(100);
    expect(shop.node(id).running.shop.printers.size).toBe(1);
    await shop.stop(id);
  }
});

it('persists the commit index soon after the last change, with one write per node', async () => {
  const shop = await withOneChange();
  let writes = 0;
  for (const { storage } of IDS.map((id) => shop.node(id))) {
    const append = storage.append.bind(storage);
    storage.append = (batch) => {
      writes += 1;
      return append(batch);
    };
  }
  await shop.run(1_500);
  for (const { storage, running } of IDS.map((id) => shop.node(id)))
    expect(storage.hardState.commit).toBe(running.appliedIndex);
  await shop.run(10_000);
  expect(writes).toBe(IDS.length);
});
