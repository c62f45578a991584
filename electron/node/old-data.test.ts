/** What becomes of a data folder in an older format, and of its backups. */
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { createTempDir, readTree } from '../test/support/fixtures.ts';
import { startInProcess } from '../test/support/in-process.ts';
import { encodeArchive, type Manifest, saveArchive, withArchive } from './backup/archive.ts';
import { inspectOldFolder } from './backup/old-folder.ts';
import { BASELINE } from './backup/testing/baseline.ts';
import { resolveDataDir } from './config/resolve-options.ts';
import { checkOldData } from './old-data.ts';

/** Only what is read of an old data folder. Its backups go to `shared`. */
async function createOldFolder(folder: string, shared: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const bootstrap = { shop: 'North side', clusterId: 'c-123456abcdef' };
  await writeFile(join(folder, 'shop.json'), JSON.stringify({ format: 3, bootstrap }));
  await writeFile(join(folder, 'backups.json'), JSON.stringify({ settings: { folder: shared } }));
}

it('finds the shop’s newest intact backup, whichever workstation made it', async () => {
  const folder = await createTempDir();
  const shared = await createTempDir();
  await createOldFolder(folder, shared);
  expect(await inspectOldFolder(folder)).toEqual({ folder, backup: null });
  const add = async (parent: string, day: number) => {
    const path = join(parent, `printraft-2027-01-0${day}T00-02-00Z.zip`);
    await mkdir(parent, { recursive: true });
    await copyFile(BASELINE.path, path);
    return path;
  };
  await add(join(folder, 'backups', 'North-side-abcdef-111111'), 1);
  const path = await add(join(shared, 'North-side-abcdef-222222'), 2);
  const damaged = await add(join(shared, 'North-side-abcdef-222222'), 3);
  await writeFile(damaged, (await readFile(damaged)).subarray(0, -1));
  await add(join(shared, 'North-side-000000-111111'), 4);
  const before = await readTree(folder);

  vi.setSystemTime(BASELINE.createdAt + 80 * HOUR_MS);
  onTestFinished(() => void vi.useRealTimers());
  const check = (directory: string, startupMode: Parameters<typeof checkOldData>[0]['startupMode']) =>
    checkOldData({ directory, oldDirectory: folder, startupMode, log: testLogger() });
  const offer = `is 3 days old. To restore that, start with --restore "${path}"`;
  const fresh = join(shared, 'fresh');
  expect(await check(fresh, { kind: 'resume' })).toMatchObject({
    backup: { path, createdAt: BASELINE.createdAt },
  });
  await expect(check(folder, { kind: 'resume' })).rejects.toThrow(offer);
  await expect(check(fresh, { kind: 'create', shop: 'North side', name: 'Office' })).rejects.toThrow(offer);
  expect(await readTree(folder)).toEqual(before);
});

it.each<[string, Partial<Manifest>]>([
  ['commit 38e033de', { format: 1 }],
  ['an older format, whatever its rules version', { format: 5, rulesVersion: 99 }],
])('neither offers nor restores a backup of %s, and says what to do', async (_, versions) => {
  const folder = await createTempDir();
  await createOldFolder(folder, folder);
  const parent = join(folder, 'backups', 'North-side-abcdef-111111');
  const path = join(parent, 'printraft-2027-01-01T00-02-00Z.zip');
  await mkdir(parent, { recursive: true });
  await withArchive(BASELINE.path, ({ manifest, readBlob }) =>
    saveArchive(path, encodeArchive({ ...manifest, ...versions, blobs: [] }, [], readBlob)),
  );
  const before = await readTree(folder);

  await expect(startInProcess(folder)).rejects.toThrow(
    /left as it is.* too old to restore, export everything/,
  );
  const fresh = join(await createTempDir(), 'data');
  await expect(startInProcess(fresh, { kind: 'restore', path })).rejects.toThrow(
    /too old to restore here.* export everything/,
  );
  expect(existsSync(fresh)).toBe(false);
  expect(await readTree(folder)).toEqual(before);
});

it('moves next to each default folder that becomes old, and stays there when those are deleted', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const home = await createTempDir();
  for (const name of ['HOME', 'LOCALAPPDATA', 'XDG_DATA_HOME']) vi.stubEnv(name, home);
  vi.stubEnv('PRINTRAFT_DATA', '');
  const usual = resolveDataDir({}).directory;
  expect(usual.startsWith(home)).toBe(true);
  await createOldFolder(usual, home);
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v1`, oldDirectory: usual });
  expect(resolveDataDir({ data: usual })).toEqual({ directory: usual });
  await mkdir(`${usual}-v1`);
  await rm(usual, { recursive: true });
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v1` });

  await createOldFolder(usual, home);
  await createOldFolder(`${usual}-v1`, home);
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v2`, oldDirectory: `${usual}-v1` });
  await mkdir(`${usual}-v2`);
  await rm(usual, { recursive: true });
  await rm(`${usual}-v1`, { recursive: true });
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v2` });
});
