import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../test/support/fixtures.ts';
import { SyncTracker } from './sync-tracker.ts';

const NOON = Date.UTC(2027, 0, 1, 12);
const alone = { now: NOON, isCurrent: true, hasPeers: false, replicated: 4 };
const open = (directory: string) => SyncTracker.open(directory, { warn: () => undefined });

it('keeps the time of the last sync, not of the last run, across a crash', async () => {
  const directory = await createTempDir();
  const tracker = await open(directory);
  tracker.observe(alone);
  tracker.observe({ ...alone, now: NOON + 500 });
  tracker.observe({ ...alone, now: NOON + 90_000, isCurrent: false });
  await expect.poll(async () => (await open(directory)).syncedAt).toBe(NOON + 500);
  await tracker.flush();
});

it('has the only copy of a change, across a restart, until a peer stores it', async () => {
  const directory = await createTempDir();
  const before = await open(directory);
  before.recordChange(4);
  before.observe(alone);
  expect(before.hasOnlyCopy).toBe(false);
  before.recordChange(5);
  await before.flush();

  const after = await open(directory);
  after.observe({ ...alone, hasPeers: true });
  after.observe(alone);
  expect(after.hasOnlyCopy).toBe(true);
  after.observe({ ...alone, replicated: 5 });
  expect(after.hasOnlyCopy).toBe(false);
  await after.flush();
});

it('ignores a damaged file', async () => {
  const directory = await createTempDir();
  await writeFile(join(directory, 'sync.json'), '{"format":1,"sy');
  expect((await open(directory)).syncedAt).toBeNull();
});
