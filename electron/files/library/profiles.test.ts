import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Unavailable } from '../../api/workstation-interface.ts';
import { listDirectory } from '../../platform/files.ts';
import { samplePath } from '../slicer/testing/files.ts';
import { buildProfile } from '../usage/profile.ts';
import { encodeProfile } from '../usage/stored.ts';
import { profileName } from './blobs.ts';
import { Profiles } from './profiles.ts';
import { sha256 } from './testing/gcode.ts';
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

  it('prepares every plate unasked', async () => {
    const file = await a.add(BOX);
    const onError = vi.fn();
    const { signal } = new AbortController();
    await new Profiles({ store: a.ports.store, signal, obtain: () => Promise.resolve(), onError }).prepare(
      () => file,
      0,
    );
    expect(await listDirectory(a.directory)).toEqual(
      expect.arrayContaining([1, 2].map((n) => profileName(file.id, n))),
    );
    expect((await a.library.usageProfile(file.id, 2))?.totalMm.get(0)).toBeCloseTo(1224.2, 0);
    expect(onError).not.toHaveBeenCalled();
  });

  it('has none for an unknown file or plate, or for a damaged copy, and remembers none of that', async () => {
    await a.add(BYTES);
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
    await a.add(BYTES);
    const profile = a.library.usageProfile(ID, 1);
    expect(await a.served(ID)).toBe(ID);
    await a.library.stop();
    expect(await profile).toBeNull();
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
