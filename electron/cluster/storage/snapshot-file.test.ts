import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DamagedSnapshotError } from './errors.ts';
import { createSnapshotFile, readSnapshotFile } from './snapshot-file.ts';
import { emptyDirectory, meta } from './storage.fixture.ts';

const KB = 1024;
/** Size of the first read. */
const READ_BYTES = 128 * KB;
const noop = () => Promise.resolve();

async function write(path: string, records: readonly string[]): Promise<void> {
  const writer = await createSnapshotFile(path, meta(3, 1), noop, noop);
  await writer.write(records);
  await writer.commit();
}

async function read(path: string): Promise<readonly string[]> {
  const records: string[] = [];
  for await (const slice of readSnapshotFile(path)) records.push(...slice);
  return records;
}

it('round-trips records of any length', async () => {
  const path = join(await emptyDirectory(), 'snapshot');
  const length = fc.oneof(fc.nat(3), fc.nat(600 * KB));
  const record = fc.tuple(fc.constantFrom('a', 'ü'), length).map(([letter, times]) => letter.repeat(times));
  await fc.assert(
    fc.property(fc.array(record, { maxLength: 6 }), async (records) => {
      await write(path, records);
      expect(await read(path)).toEqual(records);
    }),
  );
});

it.each([-2, -1, 0, 1, 2])('round-trips a record that ends %i bytes from a read boundary', async (offset) => {
  const path = join(await emptyDirectory(), 'snapshot');
  await write(path, []);
  const header = (await readFile(path)).indexOf('\n') + 1;
  const first = 'a'.repeat(READ_BYTES - header - 1 + offset);
  for (const records of [[first], [first, '', 'b']]) {
    await write(path, records);
    expect(await read(path)).toEqual(records);
  }
});

it('rejects an oversized line', async () => {
  const path = join(await emptyDirectory(), 'snapshot');
  await write(path, ['x'.repeat(17 * KB * KB), 'and more']);
  await expect(read(path)).rejects.toThrow(DamagedSnapshotError);
  await expect(read(path)).rejects.toThrow(/an unterminated line/);
});
