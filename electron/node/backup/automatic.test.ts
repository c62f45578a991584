import { createHash } from 'node:crypto';
import { mkdir, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { AutomaticBackups } from './automatic.ts';
import type { BackupSource } from './capture.ts';
import { inspectBackup } from './restore.ts';
import { withArchive } from './archive.ts';

async function setUp() {
  const directory = await createTempDir();
  const outside = await createTempDir();
  const files = new Map<string, object>();
  const archivedFiles = new Map<string, object>();
  const bootstrap = { shop: 'North/side', clusterId: 'first' };
  const shop = {
    files,
    archivedFiles,
    attachedFiles: new Map(),
    printers: new Map(),
    spools: new Map(),
    jobs: new Map(),
    secrets: new Map(),
    archive: { jobs: [] },
  };
  const state = { shop, bootstrap, freeze: () => ({ records: [] }) };
  const source: BackupSource = {
    state: () => state as unknown as ReturnType<BackupSource['state']>,
    barrier: () => Promise.resolve(),
    library: { openBlob: ({ id }) => open(join(outside, id)) },
    shopKey: () => Promise.resolve(null),
  };
  const disk = { freeBytes: 1e9, floorBytes: 1e6 };
  let now = new Date(2027, 0, 4, 16).getTime();
  const start = async () => {
    const measure = () => Promise.resolve(disk);
    const backups = new AutomaticBackups({
      directory,
      source: () => source,
      log: testLogger([]),
      now: () => now,
      measure,
      deviceOf: (path) => Promise.resolve(path.endsWith('drive') ? 2 : 1),
    });
    onTestFinished(() => backups.stop());
    await backups.start();
    return backups;
  };
  const addFile = async (name: string, table = files) => {
    const id = createHash('sha256').update(name).digest('hex');
    await writeFile(join(outside, id), name);
    table.set(id, { id, name, sizeBytes: name.length, thumbnails: [] });
    return id;
  };
  /** Advances the clock and returns the latest backup's path. */
  const after = async (hours: number, backups: AutomaticBackups) => {
    now += hours * HOUR_MS;
    await backups.runIfDue();
    return backups.status().lastSuccess?.path ?? '';
  };
  return { directory, outside, files, archivedFiles, bootstrap, disk, start, addFile, after };
}

it('backs up soon after starting, then once a day, also on a computer that is off at night', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const { start, after } = await setUp();
  const backups = await start();
  expect(backups.status()).toMatchObject({ enabled: true, running: false, lastSuccess: null });
  vi.advanceTimersToNextTimer();
  const monday = await vi.waitUntil(() => backups.status().lastSuccess?.path, 10_000);
  expect(await after(1, await start())).toBe(monday);
  const morning = await start();
  const tuesday = await after(15, morning);
  expect(tuesday).not.toBe(monday);
  await morning.configure({ enabled: false });
  expect(await after(24, await start())).toBe(tuesday);
});

it('stores a file once, repairs its copy, and deletes it with the last backup that needs it', async () => {
  const { start, after, addFile, files, bootstrap } = await setUp();
  const backups = await start();
  await backups.configure({ keep: 2 });
  const kept = await addFile('kept');
  const deleted = await addFile('deleted');
  const folder = dirname(await after(0, backups));
  await writeFile(join(folder, 'files', kept), 'rot!');
  await writeFile(join(folder, 'notes.txt'), '');
  files.delete(deleted);
  await after(24, backups);
  expect(await readdir(join(folder, 'files'))).toHaveLength(2);
  await after(24, backups);
  expect(await readdir(join(folder, 'files'))).toEqual([kept]);
  expect(await readFile(join(folder, 'files', kept), 'utf8')).toBe('kept');
  const names = await readdir(folder);
  expect(names).toHaveLength(4);

  bootstrap.clusterId = 'second';
  expect(backups.status().lastSuccess).toBeNull();
  await after(1, backups);
  expect(await readdir(folder)).toEqual(names);
});

it('leaves out files and then stops as the disk fills, keeping the last backup', async () => {
  const { start, after, addFile, disk } = await setUp();
  const backups = await start();
  await backups.configure({ keep: 1 });
  await addFile('large');
  disk.freeBytes = disk.floorBytes;
  const path = await after(0, backups);
  expect(backups.warnings()).toMatchObject([{ error: { code: 'backupDiskLow' } }]);
  disk.freeBytes /= 2;
  expect(await after(24, backups)).toBe(path);
  expect(await inspectBackup(path)).toMatchObject({ missingFiles: [{ name: 'large' }] });
  expect(await readdir(dirname(path))).toHaveLength(2);
});

it('warns across restarts until the folder works again', async () => {
  const { start, after, outside, directory } = await setUp();
  const backups = await start();
  for (const folder of ['relative', join(directory, 'files')])
    await expect(backups.configure({ folder })).rejects.toThrow('full path');
  const folder = join(outside, 'drive');
  await backups.configure({ folder });
  await rm(folder, { recursive: true });
  await after(0, backups);
  expect((await start()).warnings()).toMatchObject([{ error: { code: 'backupNotFound' } }]);
  await mkdir(folder);
  expect(await after(0.5, backups)).toBe('');
  expect(await after(0.5, backups)).toContain(folder);
  expect(backups.warnings()).toEqual([]);
});

it('reports files that have gone from the folder, and refuses an archive without the folder', async () => {
  const { start, after, addFile } = await setUp();
  const id = await addFile('gone');
  const path = await after(0, await start());
  await rm(join(dirname(path), 'files', id));
  expect(await inspectBackup(path)).toMatchObject({ files: 0, missingFiles: [{ id }] });
  await rm(join(dirname(path), 'files'), { recursive: true });
  await expect(inspectBackup(path)).rejects.toThrow('folder next to it');
});

it('frees the files of older backups on a full disk when fewer are kept', async () => {
  const { start, after, addFile, files, disk } = await setUp();
  const backups = await start();
  await addFile('large');
  await after(0, backups);
  files.clear();
  const kept = await addFile('kept');
  const folder = dirname(await after(24, backups));
  disk.freeBytes = 0;
  await backups.configure({ keep: 1 });
  await after(24, backups);
  expect(await readdir(join(folder, 'files'))).toEqual([kept]);
});

it('includes the files of archived orders', async () => {
  const { archivedFiles, start, addFile, after } = await setUp();
  const id = await addFile('Emma', archivedFiles);
  const { blobs, summary } = await withArchive(await after(1, await start()), ({ manifest }) => manifest);
  expect([blobs.map(({ name }) => name), summary.files]).toEqual([[id], 1]);
});

it("asks for another place while a shop's backups share its disk", async () => {
  const { start, after, addFile, outside } = await setUp();
  const backups = await start();
  const isAsked = (asking = backups) => asking.warnings().some(({ code }) => code === 'backupSameDisk');
  await after(0, backups);
  expect(isAsked()).toBe(false);
  await addFile('hook');
  expect(isAsked()).toBe(true);
  await backups.configure({ folder: join(outside, 'drive') });
  expect(isAsked()).toBe(false);
  await backups.configure({ folder: join(outside, 'documents') });
  expect(isAsked(await start())).toBe(true);
  await backups.configure({ copiedElsewhere: true });
  await backups.configure({ keep: 3 });
  expect(isAsked(await start())).toBe(false);
  await backups.configure({ folder: null });
  expect(isAsked()).toBe(true);
});

it('has no warnings, and reads no shop, while the workstation is still opening', async () => {
  const source = () => expect.unreachable('The shop is not open yet.');
  const backups = new AutomaticBackups({ directory: await createTempDir(), source, log: testLogger([]) });
  expect(backups.warnings()).toEqual([]);
});

it("keeps an earlier release's settings", async () => {
  const { start, directory, outside } = await setUp();
  const settings = { enabled: true, folder: outside, keep: 30 };
  await writeFile(join(directory, 'backups.json'), JSON.stringify({ settings, error: null }));
  expect((await start()).status()).toMatchObject({ ...settings, copiedElsewhere: false });
});
