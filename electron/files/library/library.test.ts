import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it } from 'vitest';
import type { InternalCommand } from '#shared/domain/commands.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Unavailable, UnknownOutcome } from '../../api/workstation-interface.ts';
import { binaryStlOf, box, meshXml, modelXml, threeMfOf } from '../models/testing/models.ts';
import { samplePath } from '../slicer/testing/files.ts';
import { CHUNK_BYTES } from './peers.ts';
import { gcode, sha256 } from './testing/gcode.ts';
import { TestShop } from './testing/test-shop.ts';

/** Two chunks, and too small for a thread of its own. */
const BYTES = gcode('lid', 1.5 * CHUNK_BYTES);
const ID = sha256(BYTES);
const BOX = readFileSync(samplePath('parts-box.gcode.3mf'));

type Node = Awaited<ReturnType<TestShop['start']>>;
let shop: TestShop;
let a: Node;
beforeEach(async () => {
  shop = new TestShop();
  a = await shop.start('a');
});

/** Changes one byte and keeps the size. */
const damage = ({ directory }: Node, name = ID) => writeFile(join(directory, name), '!', { flag: 'r+' });

async function storeOnThree(): Promise<readonly [Node, Node]> {
  const b = await shop.start('b');
  await a.add(BYTES);
  const c = await shop.start('c');
  await c.replicator.reconcile();
  expect(shop.holdersOf(ID)).toEqual(['a', 'b', 'c']);
  return [b, c];
}

describe('a model', () => {
  const MODEL = binaryStlOf(box(30, 20, 10));

  it('is copied for a slicer on a workstation that has to fetch it, unless that is cancelled', async () => {
    const { id } = await a.add(MODEL);
    const b = await shop.start('b');
    const path = join(b.directory, 'copy');
    await expect(b.library.writeGeometry(id, path, AS_DRAWN, AbortSignal.abort('stop'))).rejects.toBe('stop');
    await b.library.writeGeometry(id, path, AS_DRAWN, new AbortController().signal);
    expect(readFileSync(path).toString('latin1', 0, 9)).toBe('PrintRaft');
    await expect(b.library.openGcode(id, 1)).rejects.toMatchObject({ code: 'notSliced' });
  });

  it('that an earlier release stored is read again for what it loses', async () => {
    const pause = { 'Metadata/custom_gcode_per_layer.xml': '<layer type="1"/>' };
    const project = threeMfOf(modelXml(`<object id="1">${meshXml(box(30, 20, 10))}</object>`), pause);
    const { file } = await a.library.add('old.3mf', Readable.from([project]), {
      register: ({ metadata, ...added }) => {
        const mesh = { sizeMm: [30, 20, 10], triangles: 12, isOpen: false, loses: 'unread' as const };
        return { type: 'file.add', ...added, metadata: { ...metadata, mesh } };
      },
    });
    await a.replicator.reconcile();
    expect(shop.files.get(file.id)?.mesh?.loses).toBe('pauses');
  });

  it("is refused as a printer's file", async () => {
    await expect(a.library.inspect('a', Readable.from([MODEL]), 1)).rejects.toMatchObject({
      code: 'notSliced',
    });
  });
});

it('the file of an archived order is kept, served and copied to a new workstation', async () => {
  const { id } = await a.add(binaryStlOf(box(30, 20, 10)));
  const oneOff = (name: string) => order(name, [{ sku: 'NONE', quantity: 1 }]);
  shop.do(oneOff('O'), { type: 'order.fill', id: 'O', line: 1, fileId: id, material: 'PLA' });
  shop.do({ type: 'order.cancel', id: 'O' });
  for (let n = 0; n < RECENT_ORDERS; n += 1) shop.do(oneOff(`x${n}`), { type: 'order.cancel', id: `x${n}` });
  expect([shop.files.size, shop.archivedFiles.size]).toEqual([0, 1]);
  const names = await a.names();
  await a.replicator.reconcile();
  await a.library.collect(id);
  const b = await shop.start('b');
  await b.replicator.reconcile();
  expect([(await a.names()).sort(), (await b.names()).sort()]).toEqual([names.sort(), names]);
  expect([await b.served(id), shop.holdersOf(id), shop.files.size]).toEqual([id, ['a', 'b'], 0]);
});

describe('adding', () => {
  it('waits for a second copy, and skips a peer that has no space', async () => {
    const b = await shop.start('b');
    const c = await shop.start('c');
    b.disk.freeBytes = b.disk.floorBytes;
    expect((await a.add(BYTES)).holders).toEqual(['a', 'c']);
    expect([await b.names(), await c.onDisk(ID)]).toEqual([[], ID]);
  });

  it('accepts a single copy if the peer goes away', async () => {
    await shop.start('b');
    shop.onRead(() => void shop.network.online.delete('b'));
    expect((await a.add(BYTES)).holders).toEqual(['a']);
  });

  it('creates one file from concurrent uploads of the same bytes', async () => {
    await Promise.all([a.add(BYTES), a.add(BYTES), a.replicator.reconcile()]);
    expect([await a.names(), shop.archive.activity.length]).toEqual([[ID], 1]);
  });

  it('stops at the free-space floor and keeps nothing', async () => {
    a.disk.freeBytes = a.disk.floorBytes + 1_000;
    await expect(a.add(BYTES)).rejects.toMatchObject({ code: 'diskFull' });
    expect([await a.names(), shop.files.size]).toEqual([[], 0]);
  });

  it('keeps nothing if the majority is lost during the upload', async () => {
    a.ports.submit = () => Promise.reject(new Unavailable());
    await expect(a.add(BOX)).rejects.toThrow(Unavailable);
    expect(await a.names()).toEqual([]);
  });
});

describe('garbage collection', () => {
  it.each([true, false])('waits until an unknown outcome is settled (applied: %s)', async (isApplied) => {
    const delayed: InternalCommand[] = [];
    a.ports.submit = (command) => {
      delayed.push(command);
      return Promise.reject(new UnknownOutcome());
    };
    await expect(a.add(BYTES)).rejects.toThrow(UnknownOutcome);
    a.ports.submit = () => Promise.reject(new Unavailable());
    await expect(a.add(BYTES)).rejects.toThrow(Unavailable);
    await a.replicator.reconcile();
    expect(await a.names()).toEqual([ID]);

    a.ports.submit = (command) =>
      Promise.resolve(shop.do(...(isApplied ? delayed.splice(0) : [])).try(command));
    await a.replicator.reconcile();
    await a.replicator.reconcile();
    expect([await a.names(), shop.holdersOf(ID)]).toEqual(isApplied ? [[ID], ['a']] : [[], []]);
  });

  it('removes a deleted file with its thumbnails, and nothing else', async () => {
    const { id } = await a.add(BOX);
    await a.add(BYTES);
    await writeFile(join(a.directory, 'notes.txt'), '');
    shop.do({ type: 'file.delete', id });
    await a.replicator.reconcile();
    expect((await a.names()).toSorted()).toEqual([ID, 'notes.txt']);
  });
});

describe('fetching', () => {
  it('serves contents and thumbnails on a workstation that has no quota', async () => {
    const { id, thumbnails } = await a.add(BOX);
    const b = await shop.start('b');
    b.ports.quotaBytes = 0;
    expect(sha256((await b.library.openThumbnail(id, 2)).bytes)).toBe(thumbnails[1]?.hash);
    await b.replicator.reconcile();
    expect(await b.names()).toHaveLength(thumbnails.length);
    expect(await b.served(id)).toBe(id);
  });

  it("fetches every plate of an open job's part before newer files", async () => {
    const files = [await a.add(BYTES), await a.add(gcode('lid for an XL')), await a.add(gcode('other'))];
    const wanted = files.slice(0, 2).map(({ id }) => id);
    shop.do(
      { type: 'part.create', name: 'Lid', plates: wanted.map((fileId) => ({ fileId })) },
      { type: 'job.create', fileId: ID, material: 'PLA', weightMg: 1_000 },
    );
    const b = await shop.start('b');
    await b.replicator.reconcile();
    const c = await shop.start('c');
    c.ports.quotaBytes = sumBy(files.slice(0, 2), 'sizeBytes');
    await c.replicator.reconcile();
    expect(files.map(({ id }) => id).filter((id) => shop.holdersOf(id).includes('c'))).toEqual(wanted);
  });

  it('resumes an interrupted transfer after a restart', async () => {
    const { id } = await a.add(gcode('lid', 10 * CHUNK_BYTES));
    const b = await shop.start('b');
    shop.onRead((offset) => offset < 8 * CHUNK_BYTES);
    await expect(b.served(id)).rejects.toMatchObject({ code: 'fileUnavailable' });
    await b.library.stop();

    const restarted = await shop.start('b', b.directory);
    const chunks: number[] = [];
    shop.onRead((offset) => chunks.push(offset / CHUNK_BYTES));
    expect(await restarted.served(id)).toBe(id);
    expect([chunks, await restarted.names()]).toEqual([[8, 9, 10], [id]]);
  });

  it('starts over if the earlier part is damaged', async () => {
    await a.add(BYTES);
    const b = await shop.start('b');
    await writeFile(join(b.directory, `${ID}.part`), 'garbage');
    expect(await b.served(ID)).toBe(ID);
  });
});

describe('a damaged copy', () => {
  it('is replaced before it is served', async () => {
    const [b] = await storeOnThree();
    await Promise.all([damage(a), damage(b)]);
    expect([await a.served(ID), await a.onDisk(ID)]).toEqual([ID, ID]);
  });

  it('is neither copied nor counted, and adding the file again repairs it', async () => {
    await a.add(BYTES);
    await damage(a);
    const b = await shop.start('b');
    await expect(b.served(ID)).rejects.toMatchObject({ code: 'fileUnavailable' });
    await expect.poll(a.names).toEqual([]);
    await a.replicator.reconcile();
    expect([await b.names(), shop.holdersOf(ID)]).toEqual([[], []]);
    expect((await b.add(BYTES)).holders).toEqual(['b', 'a']);
  });

  it('is found and replaced in the background, like a missing one', async () => {
    const [b] = await storeOnThree();
    await Promise.all([damage(a), rm(b.directory, { recursive: true })]);
    await a.replicator.scrub();
    for (const { replicator } of [a, b]) await replicator.reconcile();
    expect([await a.onDisk(ID), await b.onDisk(ID), shop.holdersOf(ID)]).toEqual([ID, ID, ['a', 'b', 'c']]);
  });
});

describe('eviction', () => {
  it('leaves two copies when all workstations evict at once', async () => {
    const nodes = [a, ...(await storeOnThree())];
    for (const { ports } of nodes) ports.quotaBytes = 0;
    await Promise.all(nodes.map(({ replicator }) => replicator.reconcile()));
    expect(shop.holdersOf(ID)).toHaveLength(2);
    expect((await Promise.all(nodes.map(({ names }) => names()))).flat()).toEqual([ID, ID]);
  });

  it('does not fetch a file again to scan it', async () => {
    a.ports.submit = (command) =>
      command.type === 'file.scan' ? Promise.reject(new Unavailable()) : Promise.resolve(shop.try(command));
    const b = await shop.start('b');
    await a.add(BYTES);
    await (await shop.start('c')).library.hold(shop.files.get(ID)!);
    b.ports.quotaBytes = 0;
    await b.replicator.reconcile();
    expect([shop.holdersOf(ID), await b.names()]).toEqual([['a', 'c'], []]);
  });

  it('does not rely on a damaged copy', async () => {
    const [b] = await storeOnThree();
    await damage(b);
    a.ports.quotaBytes = 0;
    await a.replicator.reconcile();
    expect(await a.names()).toEqual([ID]);
  });

  it('does not rely on a removed workstation, and forgets it', async () => {
    await storeOnThree();
    shop.members.delete('c');
    a.ports.quotaBytes = 0;
    await a.replicator.reconcile();
    expect([await a.names(), shop.holdersOf(ID)]).toEqual([[ID], ['a', 'b']]);
  });
});
