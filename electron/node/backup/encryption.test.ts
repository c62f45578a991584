import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { fixturePaths } from '../../test/released/fixtures.ts';
import { encodeArchive, type Manifest, saveArchive, withArchive } from './archive.ts';
import { Encryption } from './encryption.ts';
import { inspectBackup, planRestore } from './restore.ts';

const PASSPHRASE = 'under the doormat';
const CONTENTS = randomBytes(200_000);
const BLOB = { name: 'ab'.repeat(32), sizeBytes: CONTENTS.length, fileName: 'prototype.gcode' };
const MANIFEST: Manifest = {
  format: FORMAT,
  summary: { shop: 'Northside', createdAt: 1.8e12, jobs: 1, files: 1, missingFiles: [], secrets: 'none' },
  blobs: [BLOB],
  external: false,
  shopKey: null,
};
const RECORDS = ['["orders",{"customer":"Ada Lovelace"}]'];
const encryption = await Encryption.create(PASSPHRASE);

it('shows only the date of a backup without its passphrase, and everything with it', async () => {
  const directory = await createTempDir();
  const path = join(directory, 'shop.zip');
  await saveArchive(
    path,
    encodeArchive(MANIFEST, RECORDS, () => Readable.from(CONTENTS), encryption),
  );

  const bytes = await readFile(path);
  for (const part of ['Northside', 'Lovelace', BLOB.name, BLOB.fileName, CONTENTS.subarray(1_000, 1_032)])
    expect(bytes.includes(part)).toBe(false);
  expect(await inspectBackup(path)).toEqual({ path, createdAt: 1.8e12, encrypted: true });
  await expect(planRestore(directory, { path, withoutSecrets: true })).rejects.toThrow('has a passphrase');
  await expect(planRestore(directory, { path, passphrase: 'a guess' })).rejects.toThrow('is wrong');

  const restored = await withArchive(
    path,
    async ({ manifest, records, readBlob }) => [
      manifest,
      await Readable.from(records()).toArray(),
      CONTENTS.equals(await buffer(readBlob(BLOB))),
    ],
    PASSPHRASE,
  );
  expect(restored).toEqual([MANIFEST, RECORDS, true]);
});

it.each<[string, string, (stored: Buffer) => Uint8Array]>([
  [
    'has a changed tag',
    'a',
    (stored) => stored.map((byte, at) => (at === stored.length - 1 ? byte ^ 1 : byte)),
  ],
  ['is cut short', 'a', (stored) => stored.subarray(0, -1)],
  ['has grown', 'a', (stored) => Buffer.concat([stored, Buffer.alloc(100_000)])],
  ['is empty', 'a', () => Buffer.alloc(0)],
  ["has taken another's place", 'b', (stored) => stored],
])('refuses an entry that %s', async (_, name, change) => {
  const stored = await buffer(encryption.encrypt('a', Readable.from(CONTENTS)));
  await expect(buffer(encryption.decrypt(name, Readable.from([change(stored)])))).rejects.toThrow(Error);
});

it("restores an earlier release's backup without its lost passphrase", async () => {
  const { path } = fixturePaths(13, 'backup');
  const directory = await createTempDir();
  await expect(planRestore(directory, { path })).rejects.toThrow('has a passphrase');
  expect(await planRestore(directory, { path, withoutSecrets: true })).toMatchObject({
    backup: { secrets: 'omitted' },
    key: null,
  });
});
