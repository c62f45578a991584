import type * as Fs from 'node:fs/promises';
import { cpSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, it, vi } from 'vitest';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { saveIdentity } from '../../cluster/service/bootstrap.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createKeyStore } from '../../cluster/membership/identity/key-store.ts';
import { restoreOrBootstrap } from './bootstrap-log.ts';
import { archiveForRejoin } from '../recovery/rejoin.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { filesDir, recordsDir } from './access.ts';
import { resumeArchive } from './archive.ts';
import { exportDivergedRecords } from './diverged-exports.ts';
import { readStoredState } from './export-records.ts';
import { resumeEpoch, startNewEpoch } from './new-epoch.ts';
import { createSingleNodeShop, readShopFile, writeShopFile } from './shop-file.ts';

const hooks = vi.hoisted((): { onRename?: (from: string) => void } => ({}));
vi.mock('node:fs/promises', async (original) => {
  const fs = await original<typeof Fs>();
  const rename = async (from: string, to: string) => {
    hooks.onRename?.(from);
    await fs.rename(from, to);
    hooks.onRename?.(from);
  };
  return { ...fs, rename };
});

const member = { name: 'Office', http: null, peerAddress: { host: '127.0.0.1', port: 7100 } };

async function createShop() {
  const directory = await createTempDir();
  const { membership, bootstrapped } = await createSingleNodeShop('Northside', member);
  for (const identity of bootstrapped.identities)
    await saveIdentity(directory, identity, bootstrapped.authority);
  await writeShopFile(directory, membership);
  const storage = await openStorage(recordsDir(directory));
  await restoreOrBootstrap(storage, membership.bootstrap, false);
  await storage.close();
  await mkdir(filesDir(directory));
  await writeFile(join(filesDir(directory), 'blob'), 'G28');
  return { directory, records: [...(await readStoredState(directory)).freeze().records] };
}

/** Checks that the directory's parts belong together. */
async function epochOf(directory: string) {
  const membership = await readShopFile(directory);
  const state = await readStoredState(directory);
  expect(state.bootstrap).toEqual(membership?.bootstrap);
  expect((await createKeyStore(directory).readNode())?.node).toBe(membership?.node);
  expect(settingsOf(state.shop).printerControl).toBe(state.bootstrap?.epoch === 0);
  return state.bootstrap?.epoch;
}

it('is wholly in the old or the new epoch after a crash before or after any rename', async () => {
  const { directory, records } = await createShop();
  const copies = await createTempDir();
  const steps: string[] = [];
  hooks.onRename = (from) => {
    cpSync(directory, join(copies, String(steps.length)), {
      recursive: true,
      filter: (path) => !path.endsWith('reserve'),
    });
    steps.push(relative(directory, from).replaceAll('\\', '/'));
  };
  const { bootstrap } = await startNewEpoch(directory, records, member);
  delete hooks.onRename;

  const commit = steps.lastIndexOf('epoch.tmp');
  expect([...new Set(steps.slice(commit))]).toEqual([
    'epoch.tmp',
    ...['records', 'identity', 'shop.json'].flatMap((part) => [part, `epoch.new/${part}`]),
    'epoch.new/former',
  ]);
  for (const [n, step] of steps.entries()) {
    const crashed = join(copies, String(n));
    await resumeEpoch(crashed);
    expect(await epochOf(crashed), step).toBe(n < commit ? 0 : bootstrap.epoch);
    expect(await readFile(join(filesDir(crashed), 'blob'), 'utf8')).toBe('G28');
    const saved = (await readdir(crashed)).filter((name) => /^(former|epoch)/.test(name));
    expect(await Promise.all(saved.map((name) => epochOf(join(crashed, name))))).toEqual(
      n < commit ? [] : [0],
    );
  }
});

it('changes nothing if the files cannot be added', async () => {
  const { directory, records } = await createShop();
  const before = await readdir(directory);
  const fill = () => Promise.reject(new Error('truncated'));
  await expect(startNewEpoch(directory, records, member, fill)).rejects.toThrow('truncated');
  expect(await readdir(directory)).toEqual(before);
  expect(await epochOf(directory)).toBe(0);
});

it('keeps the export and the library after a crash at any step of a rejoin', async () => {
  const { directory } = await createShop();
  const blob = 'a'.repeat(64);
  await writeFile(join(filesDir(directory), blob), 'G28');
  const copies = await createTempDir();
  let steps = 0;
  hooks.onRename = () =>
    cpSync(directory, join(copies, String(steps++)), {
      recursive: true,
      filter: (path) => !path.endsWith('reserve'),
    });
  await archiveForRejoin(directory, testLogger([]));
  delete hooks.onRename;

  for (const crashed of [directory, ...(await readdir(copies)).map((name) => join(copies, name))]) {
    await resumeArchive(crashed);
    if ((await readShopFile(crashed)) !== null) await archiveForRejoin(crashed, testLogger([]));
    const names = (await readdir(crashed)).sort();
    expect(names).toEqual(['files', expect.stringMatching(/^former-/)]);
    const archive = join(crashed, names[1]!);
    expect(await readdir(archive)).toContain('records.json');
    for (const folder of [crashed, archive]) expect(await readdir(filesDir(folder))).toContain(blob);
  }
});

it('keeps the library files of diverged records, also the second time', async () => {
  const { directory } = await createShop();
  const blobs = ['a'.repeat(64), 'b'.repeat(64)];
  for (const blob of blobs) {
    await writeFile(join(filesDir(directory), blob), 'G28');
    await exportDivergedRecords(directory);
  }
  for (const blob of blobs)
    expect(await readFile(join(directory, 'diverged', 'files', blob), 'utf8')).toBe('G28');
});
