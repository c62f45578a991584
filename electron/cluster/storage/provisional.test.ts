import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SnapshotMeta } from '../raft/types.ts';
import {
  emptyDirectory,
  entries,
  hardStateOf,
  meta,
  snapshotFiles,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';
import type { Storage } from './types.ts';

const converted = (id: string, index: number) => ({
  ...meta(index, 3),
  provisional: { id, index, commit: 7 },
});
const OWN = converted('own', 10);

/** A folder with `OWN`, and two uncommitted entries after it. */
async function updatedFolder(): Promise<string> {
  const directory = await emptyDirectory();
  await withStorage(directory, async (storage) => {
    await takeSnapshot(storage, OWN);
    const hardState = { ...hardStateOf(4, null, 10), provisional: OWN.provisional };
    await storage.append({ hardState, firstIndex: 11, entries: entries(11, 12, 4) });
  });
  return directory;
}

async function receive(to: Storage, snapshot: SnapshotMeta): Promise<void> {
  await withStorage(await emptyDirectory(), async (from) => {
    await takeSnapshot(from, snapshot);
    const { data } = (await from.readSnapshotChunk(snapshot, 0))!;
    expect(await to.storeSnapshotChunk(snapshot, 0, data, true)).toBe('installed');
  });
}

describe('a provisional snapshot', () => {
  it('keeps its entries across a restart', async () => {
    expect(await withStorage(await updatedFolder())).toMatchObject({
      snapshot: OWN,
      entries: entries(11, 12, 4),
    });
  });

  it.each([
    ['a conversion at the same index', converted('other', 10)],
    ['a conversion at a lower index', converted('other', 8)],
    ['an ordinary snapshot at a lower index', meta(9, 5)],
  ])(
    'gives way to %s, with its entries, even if the process dies before the next write',
    async (_, snapshot) => {
      const directory = await updatedFolder();
      await withStorage(directory, (storage) => receive(storage, snapshot));
      const next = entries(snapshot.index + 1, snapshot.index + 1, 5);
      const reopened = await withStorage(directory, (storage) =>
        storage.append({ hardState: hardStateOf(5), firstIndex: snapshot.index + 1, entries: next }),
      );
      expect(reopened).toMatchObject({
        snapshot,
        entries: [],
        damaged: false,
        hardState: { commit: snapshot.index },
      });
      expect(await withStorage(directory)).toMatchObject({ snapshot, entries: next, damaged: false });
    },
  );

  it('does not come back if it could not be deleted', async () => {
    const directory = await updatedFolder();
    const path = join(directory, 'snapshots', ...(await snapshotFiles(directory)));
    const bytes = await readFile(path);
    await withStorage(directory, (storage) => receive(storage, meta(9, 5)));
    await writeFile(path, bytes);
    expect((await withStorage(directory)).snapshot).toEqual(meta(9, 5));
  });

  it('is not written back over its replacement', async () => {
    const directory = await updatedFolder();
    await withStorage(directory, async (storage) => {
      await receive(storage, converted('other', 8));
      await takeSnapshot(storage, OWN);
    });
    expect((await withStorage(directory)).snapshot).toEqual(converted('other', 8));
  });
});
