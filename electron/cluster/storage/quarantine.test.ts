import { errorDetail, formatErrorDetail } from '#shared/contract/system-errors.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { VoteLostError } from './errors.ts';
import { quarantineData, quarantinedAt } from './quarantine.ts';
import {
  appendEach,
  readAllFiles,
  emptyDirectory,
  entries,
  flipBits,
  hardStateOf,
  meta,
  recordsOf,
  segments,
  snapshotFiles,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';

const REASON = errorDetail('diverged');

/** Creates several segments with a snapshot in the middle. */
async function shopDirectory(): Promise<string> {
  const directory = await emptyDirectory();
  await withStorage(directory, async (storage) => {
    await appendEach(storage, entries(1, 20, 1));
    await takeSnapshot(storage, meta(20, 1));
    await appendEach(storage, entries(21, 40, 2));
    await storage.append({
      hardState: { ...hardStateOf(3, 'b', 30), othersVote: true },
      firstIndex: 41,
      entries: [],
    });
  });
  return directory;
}

it('leaves only the term, the vote and a damage marker', async () => {
  const directory = await shopDirectory();
  expect(await quarantinedAt(directory)).toBeNull();
  await quarantineData(directory, REASON);
  expect(Math.abs(Date.now() - ((await quarantinedAt(directory)) ?? 0))).toBeLessThan(60_000);
  const opened = await withStorage(directory);
  expect(opened).toMatchObject({ snapshot: null, entries: [], damaged: true });
  expect(opened.hardState).toEqual({ ...hardStateOf(3, 'b'), othersVote: true });
  const expected = `${formatErrorDetail(ENGLISH, REASON)} The previous data is in ${join(directory, 'diverged')}.`;
  expect(opened.warnings).toMatchObject([{ message: expected }]);
});

it('preserves the old files unchanged', async () => {
  const directory = await shopDirectory();
  const before = [
    ...(await readAllFiles(join(directory, 'log'))),
    ...(await readAllFiles(join(directory, 'snapshots'))),
  ];
  await quarantineData(directory, REASON);
  const quarantined = await readAllFiles(join(directory, 'diverged'));
  expect([...quarantined.values()].sort()).toEqual(before.map(([, text]) => text).sort());
});

it('can be refilled from index 1 or from a snapshot, then healed', async () => {
  const directory = await shopDirectory();
  await quarantineData(directory, REASON);
  await withStorage(directory, (storage) => appendEach(storage, entries(1, 5, 3)));
  expect((await withStorage(directory)).entries).toEqual(entries(1, 5, 3));

  await quarantineData(directory, REASON);
  await withStorage(directory, async (storage) => {
    await takeSnapshot(storage, meta(50, 4), ['fetched']);
    await storage.append({ hardState: hardStateOf(4), firstIndex: 51, entries: entries(51, 52, 4) });
    expect(await recordsOf(storage)).toEqual(['fetched']);
    await storage.clearDamageMarker();
  });
  const healed = await withStorage(directory);
  expect(healed).toMatchObject({
    snapshot: meta(50, 4),
    entries: entries(51, 52, 4),
    damaged: false,
    warnings: [],
  });
});

it('keeps only the most recent quarantine', async () => {
  const directory = await shopDirectory();
  await quarantineData(directory, REASON);
  await withStorage(directory, (storage) => appendEach(storage, entries(1, 3, 5)));
  await quarantineData(directory, REASON);
  const quarantined = await readdir(join(directory, 'diverged'));
  // The segment started by the first quarantine.
  expect(quarantined).toHaveLength(1);
  expect((await withStorage(directory)).hardState).toEqual(hardStateOf(5, 'a'));
  expect(await snapshotFiles(directory)).toEqual([]);
  expect(await segments(directory)).toHaveLength(1);
});

it('throws and changes nothing if the term and vote are unreadable', async () => {
  const directory = await shopDirectory();
  const last = (await segments(directory)).at(-1) ?? '';
  // Corrupt the last line.
  await flipBits(last, (await stat(last)).size - 40, 1);
  const before = await readAllFiles(directory);
  await expect(quarantineData(directory, REASON)).rejects.toThrow(VoteLostError);
  expect(await readAllFiles(directory)).toEqual(before);
});
