import { expect, it } from 'vitest';
import { appendEach, emptyDirectory, entries, meta, takeSnapshot, withStorage } from './storage.fixture.ts';

it('verifies a snapshot without blocking the event loop', async () => {
  const directory = await emptyDirectory();
  const records = Array.from({ length: 60_000 }, (_, number) => `{"n":${number},"t":"${'z'.repeat(80)}"}`);
  await withStorage(directory, async (storage) => {
    await appendEach(storage, entries(1, 3, 1));
    await takeSnapshot(storage, meta(3, 1), records);
  });
  // Measure CPU time, which other processes do not affect.
  let longestMs = 0;
  let before = process.cpuUsage();
  let finished = false;
  const turn = () => {
    const { user, system } = process.cpuUsage(before);
    before = process.cpuUsage();
    longestMs = Math.max(longestMs, (user + system) / 1_000);
    if (!finished) setImmediate(turn);
  };
  setImmediate(turn);
  await withStorage(directory);
  finished = true;
  // Far more than one slice needs, to allow for garbage collection.
  expect(longestMs).toBeLessThan(150);
});
