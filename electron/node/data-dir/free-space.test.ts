import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CHECK_INTERVAL_MS, LOW_BYTES, watchFreeSpace } from './free-space.ts';
import { createTempDir } from '../../test/support/fixtures.ts';

const settled = () => new Promise((resolve) => setImmediate(resolve));

it('warns while free space is low, checking at most once per interval', async () => {
  let bytes = LOW_BYTES;
  let now = 0;
  let checks = 0;
  const free = (directory: string) => {
    checks += 1;
    expect(directory).toBe('/data');
    return bytes < 0 ? Promise.reject(new Error('gone')) : Promise.resolve(bytes);
  };
  const warnings = watchFreeSpace('/data', free, () => now);
  const advance = async (left: number) => {
    bytes = left;
    now += CHECK_INTERVAL_MS;
    warnings();
    await settled();
    return warnings();
  };
  expect(await advance(LOW_BYTES)).toEqual([]);
  expect(await advance(LOW_BYTES - 1)).toEqual([{ code: 'diskLow', freeBytes: LOW_BYTES - 1 }]);
  expect(checks).toBe(2);
  now += CHECK_INTERVAL_MS - 1;
  warnings();
  expect(checks).toBe(2);
  expect(await advance(LOW_BYTES * 2)).toEqual([]);
  expect(await advance(-1)).toEqual([]);
});

it('does not call a disk full that reports no free space but takes writes', async () => {
  const warnings = watchFreeSpace(await createTempDir(), () => Promise.resolve(0));
  await expect.poll(warnings).toEqual([{ code: 'diskLow', freeBytes: 0 }]);
});

it('warns if the directory is missing', async () => {
  const warnings = watchFreeSpace(join(await createTempDir(), 'log'));
  await expect.poll(warnings).toEqual([{ code: 'folderMissing' }]);
});
