import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Unavailable } from '../../api/workstation-interface.ts';
import { listDirectory } from '../../platform/files.ts';
import { samplePath } from '../slicer/testing/files.ts';
import { buildProfile } from '../usage/profile.ts';
import { Scanner } from '../usage/scanner.ts';
import { encodeProfile } from '../usage/stored.ts';
import { profileName, thumbnailBlob } from './blobs.ts';
import { gcode, sha256 } from './testing/gcode.ts';
import { TestShop } from './testing/test-shop.ts';

const BYTES = Buffer.from('G28\nM83\nG1 X1 E40\nG1 X2 E2\nM84\n');
const ID = sha256(BYTES);
const PROFILE = buildProfile(BYTES);
const BOX = readFileSync(samplePath('parts-box.gcode.3mf'));

let shop: TestShop;
let a: Awaited<ReturnType<TestShop['start']>>;
beforeEach(async () => {
  shop = new TestShop();
  a = await shop.start('a');
});

describe('usage profiles', () => {
  it('fetches the file, replaces a damaged profile, keeps the new one and deletes it with the file', async () => {
    await a.add(BYTES);
    const b = await shop.start('b');
    await writeFile(join(b.directory, profileName(ID, 1)), '{"version":');
    expect(await b.library.usageProfile(ID, 1)).toEqual(PROFILE);

    shop.network.online.delete('a');
    await rm(join(b.directory, ID));
    expect(await b.library.usageProfile(ID, 1)).toEqual(PROFILE);

    shop.do({ type: 'file.delete', id: ID });
    await b.replicator.reconcile();
    expect(await listDirectory(b.directory)).toEqual([]);
  });

  it('has none for an unknown file or plate, or for a damaged copy, and remembers none of that', async () => {
    await a.add(BYTES);
    await rm(join(a.directory, profileName(ID, 1)));
    await writeFile(join(a.directory, ID), BYTES.toString().replace('E40', 'E90'));
    const asked = [
      a.library.usageProfile('0'.repeat(64), 1),
      a.library.usageProfile(ID, 2),
      a.library.usageProfile(ID, 1),
    ];
    expect(await Promise.all(asked)).toEqual([null, null, null]);
    expect(await listDirectory(a.directory)).toEqual([]);
  });

  it('opens the contents meanwhile, and gives up when the library stops', async () => {
    const { id } = await a.add(gcode('large', 300_000));
    await rm(join(a.directory, profileName(id, 1)), { force: true });
    const profile = a.library.usageProfile(id, 1);
    expect(await a.served(id)).toBe(id);
    await a.library.stop();
    expect(await profile).toBeNull();
  });
});

describe('scanning', () => {
  const heights = (id: string) => shop.files.get(id)?.plates.map(({ scan }) => scan?.heightMm);
  /** Adds a file whose scan is lost, as when its workstation stops. */
  async function addUnscanned(bytes: Buffer) {
    const { submit } = a.ports;
    a.ports.submit = (command) =>
      command.type === 'file.scan' ? Promise.reject(new Unavailable()) : submit(command);
    const file = await a.add(bytes);
    a.ports.submit = submit;
    return file;
  }

  it('answers an upload with every plate scanned, and keeps their profiles', async () => {
    const { id, plates } = await a.add(BOX);
    expect(plates.map(({ scan }) => scan?.heightMm)).toEqual([31.2, 7.2]);
    expect(await listDirectory(a.directory)).toEqual(
      expect.arrayContaining([1, 2].map((n) => profileName(id, n))),
    );
  });

  it('is made up for by any workstation that has the file', async () => {
    const b = await shop.start('b');
    const { id } = await addUnscanned(BOX);
    expect(heights(id)).toEqual([undefined, undefined]);
    shop.network.online.delete('a');
    await b.replicator.reconcile();
    expect(heights(id)).toEqual([31.2, 7.2]);
  });

  it('ends with an unknown height if it fails', async () => {
    const { id } = await addUnscanned(BOX);
    vi.spyOn(Scanner.prototype, 'write').mockImplementationOnce(() => {
      throw Object.assign(new Error('EIO'), { syscall: 'read' });
    });
    await a.replicator.reconcile();
    expect(heights(id)).toEqual([null, 7.2]);
  });

  it("gives a printer's own file the figures of its moves", async () => {
    const looped = readFileSync(samplePath('spacer.gcode'), 'utf8').repeat(2);
    const { plate } = await a.library.inspect('spacer', Readable.from([Buffer.from(looped)]), null);
    expect(plate?.scan).toMatchObject({ heightMm: 3.9, repeats: 2 });
  });
});

describe('drawing', () => {
  const WALL = Buffer.from('G28\nM83\nG1 X0 Y0 Z0.6\nG1 X20 E1\nG1 Z0.8\nG1 X0 E1\nM84\n');
  const id = sha256(WALL);
  const blobs = () => [
    id,
    ...(shop.files.get(id)?.thumbnails ?? []).map((thumbnail) => thumbnailBlob(id, thumbnail).name),
  ];

  it('gives a plate a picture, which reaches a peer that had the file before', async () => {
    const b = await shop.start('b');
    const { submit } = a.ports;
    a.ports.submit = async (command) => {
      if (command.type === 'file.scan') await vi.waitFor(() => expect(shop.holdersOf(id)).toContain('b'));
      return submit(command);
    };
    expect((await a.add(WALL)).plates).toMatchObject([{ thumbnail: true }]);
    const picture = await a.library.openThumbnail(id, 1);
    await b.replicator.reconcile();
    shop.network.online.delete('a');
    expect(await b.library.openThumbnail(id)).toEqual(picture);
  });

  it('keeps a picture that waits for its commit', async () => {
    const { submit } = a.ports;
    let collecting: Promise<unknown> | undefined;
    a.ports.submit = async (command) => {
      if (command.type === 'file.scan' && command.thumbnails) {
        collecting = a.library.copies.collect(id);
        await Promise.race([collecting, sleep(100)]);
      }
      return submit(command);
    };
    await a.add(WALL);
    await collecting;
    expect(blobs()).toHaveLength(2);
    expect((await a.names()).sort()).toEqual(blobs());
  });

  it('deletes a picture that came second', async () => {
    const first = { plateIndex: 1, type: 'image/png', hash: 'f'.repeat(64), sizeBytes: 1 } as const;
    const { submit } = a.ports;
    a.ports.submit = (command) => {
      if (command.type === 'file.scan') shop.do({ ...command, thumbnails: [first] });
      return submit(command);
    };
    expect((await a.add(WALL)).thumbnails).toEqual([first]);
    expect(await a.names()).toHaveLength(2);
    await a.replicator.reconcile();
    expect(await a.names()).toEqual([id]);
  });

  it('scans without a picture when the disk is full, and draws it after a restart', async () => {
    const { submit } = a.ports;
    a.ports.submit = (command) => {
      a.disk.freeBytes = 0;
      return submit(command);
    };
    const { plates } = await a.add(WALL);
    expect(plates).toMatchObject([{ thumbnail: false, scan: { heightMm: 0.8 } }]);
    const write = vi.spyOn(Scanner.prototype, 'write').mockClear();
    await a.replicator.reconcile();
    expect(write).not.toHaveBeenCalled();

    const restarted = await shop.start('a', a.directory);
    await restarted.replicator.reconcile();
    expect(shop.files.get(id)?.plates).toEqual([{ ...plates[0], thumbnail: true }]);
    expect((await a.names()).sort()).toEqual(blobs());
  });
});

describe('inspecting', () => {
  const inspect = (bytes: Buffer, plateIndex: number | null = null) =>
    a.library.inspect('cache/part', Readable.from([bytes]), plateIndex);

  it('reads a plate without a majority, and keeps nothing', async () => {
    a.ports.barrier = () => Promise.reject(new Unavailable());
    const { profile, ...found } = await inspect(BOX, 2);
    expect(found).toMatchObject({
      fileId: null,
      metadata: { format: '3mf' },
      plate: { index: 2 },
      thumbnail: { type: 'image/png' },
    });
    expect(profile?.totalMm.get(0)).toBeCloseTo(1224.2, 0);
    expect([await listDirectory(a.directory), shop.files.size]).toEqual([[], 0]);
  });

  it("recognises one of the library's files, and uses its stored profile", async () => {
    await a.add(BYTES);
    const profile = buildProfile(Buffer.from('G1 E7'));
    await writeFile(join(a.directory, profileName(ID, 1)), encodeProfile(profile));
    expect(await inspect(BYTES)).toMatchObject({ fileId: ID, plate: { index: 1 }, thumbnail: null, profile });
  });

  it.each([null, 3])('does not guess among several plates when asked for %s', async (plateIndex) => {
    expect(await inspect(BOX, plateIndex)).toMatchObject({ plate: null, thumbnail: null, profile: null });
  });

  it('refuses a damaged file, and one that does not fit', async () => {
    await expect(inspect(BOX.subarray(0, 9000))).rejects.toMatchObject({ code: 'damagedFile' });
    a.disk.freeBytes = a.disk.floorBytes;
    await expect(inspect(BOX)).rejects.toMatchObject({ code: 'diskFull' });
    expect(await listDirectory(a.directory)).toEqual([]);
  });
});
