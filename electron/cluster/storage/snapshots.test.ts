import { existsSync } from 'node:fs';
import { type FileHandle, open, readdir, readFile, readlink, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { SnapshotMeta } from '../raft/types.ts';
import { withChecksum } from './checksum.ts';
import {
  DamagedSnapshotError,
  FullError,
  NewerFormatError,
  SnapshotTooLargeError,
  StorageError,
} from './errors.ts';
import { storagePaths } from './paths.ts';
import { BUFFER_BYTES } from './line-writer.ts';
import { openStorage } from './open.ts';
import {
  appendEach,
  emptyDirectory,
  entries,
  flipBits,
  meta,
  recordsOf,
  SMALL_SEGMENTS,
  snapshotFiles,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';
import type { Storage } from './types.ts';

describe('a snapshot', () => {
  it('returns its records in order, before and after reopening', async () => {
    const directory = await emptyDirectory();
    const records = Array.from({ length: 2500 }, (_, number) => `{"n":${number},"name":"a\u2028.$ü"}`);
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 3, 1));
      await takeSnapshot(storage, meta(3, 1), records);
      expect(await recordsOf(storage)).toEqual(records);
    });
    await withStorage(directory, async (storage) => {
      expect(storage.opened.snapshot).toEqual(meta(3, 1));
      expect(await recordsOf(storage)).toEqual(records);
      for await (const slice of storage.readSnapshot()) expect(slice.length).toBeLessThanOrEqual(500);
    });
  });

  it.runIf(process.platform === 'linux')('closes its file when iteration stops early', async () => {
    const directory = await emptyDirectory();
    const openFiles = async () =>
      (
        await Promise.all(
          (await readdir('/proc/self/fd')).map((fd) => readlink(`/proc/self/fd/${fd}`).catch(() => '')),
        )
      ).filter((path) => path.startsWith(directory) && path.endsWith('.snap'));
    await withStorage(directory, async (storage) => {
      await takeSnapshot(storage, meta(3, 1), ['one', 'two']);
      for await (const [first] of storage.readSnapshot()) {
        expect([first, await openFiles()]).toEqual(['one', [expect.any(String)]]);
        break;
      }
      expect(await openFiles()).toEqual([]);
    });
  });

  it('yields no records if it is empty or absent', async () => {
    await withStorage(await emptyDirectory(), async (storage) => {
      expect(await recordsOf(storage)).toEqual([]);
      await takeSnapshot(storage, meta(3, 1), []);
      expect(await recordsOf(storage)).toEqual([]);
    });
  });

  it('replaces the previous one only on commit', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 9, 1));
      await takeSnapshot(storage, meta(3, 1), ['three']);
      const writer = await storage.createSnapshot(meta(7, 1));
      await writer.write(['seven']);
      expect(await recordsOf(storage)).toEqual(['three']);
      await writer.commit();
      expect(await recordsOf(storage)).toEqual(['seven']);
      expect(await snapshotFiles(directory)).toEqual(['7-1.snap']);
    });
  });

  it('leaves no file if aborted or interrupted', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 9, 1));
      const writer = await storage.createSnapshot(meta(5, 1));
      await writer.write(['five']);
      await writer.abort();
      expect(await snapshotFiles(directory)).toEqual([]);
      const other = await storage.createSnapshot(meta(6, 1));
      await other.write(['six']);
    });
    expect((await withStorage(directory)).snapshot).toBeNull();
    expect(await snapshotFiles(directory)).toEqual([]);
  });

  describe.runIf(existsSync('/dev/full'))('on a full disk', () => {
    it.each([
      ['during a write', 'x'.repeat(BUFFER_BYTES)],
      ['at its end', 'short'],
    ])('is aborted %s, keeping the previous snapshot and a writable log', async (_, record) => {
      const directory = await emptyDirectory();
      await withStorage(directory, async (storage) => {
        await appendEach(storage, entries(1, 9, 1));
        await takeSnapshot(storage, meta(3, 1), ['three']);
        await symlink('/dev/full', join(storagePaths(directory).snapshots, 'writing-2.tmp'));
        await expect(takeSnapshot(storage, meta(7, 1), [record])).rejects.toThrow(SnapshotTooLargeError);
        expect(await snapshotFiles(directory)).toEqual(['3-1.snap']);
        await appendEach(storage, entries(10, 10, 1));
      });
      expect(await withStorage(directory)).toMatchObject({
        snapshot: meta(3, 1),
        entries: entries(4, 10, 1),
      });
    });

    it('is not retried until more space is free', async () => {
      const directory = await emptyDirectory();
      let free = 1_000_000;
      const storage = await openStorage(directory, {
        ...SMALL_SEGMENTS,
        freeBytes: () => Promise.resolve(free),
      });
      onTestFinished(() => storage.close());
      await symlink('/dev/full', join(storagePaths(directory).snapshots, 'writing-1.tmp'));
      await expect(takeSnapshot(storage, meta(3, 1), ['three'])).rejects.toThrow(SnapshotTooLargeError);
      await expect(storage.createSnapshot(meta(3, 1))).rejects.toThrow(SnapshotTooLargeError);
      free += 4_096;
      await takeSnapshot(storage, meta(3, 1), ['three']);
      expect(await snapshotFiles(directory)).toEqual(['3-1.snap']);
    });
  });

  it('does not replace a newer one', async () => {
    await withStorage(await emptyDirectory(), async (storage) => {
      const older = await storage.createSnapshot(meta(5, 1));
      await takeSnapshot(storage, meta(9, 1), ['nine']);
      await older.commit();
      expect(await recordsOf(storage)).toEqual(['nine']);
    });
  });

  it('rejects a record with a line break', async () => {
    await withStorage(await emptyDirectory(), async (storage) => {
      const writer = await storage.createSnapshot(meta(5, 1));
      await expect(writer.write(['a\nb'])).rejects.toThrow(StorageError);
      await writer.abort();
    });
  });
});

describe('snapshot transfer', () => {
  const records = Array.from({ length: 9000 }, (_, number) => `record ${number} ${'w'.repeat(40)}`);

  async function* chunks(storage: Storage, snapshot: SnapshotMeta) {
    for (let offset = 0; ;) {
      const chunk = await storage.readSnapshotChunk(snapshot, offset);
      if (chunk === null) return;
      yield { offset, ...chunk };
      if (chunk.done) return;
      offset += chunk.data.length;
    }
  }

  async function sender(directory?: string): Promise<Storage> {
    const storage = await openStorage(directory ?? (await emptyDirectory()), SMALL_SEGMENTS);
    await appendEach(storage, entries(1, 4, 2));
    await takeSnapshot(storage, meta(4, 2), records);
    return storage;
  }

  it('sends chunks that the receiver verifies and installs durably', async () => {
    const from = await sender();
    const directory = await emptyDirectory();
    await withStorage(directory, async (to) => {
      await appendEach(to, entries(1, 2, 1));
      const results: string[] = [];
      for await (const { offset, data, done } of chunks(from, meta(4, 2))) {
        results.push(await to.storeSnapshotChunk(meta(4, 2), offset, data, done));
      }
      expect(results.length).toBeGreaterThan(2);
      expect(new Set(results.slice(0, -1))).toEqual(new Set(['stored']));
      expect(results.at(-1)).toBe('installed');
      expect(await recordsOf(to)).toEqual(records);
      await appendEach(to, entries(5, 6, 2));
    });
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({ snapshot: meta(4, 2), entries: entries(5, 6, 2), damaged: false });
    await from.close();
  });

  it('syncs after each MiB and at the end, not after each chunk', async () => {
    const from = await openStorage(await emptyDirectory(), SMALL_SEGMENTS);
    await takeSnapshot(from, meta(4, 2), Array<string>(2_600).fill('x'.repeat(1_023)));
    const directory = await emptyDirectory();
    await withStorage(directory, async (to) => {
      const handle = await open(join(directory, 'any'), 'w');
      await handle.close();
      const datasync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'datasync');
      onTestFinished(() => datasync.mockRestore());
      const syncs: number[] = [];
      for await (const { offset, data, done } of chunks(from, meta(4, 2))) {
        await to.storeSnapshotChunk(meta(4, 2), offset, data, done);
        syncs.push(datasync.mock.calls.length);
      }
      expect(syncs.join('')).toBe('000000011111111222223');
    });
    await from.close();
  });

  it('replaces a conflicting log, even a longer one', async () => {
    const from = await sender();
    const directory = await emptyDirectory();
    await withStorage(directory, async (to) => {
      await appendEach(to, entries(1, 9, 1));
      for await (const { offset, data, done } of chunks(from, meta(4, 2))) {
        await to.storeSnapshotChunk(meta(4, 2), offset, data, done);
      }
      await appendEach(to, entries(5, 5, 2));
    });
    expect((await withStorage(directory)).entries).toEqual(entries(5, 5, 2));
    await from.close();
  });

  it('returns null for an unknown snapshot or invalid offset', async () => {
    const from = await sender();
    expect(await from.readSnapshotChunk(meta(3, 2), 0)).toBeNull();
    expect(await from.readSnapshotChunk(meta(4, 1), 0)).toBeNull();
    expect(await from.readSnapshotChunk(meta(4, 2), 1e9)).toBeNull();
    expect(await from.readSnapshotChunk(meta(4, 2), -1)).toBeNull();
    expect(await from.readSnapshotChunk(meta(4, 2), NaN)).toBeNull();
    await from.close();
  });

  it('rejects out-of-order, corrupt, truncated or mislabelled data and allows a restart', async () => {
    const from = await sender();
    const sent: { offset: number; data: Uint8Array }[] = [];
    for await (const chunk of chunks(from, meta(4, 2))) sent.push(chunk);
    const [first, second] = sent;
    const all = Buffer.concat(sent.map(({ data }) => data));
    await withStorage(await emptyDirectory(), async (to) => {
      expect(await to.storeSnapshotChunk(meta(4, 2), second!.offset, second!.data, false)).toBe('rejected');
      expect(await to.storeSnapshotChunk(meta(4, 2), 0, first!.data, false)).toBe('stored');
      expect(await to.storeSnapshotChunk(meta(4, 2), second!.offset + 1, second!.data, false)).toBe(
        'rejected',
      );
      expect(await to.storeSnapshotChunk(meta(4, 2), second!.offset, second!.data, false)).toBe('rejected');
      const changed = Buffer.from(all);
      changed[all.length >> 1]! ^= 1;
      expect(await to.storeSnapshotChunk(meta(4, 2), 0, changed, true)).toBe('rejected');
      expect(await to.storeSnapshotChunk(meta(4, 2), 0, all.subarray(0, -1), true)).toBe('rejected');
      expect(await to.storeSnapshotChunk(meta(5, 2), 0, all, true)).toBe('rejected');
      expect(await to.storeSnapshotChunk(meta(4, 2), 0, new Uint8Array(), true)).toBe('rejected');
      expect(await recordsOf(to)).toEqual([]);
      expect(await to.storeSnapshotChunk(meta(4, 2), 0, all, true)).toBe('installed');
      expect(await recordsOf(to)).toEqual(records);
    });
    await from.close();
  });

  async function send(from: Storage, to: Storage): Promise<string> {
    let result = 'nothing';
    for await (const { offset, data, done } of chunks(from, meta(4, 2))) {
      result = await to.storeSnapshotChunk(meta(4, 2), offset, data, done);
      if (result === 'rejected') break;
    }
    return result;
  }

  it('sends a corrupt snapshot at most once and recovers with a new one', async () => {
    const directory = await emptyDirectory();
    const from = await sender(directory);
    await flipBits(join(storagePaths(directory).snapshots, '4-2.snap'), 200_000, 1);
    await withStorage(await emptyDirectory(), async (to) => {
      expect(await send(from, to)).toBe('rejected');
      await expect(send(from, to)).rejects.toThrow(DamagedSnapshotError);
      await expect(send(from, to)).rejects.toThrow(DamagedSnapshotError);
      await takeSnapshot(from, meta(4, 2), records);
      expect(await send(from, to)).toBe('installed');
    });
    await from.close();
  });

  it('reports a missing file as damage', async () => {
    const directory = await emptyDirectory();
    const from = await sender(directory);
    await rm(join(storagePaths(directory).snapshots, '4-2.snap'));
    await expect(from.readSnapshotChunk(meta(4, 2), 0)).rejects.toThrow(DamagedSnapshotError);
    await from.close();
  });

  it.runIf(existsSync('/dev/full'))('releases the reserve and restarts if the disk is full', async () => {
    const from = await sender();
    const directory = await emptyDirectory();
    await withStorage(directory, async (to) => {
      await symlink('/dev/full', join(storagePaths(directory).snapshots, 'incoming.tmp'));
      expect(existsSync(storagePaths(directory).reserve)).toBe(true);
      expect(await send(from, to)).toBe('rejected');
      expect(existsSync(storagePaths(directory).reserve)).toBe(false);
      expect(await send(from, to)).toBe('installed');

      await symlink('/dev/full', join(storagePaths(directory).snapshots, 'incoming.tmp'));
      await expect(send(from, to)).rejects.toThrow(FullError);
      expect(await snapshotFiles(directory)).toEqual(['4-2.snap']);
      expect(await send(from, to)).toBe('installed');
    });
    await from.close();
  });

  it('rejects a newer format and leaves the store usable', async () => {
    await withStorage(await emptyDirectory(), async (to) => {
      const head = Buffer.from(`${JSON.stringify(withChecksum({ format: 2, kind: 'snapshot' }))}\nx\ny\n`);
      await expect(to.storeSnapshotChunk(meta(4, 2), 0, head, true)).rejects.toThrow(NewerFormatError);
      await appendEach(to, entries(1, 1, 1));
    });
  });
});

it('checks the SHA-256 of a snapshot on open, but not again on load', async () => {
  const directory = await emptyDirectory();
  await withStorage(directory, async (storage) => {
    await appendEach(storage, entries(1, 4, 2));
    await takeSnapshot(storage, meta(4, 2), ['one']);
  });
  await withStorage(directory, async (storage) => {
    const path = join(directory, 'snapshots', '4-2.snap');
    await writeFile(path, (await readFile(path, 'utf8')).replace(/"sha256":"\w+"/, '"sha256":"ignored"'));
    expect(await recordsOf(storage)).toEqual(['one']);
  });
});

describe('reading detects a snapshot corrupted', () => {
  const take = (storage: Storage) => takeSnapshot(storage, meta(4, 2), ['one', 'two']);
  const fileIn = (directory: string) => join(directory, 'snapshots', '4-2.snap');

  async function expectCorruptionDetected(storage: Storage, directory: string): Promise<void> {
    expect(await recordsOf(storage)).toEqual(['one', 'two']);
    await writeFile(fileIn(directory), (await readFile(fileIn(directory), 'utf8')).replace('two', 'tvo'));
    await expect(recordsOf(storage)).rejects.toThrow(/does not match its checksum/);
  }

  it('after it was written', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await take(storage);
      await expectCorruptionDetected(storage, directory);
    });
  });

  it('after it was verified at startup', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 4, 2));
      await take(storage);
    });
    await withStorage(directory, (storage) => expectCorruptionDetected(storage, directory));
  });

  it('after it was received', async () => {
    const from = await emptyDirectory();
    const to = await emptyDirectory();
    await withStorage(from, take);
    await withStorage(to, async (storage) => {
      await storage.storeSnapshotChunk(meta(4, 2), 0, await readFile(fileIn(from)), true);
      await expectCorruptionDetected(storage, to);
    });
  });
});
