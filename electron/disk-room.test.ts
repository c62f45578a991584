import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LOOK_MS, LOW_BYTES, watchRoom } from './disk-room.ts';
import { emptyPlace } from './testing/place.ts';

const settled = () => new Promise((resolve) => setImmediate(resolve));

it("warns while free space is low, checking at most once per interval", async () => {
  let bytes = LOW_BYTES;
  let at = 0;
  let looks = 0;
  const free = (directory: string) => {
    looks += 1;
    expect(directory).toBe('/data');
    return bytes < 0 ? Promise.reject(new Error('gone')) : Promise.resolve(bytes);
  };
  const room = watchRoom('/data', free, () => at);
  const later = async (left: number) => {
    bytes = left;
    at += LOOK_MS;
    room();
    await settled();
    return room();
  };
  expect(await later(LOW_BYTES)).toEqual([]);
  expect(await later(LOW_BYTES - 1)).toEqual([{ code: 'diskLow', freeBytes: LOW_BYTES - 1 }]);
  expect(looks).toBe(2);
  at += LOOK_MS - 1;
  room();
  expect(looks).toBe(2);
  expect(await later(LOW_BYTES * 2)).toEqual([]);
  expect(await later(-1)).toEqual([]);
});

it("warns if the directory is missing", async () => {
  const room = watchRoom(join(await emptyPlace(), 'log'));
  await expect.poll(room).toEqual([{ code: 'folderGone' }]);
});
