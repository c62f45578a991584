import { describe, expect, it } from 'vitest';
import { DivergedError, ForkedError, NotApplied } from '../errors.ts';
import { FORKED_MESSAGE, SPLIT_MESSAGE } from './status.ts';
import { openShop, type TestCluster } from '../testing/cluster.ts';
import { addPrinter } from '../testing/node.ts';

const CHECKPOINT_INTERVAL = 8;
const MODEL = 'MK4';

/** Starts a shop with the given nodes and one printer. */
async function shopOf(ids: readonly string[]): Promise<TestCluster> {
  const shop = await openShop({ digestEntries: CHECKPOINT_INTERVAL }, [...ids]);
  await shop.ready();
  await shop.settled(shop.node('a').running.submit(addPrinter(MODEL)));
  await shop.run(500);
  return shop;
}

/** Changes the printer model in a node's log without breaking checksums, as faulty memory would. */
async function corruptLog(shop: TestCluster, id: string, model: string): Promise<void> {
  await shop.stop(id);
  const { storage } = shop.node(id);
  storage.entries = storage.entries.map((entry) =>
    entry.payload.kind === 'command'
      ? { ...entry, payload: { ...entry.payload, data: entry.payload.data.replace(MODEL, model) } }
      : entry,
  );
}

/**
 * Writes until all nodes have passed the next checkpoint.
 * @returns the result of each write
 */
async function write(shop: TestCluster, from: string, times = CHECKPOINT_INTERVAL): Promise<unknown[]> {
  const results: unknown[] = [];
  for (let n = 0; n < times; n++)
    results.push(await shop.settled(shop.node(from).running.submit(addPrinter(`model ${n}`))));
  await shop.run(500);
  return results;
}

describe('a diverged replica', () => {
  it('stops at the next checkpoint while the others continue', async () => {
    const shop = await shopOf(['a', 'b', 'c']);
    await corruptLog(shop, 'b', 'MINI');
    await shop.start('b');
    await write(shop, 'a');
    expect(shop.node('b').fatal).toBeInstanceOf(DivergedError);
    const results = await write(shop, 'a');
    expect(results).toEqual(results.map(() => expect.objectContaining({ ok: true }) as unknown));
    for (const id of ['a', 'c']) expect(shop.node(id).fatal).toBeNull();
  });

  it('gives way to the majority even if it was the leader', async () => {
    const shop = await shopOf(['a', 'b', 'c']);
    const leader = shop.leader() ?? 'a';
    await shop.stop(leader);
    for (const id of shop.followers()) await corruptLog(shop, id, 'MINI');
    for (const id of ['a', 'b', 'c']) await shop.start(id);
    await shop.ready();
    const writer = ['a', 'b', 'c'].find((id) => id !== leader) ?? 'a';
    await write(shop, writer);
    expect(shop.node(leader).fatal).toBeInstanceOf(DivergedError);
    expect(await write(shop, writer, 1)).toMatchObject([{ ok: true }]);
  });

  it('resyncs from its peers after its data is discarded', async () => {
    const shop = await shopOf(['a', 'b', 'c']);
    await corruptLog(shop, 'b', 'MINI');
    await shop.start('b');
    await write(shop, 'a');
    const { storage } = shop.node('b');
    await shop.stop('b');
    storage.entries = [];
    storage.damaged = true;
    await shop.start('b');
    await write(shop, 'a', 2 * CHECKPOINT_INTERVAL);
    expect(shop.node('b').fatal).toBeNull();
    expect(shop.node('b').printers(MODEL)).toBe(1);
    const digests = ['a', 'b', 'c'].map((id) => shop.node(id).running.status().digest);
    expect(new Set(digests).size).toBe(1);
  });
});

describe('replicas with conflicting digests', () => {
  it('reject writes and report a split until one digest has a majority', async () => {
    const shop = await shopOf(['a', 'b', 'c']);
    await corruptLog(shop, 'b', 'MINI');
    await shop.stop('c');
    await shop.start('b');
    await shop.ready();
    const results = await write(shop, 'a');
    const last = results.at(-1);
    expect(last).toBeInstanceOf(NotApplied);
    expect((last as NotApplied).message).toContain(SPLIT_MESSAGE);
    for (const id of ['a', 'b']) {
      expect(shop.node(id).running.status().split).toBe(true);
      expect(shop.node(id).running.shop.printers.size).toBeGreaterThan(0);
      expect(await shop.settled(shop.node(id).running.barrier())).toBeUndefined();
    }
    await shop.start('c');
    await shop.until('a majority', () => shop.node('b').fatal !== null);
    expect(shop.node('b').fatal).toBeInstanceOf(DivergedError);
    await shop.ready();
    expect(await write(shop, 'a', 1)).toMatchObject([{ ok: true }]);
  });

  it('reject writes forwarded by a follower that has not detected the split', async () => {
    const shop = await shopOf(['a', 'b', 'c']);
    await corruptLog(shop, 'b', 'MINI');
    await shop.stop('c');
    await shop.start('b');
    const leader = await shop.ready();
    const [follower = ''] = shop.followers();
    shop.intercept((_from, to, message) => (message.type === 'digest' && to === follower ? 'lose' : 'pass'));
    const results = await write(shop, follower);
    expect(shop.node(leader).running.status().split).toBe(true);
    expect(shop.node(follower).running.status().split).toBe(false);
    expect(results.at(-1)).toBeInstanceOf(Error);
  });
});

it('a replica with entries lost elsewhere to a disk restore reports it without a majority, and stops for a resync with one', async () => {
  const shop = await openShop({ digestEntries: CHECKPOINT_INTERVAL });
  const holder = await shop.ready();
  const [restored = '', offline = ''] = shop.followers();
  const { hardState, entries } = shop.node(restored).storage;
  await shop.stop(offline);
  await write(shop, holder);
  for (const id of [holder, restored]) await shop.stop(id);
  Object.assign(shop.node(restored).storage, { hardState, entries });
  for (const id of [restored, offline]) await shop.start(id);
  await shop.ready();
  await write(shop, offline);
  await shop.stop(restored);
  await shop.run(2_000);
  await shop.start(holder);
  const { running } = shop.node(holder);
  await shop.run(3_000);
  expect(shop.leader()).toBeNull();
  expect(running.status()).toMatchObject({ diverged: [offline], reachableVoters: 1 });
  expect(shop.node(offline).running.status().diverged).toEqual([holder]);

  await shop.start(restored);
  await shop.until('the fork is detected', () => shop.node(holder).fatal !== null);
  expect(shop.node(holder).fatal).toBeInstanceOf(ForkedError);
  await expect(running.barrier()).rejects.toThrow(FORKED_MESSAGE);
  expect(running.shop.printers.size).toBe(CHECKPOINT_INTERVAL);
  expect(await write(shop, offline, 1)).toMatchObject([{ ok: true }]);
});

it('reports no divergence across snapshots and restarts', async () => {
  const shop = await openShop({ digestEntries: CHECKPOINT_INTERVAL, snapshotCommands: 20 });
  await shop.ready();
  for (let round = 0; round < 4; round++) {
    await write(shop, 'a');
    await shop.stop('c');
    await write(shop, 'a');
    await shop.start('c');
    await shop.run(1_000);
  }
  for (const id of ['a', 'b', 'c']) {
    expect(shop.node(id).fatal).toBeNull();
    expect(shop.node(id).running.status()).toMatchObject({ split: false, forked: false });
  }
});
