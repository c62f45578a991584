import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createSnapshotFile, DamagedSnapshotError, readSnapshotFile } from './snapshot-file.ts';
import { emptyDirectory, meta } from './storage.fixture.ts';

const KB = 1024;
const nothing = () => Promise.resolve();

async function write(path: string, records: readonly string[]): Promise<void> {
  const writer = await createSnapshotFile(path, meta(3, 1), nothing, nothing);
  await writer.write(records);
  await writer.commit();
}

async function read(path: string): Promise<readonly string[]> {
  const records: string[] = [];
  for await (const slice of readSnapshotFile(path)) records.push(...slice);
  return records;
}

it('gives back records of any length, wherever a read ends in them', async () => {
  const path = join(await emptyDirectory(), 'snapshot');
  const length = fc.oneof(fc.nat(3), fc.integer({ min: 127 * KB, max: 128 * KB }), fc.nat(600 * KB));
  const record = fc.tuple(fc.constantFrom('a', 'ü'), length).map(([letter, times]) => letter.repeat(times));
  await fc.assert(
    fc.asyncProperty(fc.array(record, { maxLength: 6 }), async (records) => {
      await write(path, records);
      expect(await read(path)).toEqual(records);
    }),
  );
});

it('gives up a line that does not end', async () => {
  const path = join(await emptyDirectory(), 'snapshot');
  await write(path, []);
  await appendFile(path, Buffer.alloc(17 * KB * KB, 'x'));
  await expect(read(path)).rejects.toThrow(DamagedSnapshotError);
  await expect(read(path)).rejects.toThrow(/a line without an end/);
});
