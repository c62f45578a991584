import { createPublicKey, generateKeyPairSync, hash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MANIFEST_FILE, verifyManifest } from '#electron/desktop/updates/manifest.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { signFeed } from './feed.ts';

const { privateKey: key } = generateKeyPairSync('ed25519');

it('offers the packages of one version that the app can install', async () => {
  const offered = {
    'PrintRaft-1.2.0-linux-aarch64.rpm': 'rpm arm64',
    'PrintRaft-1.2.0-linux-x86_64.AppImage': 'appImage x64',
    'PrintRaft-1.2.0-mac-arm64.zip': 'mac arm64',
    'PrintRaft-1.2.0-win-x64.exe': 'nsis x64',
    'printraft_1.2.0_amd64.deb': 'deb x64',
  };
  const others = [
    'PrintRaft-1.1.0-linux-amd64.deb',
    'PrintRaft-1.2.0-beta.1-linux-amd64.deb',
    'PrintRaft-1.2.0-mac-arm64.dmg',
    'PrintRaft-1.2.0-win-x64.exe.blockmap',
    'printraft-headless_1.2.0_all.deb',
  ];
  const folder = await createTempDir();
  for (const file of [...Object.keys(offered), ...others]) await writeFile(join(folder, file), file);
  await signFeed(folder, { version: '1.2.0', days: 1, key });

  const text = await readFile(join(folder, MANIFEST_FILE), 'utf8');
  const { packages } = verifyManifest(text, { key: createPublicKey(key), now: Date.now(), lastSignedAt: 0 });
  expect(Object.fromEntries(packages.map(({ file, type, arch }) => [file, `${type} ${arch}`]))).toEqual(
    offered,
  );
  for (const { file, sha512 } of packages) expect(sha512).toBe(hash('sha512', file, 'base64'));
});

it('refuses a folder without that version', async () => {
  await expect(signFeed(await createTempDir(), { version: '1.2.0', days: 1, key })).rejects.toThrow(
    'no package',
  );
});
