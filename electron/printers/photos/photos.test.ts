import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Picture } from '#shared/contract/print-files.ts';
import { CONNECTED_SETUP, reportsOf } from '#shared/domain/testing/connected.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ChannelNetwork } from '../../cluster/transport/testing/channels.ts';
import { PhotoStore } from './photo-store.ts';
import { Photos } from './photos.ts';

const ID = 'P-0001';
const jpeg = (size: number) => Buffer.concat([Buffer.of(0xff, 0xd8, 0xff)], size);
const PHOTO = jpeg(200_000).fill('photo', 3);
const plenty = () => Promise.resolve(Infinity);

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'printraft-photos-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

/** Workstation `a` reads the camera of a printer that has begun a print. */
async function setUp() {
  const shop = new ShopFixture().advance(3_600_000).do(...CONNECTED_SETUP);
  const network = new ChannelNetwork();
  const folder = await newFolder();
  const capture = vi.fn((): Promise<Picture | null> => Promise.resolve({ type: 'image/jpeg', bytes: PHOTO }));
  const errors: unknown[] = [];
  const start = (self: string) =>
    new Photos({
      shop: () => shop,
      store: new PhotoStore(join(folder, self), 1e6, plenty),
      channel: network.open(self),
      submit: (command) => Promise.resolve(shop.do(command)).then(notify),
      now: () => shop.now,
      readsCamera: () => self === 'a',
      capture,
      onError: (error) => errors.push(error),
    });
  const nodes = [start('a'), start('b')] as const;
  function notify() {
    for (const node of nodes) node.changed(shop.print(ID));
  }
  const begin = () => shop.advance(60_000).do(reportsOf(shop, 'P1').run(true));
  const end = (outcome = 'done') => shop.advance(60_000).do(reportsOf(shop, 'P1').run(false, { outcome }));
  begin();
  return { shop, network, folder, nodes, capture, errors, start, notify, begin, end };
}

describe('Photos', () => {
  it.each(['done', 'failed', 'cancelled'])(
    'keeps one photo of a print that is %s, on every workstation',
    async (outcome) => {
      const { shop, network, folder, capture, errors, start, notify, end } = await setUp();
      notify();
      end(outcome);
      notify();
      notify();
      await expect.poll(() => readdir(join(folder, 'b'))).toEqual([expect.stringMatching(/jpg$/)]);
      network.online.delete('a');
      expect(PHOTO.equals((await start('c').read(shop.print(ID)))!)).toBe(true);
      expect([capture.mock.calls.length, errors]).toEqual([1, []]);
    },
  );

  it.each<[string, (world: Awaited<ReturnType<typeof setUp>>) => unknown]>([
    ['it ended long ago', ({ shop }) => shop.advance(3_600_000)],
    [
      'its plate has been cleared',
      ({ shop }) =>
        shop.do({ type: 'printer.clear', id: 'P1', after: shop.printer('P1').connection?.lastPrint }),
    ],
    ['another print has begun', ({ begin }) => begin()],
  ])('takes none if %s', async (_, meanwhile) => {
    const world = await setUp();
    world.end();
    meanwhile(world);
    world.notify();
    expect(world.capture).not.toHaveBeenCalled();
  });

  it('has no photo if the only workstation with a copy is off', async () => {
    const { shop, nodes, end } = await setUp();
    end().do({ type: 'print.photo', print: ID, at: 1 });
    expect(await nodes[1].read(shop.print(ID))).toBeNull();
  });
});

describe('Photos on a self-clearing printer', () => {
  /** `report` tells of the share that is left. The camera's picture shows that of the report before. */
  async function setUpEjecting() {
    const world = await setUp();
    const { shop, nodes, capture } = world;
    shop.do({ type: 'printer.edit', id: 'P1', selfClearing: true });
    let shown = 1;
    capture.mockImplementation(() =>
      Promise.resolve({ type: 'image/jpeg', bytes: jpeg(10).fill(shown * 100, 3) }),
    );
    async function report(...shares: number[]) {
      for (const left of shares) {
        shown = left;
        nodes[0].follow(shop.print(ID), left);
        await turn();
      }
    }
    const photo = async () => (await nodes[0].read(shop.print(ID)))?.at(-1);
    return { ...world, report, photo };
  }

  it('keeps the last shot that a later report shows to be from before the ejection', async () => {
    const { report, photo, capture } = await setUpEjecting();
    await report(0.9, 0.5, 0.4, 0.2, 0.15, 0.05, 0.05, 0);
    await expect.poll(photo).toBe(20);
    expect(capture).toHaveBeenCalledTimes(3);
  });

  it('keeps one if the ending is the first sign of the ejection', async () => {
    const { report, photo, end, notify } = await setUpEjecting();
    await report(0.5, 0.4);
    end();
    notify();
    await expect.poll(photo).toBe(50);
  });

  it('takes none of what may be the empty plate', async () => {
    const { report, capture, end, notify } = await setUpEjecting();
    await report(0.9, 0);
    end();
    notify();
    expect(capture).not.toHaveBeenCalled();
  });

  it('shows a failure as it ended', async () => {
    const { report, photo, end, notify } = await setUpEjecting();
    await report(0.5, 0.4);
    end('failed');
    notify();
    await expect.poll(photo).toBe(40);
  });
});

describe('PhotoStore', () => {
  const key = (at: number) => ({ print: `P-${100 - at}`, at });

  it('deletes the oldest photos beyond its quota, also after a restart', async () => {
    const folder = await newFolder();
    const open = () => new PhotoStore(folder, 350, plenty);
    const store = open();
    await Promise.all([9, 10, 11].map((at) => store.write(key(at), jpeg(100))));
    expect([await open().write(key(12), jpeg(100)), await open().write(key(8), jpeg(100))]).toEqual([
      true,
      false,
    ]);
    const photos = await Promise.all([8, 9, 10, 11, 12].map((at) => store.read(key(at))));
    expect(photos.map(Boolean)).toEqual([false, false, true, true, true]);
  });

  it('leaves a nearly full disk alone', async () => {
    const store = new PhotoStore(await newFolder(), 1e9, () => Promise.resolve(1e8));
    expect([await store.write(key(1), jpeg(100)), await store.read(key(1))]).toEqual([false, null]);
  });
});
