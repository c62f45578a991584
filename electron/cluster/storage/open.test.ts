import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Entry } from '../raft/types.ts';
import { StorageError } from './errors.ts';
import { openStorage } from './open.ts';
import {
  appendEach,
  emptyDirectory,
  entries,
  hardStateOf,
  meta,
  segments,
  SMALL_SEGMENTS,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';

describe('a data directory', () => {
  it('is created empty if it does not exist', async () => {
    const directory = join(await emptyDirectory(), 'not', 'yet');
    const opened = await withStorage(directory);
    expect(opened).toEqual({
      hardState: hardStateOf(0),
      snapshot: null,
      entries: [],
      damaged: false,
      warnings: [],
    });
  });

  it('restores the hard state and entries of every kind', async () => {
    const directory = await emptyDirectory();
    const list: Entry[] = [
      {
        index: 1,
        term: 1,
        payload: { kind: 'configuration', configuration: meta(1, 1).configuration, data: 'shop' },
      },
      { index: 2, term: 1, payload: { kind: 'noop' } },
      { index: 3, term: 2, payload: { kind: 'command', data: '{"a.b":{"$set":1},"__proto__":{}}' } },
    ];
    await withStorage(directory, (storage) =>
      storage.append({ hardState: hardStateOf(2, 'node.$a', 2), firstIndex: 1, entries: list }),
    );
    const opened = await withStorage(directory);
    expect(opened.entries).toEqual(list);
    expect(opened.hardState).toEqual(hardStateOf(2, 'node.$a', 2));
  });

  it('preserves special characters across reopens', async () => {
    const directory = await emptyDirectory();
    // NeDB treats some of these as line breaks when loading.
    const text = 'Ä\u0085\u2028\u2029\u000b\f\r\n\0"\\ 🖨 \ud800 $x.y';
    const list = entries(1, 3, 1, text);
    await withStorage(directory, (storage) =>
      storage.append({ hardState: hardStateOf(1, text), firstIndex: 1, entries: list }),
    );
    await withStorage(directory);
    const opened = await withStorage(directory);
    expect(opened.entries).toEqual(list);
    expect(opened.hardState.vote).toBe(text);
    expect(opened.damaged).toBe(false);
  });

  it('persists a term and vote without entries', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 3, 1));
      await storage.append({ hardState: hardStateOf(7, 'b'), firstIndex: 4, entries: [] });
    });
    const opened = await withStorage(directory);
    expect(opened.hardState).toEqual(hardStateOf(7, 'b'));
    expect(opened.entries).toEqual(entries(1, 3, 1));
  });

  it('overwrites entries from the first index of a later write', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 9, 1));
      await storage.append({ hardState: hardStateOf(2), firstIndex: 5, entries: entries(5, 6, 2) });
      await storage.append({ hardState: hardStateOf(3), firstIndex: 6, entries: [] });
    });
    expect((await withStorage(directory)).entries).toEqual([...entries(1, 4, 1), ...entries(5, 5, 2)]);
  });

  it('clamps the commit index to the last entry', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, (storage) =>
      storage.append({ hardState: hardStateOf(1, null, 99), firstIndex: 1, entries: entries(1, 3, 1) }),
    );
    expect((await withStorage(directory)).hardState.commit).toBe(3);
  });

  it('splits a large append into several documents', async () => {
    const directory = await emptyDirectory();
    const list = entries(1, 30, 1, 'y'.repeat(100_000));
    await withStorage(
      directory,
      (storage) => storage.append({ hardState: hardStateOf(1), firstIndex: 1, entries: list }),
      {
        segmentBytes: 1 << 20,
      },
    );
    const [file] = await segments(directory);
    const lines = (await readFile(file!, 'utf8')).trimEnd().split('\n');
    expect(lines.length).toBeGreaterThan(5);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThan(512 * 1024);
    expect((await withStorage(directory)).entries).toEqual(list);
  });

  it('rejects an append that leaves a gap and stops writing', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 3, 1));
      await expect(
        storage.append({ hardState: hardStateOf(1), firstIndex: 6, entries: entries(6, 6, 1) }),
      ).rejects.toThrow(StorageError);
      // After a failed write nothing more is written.
      await expect(appendEach(storage, entries(4, 4, 1))).rejects.toThrow(/earlier write failed/);
      await expect(takeSnapshot(storage, meta(2, 1))).rejects.toThrow(StorageError);
    });
    expect((await withStorage(directory)).entries).toEqual(entries(1, 3, 1));
  });

  it('rejects writes after close', async () => {
    const storage = await openStorage(await emptyDirectory(), SMALL_SEGMENTS);
    await storage.close();
    await expect(appendEach(storage, entries(1, 1, 1))).rejects.toThrow(/closed/);
  });
});

describe('segments', () => {
  it('roll over when full and are read in order', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, (storage) => appendEach(storage, entries(1, 60, 1)));
    expect((await segments(directory)).length).toBeGreaterThan(3);
    expect((await withStorage(directory)).entries).toEqual(entries(1, 60, 1));
  });

  it('do not accumulate across reopens', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, (storage) => appendEach(storage, entries(1, 1, 1)), {});
    for (let opening = 0; opening < 4; opening += 1) await withStorage(directory, undefined, {});
    expect(await segments(directory)).toHaveLength(1);
  });

  it('are dropped, oldest first, once the newest snapshot covers them', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 60, 1));
      const before = await segments(directory);
      await storage.dropThrough(60);
      expect(await segments(directory)).toEqual(before);
      await takeSnapshot(storage, meta(40, 1));
      await storage.dropThrough(30);
      const kept = await segments(directory);
      expect(kept.length).toBeLessThan(before.length);
      expect(before.slice(-kept.length)).toEqual(kept);
      await storage.dropThrough(60);
    });
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({
      snapshot: meta(40, 1),
      damaged: false,
      hardState: hardStateOf(1, 'a', 40),
    });
    expect(opened.entries).toEqual(entries(41, 60, 1));
  });

  it('keep the latest term and vote when a snapshot covers the whole log', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 60, 4));
      await takeSnapshot(storage, meta(60, 4));
      await storage.dropThrough(60);
    });
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({ entries: [], damaged: false, hardState: hardStateOf(4, 'a', 60) });
  });
});

describe('the log after a snapshot', () => {
  it('is discarded if it conflicts with the snapshot', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 30, 1));
      await takeSnapshot(storage, meta(20, 3));
    });
    expect((await withStorage(directory)).entries).toEqual([]);
  });

  it('keeps entries appended after a conflicting snapshot', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 30, 1));
      await takeSnapshot(storage, meta(20, 3));
    });
    await withStorage(directory, (storage) => appendEach(storage, entries(21, 25, 3)));
    expect((await withStorage(directory)).entries).toEqual(entries(21, 25, 3));
  });

  it('can continue from a snapshot beyond its end', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 5, 1));
      await takeSnapshot(storage, meta(50, 2));
      await appendEach(storage, entries(51, 53, 2));
    });
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({ snapshot: meta(50, 2), damaged: false });
    expect(opened.entries).toEqual(entries(51, 53, 2));
  });

  it('can continue from such a snapshot after a restart', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 5, 1));
      await takeSnapshot(storage, meta(50, 2));
    });
    expect((await withStorage(directory)).entries).toEqual([]);
    await withStorage(directory, (storage) => appendEach(storage, entries(51, 53, 2)));
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({ snapshot: meta(50, 2), damaged: false });
    expect(opened.entries).toEqual(entries(51, 53, 2));
  });
});

describe('the reserve file', () => {
  it('is one segment in size and is released when space is low', async () => {
    const directory = await emptyDirectory();
    const reserve = join(directory, 'reserve');
    await withStorage(directory);
    expect((await stat(reserve)).size).toBe(SMALL_SEGMENTS.segmentBytes);
    await withStorage(directory, (storage) => appendEach(storage, entries(1, 1, 1)), {
      ...SMALL_SEGMENTS,
      freeBytes: () => Promise.resolve(100),
    });
    await expect(stat(reserve)).rejects.toThrow(/ENOENT/);
    expect((await withStorage(directory)).entries).toEqual(entries(1, 1, 1));
    expect((await stat(reserve)).size).toBe(SMALL_SEGMENTS.segmentBytes);
  });
});
