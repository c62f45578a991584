import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeOwner, readOwner } from './owner-file.ts';
import { withChecksum } from '../../cluster/storage/checksum.ts';
import { NewerFormatError } from '../../cluster/storage/errors.ts';

async function directory(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'printraft-owner-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

it('has no owner until one is written', async () => {
  const records = await directory();
  expect(await readOwner(records)).toBeNull();
  expect(await readOwner(join(records, 'nowhere'))).toBeNull();
  const owner = { node: 'w-1', clusterId: 'cluster-1', shop: 'Northside' };
  await writeOwner(records, owner);
  expect(await readOwner(records)).toMatchObject(owner);
});

it('treats a corrupt owner file as absent', async () => {
  const records = await directory();
  for (const text of ['', 'null', '{"format":1,"node":"w-2"}', '{"format":1,"node":"w-2","crc":"0123"}']) {
    await writeFile(join(records, 'owner.json'), text);
    expect(await readOwner(records)).toBeNull();
  }
});

it('rejects a newer format and leaves the file untouched', async () => {
  const records = await directory();
  const text = JSON.stringify(withChecksum({ format: 2, owner: 'w-1' }));
  await writeFile(join(records, 'owner.json'), text);
  await expect(readOwner(records)).rejects.toThrow(NewerFormatError);
  expect(await readFile(join(records, 'owner.json'), 'utf8')).toBe(text);
});
