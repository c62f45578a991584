/** Backing up and restoring, with real processes. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { BackupStatus, InspectedBackup } from '#shared/contract/backups.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { encodeArchive, type Manifest, saveArchive, withArchive } from '../../node/backup/archive.ts';
import { filesDir } from '../../node/data-dir/access.ts';
import { cli, get, launch, PASSPHRASE, readBackup, setSecret, start } from '../support/backups.ts';
import { CANARIES, readKeyFile, sendAsOwner } from '../support/canary.ts';
import { createTempDir, readTree } from '../support/fixtures.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { until } from '../support/until.ts';

const SAMPLE = 'electron/cli/demo/samples/spacer.gcode';

async function startSmallShop() {
  const node = await start(['--create', 'Northside']);
  await setSecret(node.url);
  const body = await readFile(SAMPLE);
  const added = await fetchAsOwner(`${node.url}/api/v2/files?name=spacer.gcode`, { method: 'POST', body });
  return { ...node, fileId: ((await added.json()) as { id: string }).id };
}

it('refuses bad input and changes nothing', async () => {
  const shop = await startSmallShop();
  const folder = await createTempDir();
  const good = join(folder, 'good');
  await cli(shop.url, 'backup', 'create', good, '--passphrase');
  const bytes = await readFile(good);
  await writeFile(join(folder, 'truncated'), bytes.subarray(0, -100));
  await writeFile(join(folder, 'empty'), '');
  await writeFile(
    join(folder, 'altered'),
    bytes.map((byte, at) => (at === 10 ? byte ^ 1 : byte)),
  );
  const { manifest, lines } = await readBackup(good);
  // These have a valid checksum.
  const forge = (name: string, change: Partial<Manifest>, records = lines) =>
    withArchive(
      good,
      ({ readBlob }) =>
        saveArchive(
          join(folder, name),
          encodeArchive({ ...manifest, ...change }, records, () => readBlob(manifest.blobs[0]!)),
        ),
      PASSPHRASE,
    );
  await forge('older', { format: 1 });
  await forge('newer', { format: FORMAT + 1 });
  await forge('lost-record', { blobs: [] }, lines.slice(0, -1));
  await forge('wrong-file', { blobs: [{ ...manifest.blobs[0]!, name: '0'.repeat(64) }] });
  await forge('escaping', { external: true, blobs: [{ ...manifest.blobs[0]!, name: '../shop.json' }] });

  const fresh = await start([]);
  const restore = async (url: string, path: string, passphrase = PASSPHRASE): Promise<unknown> =>
    (await sendAsOwner(url, 'POST', '/backups/restore', { path, passphrase })).json();
  const upload = async (body: Uint8Array<ArrayBuffer>): Promise<unknown> =>
    (await fetchAsOwner(`${fresh.url}/api/v2/backups/upload`, { method: 'POST', body })).json();
  const untouched = await readTree(fresh.data);
  for (const [code, names] of Object.entries({
    backupDamaged: ['truncated', 'empty', 'altered', 'lost-record', 'wrong-file', 'escaping'],
    backupOlder: ['older'],
    backupNewer: ['newer'],
    backupNotFound: ['absent'],
  }))
    for (const name of names)
      expect(await restore(fresh.url, join(folder, name)), name).toMatchObject({ code });
  expect(await restore(fresh.url, good, 'wrong')).toMatchObject({ code: 'backupWrongPassphrase' });
  expect(await restore(fresh.url, good, '')).toMatchObject({ code: 'backupNeedsPassphrase' });
  expect(await restore(shop.url, good)).toMatchObject({ code: 'backupInUse' });
  expect(await upload(bytes.subarray(1))).toMatchObject({ code: 'backupDamaged' });

  await shop.entry.kill('SIGTERM');
  const stopped = await readTree(shop.data);
  const absent = join(folder, 'data');
  for (const [data, file, passphrase, message] of [
    [shop.data, good, PASSPHRASE, /already holds a shop/],
    [fresh.data, good, PASSPHRASE, /in use|already/],
    [absent, good, 'wrong', /passphrase is wrong/],
    [absent, good, undefined, /PRINTRAFT_BACKUP_PASSPHRASE/],
    [absent, join(folder, 'truncated'), PASSPHRASE, /incomplete/],
  ] as const) {
    const { entry } = await launch(data, ['--restore', file], passphrase);
    expect([(await entry.ended).code, entry.stderr]).toEqual([1, expect.stringMatching(message)]);
  }
  expect([await readTree(shop.data), await readTree(fresh.data), existsSync(absent)]).toEqual([
    stopped,
    untouched,
    false,
  ]);

  const { path } = InspectedBackup.parse(await upload(bytes));
  expect(await restore(fresh.url, path)).toMatchObject({ shop: 'Northside', files: 1 });
  expect(await readKeyFile(fresh.data)).toEqual(await readKeyFile(shop.data));
  expect(existsSync(path)).toBe(false);
});

it('warns about a failing folder, lists missing files, and restores an automatic backup without secrets', async () => {
  const shop = await startSmallShop();
  const root = await createTempDir();
  const folder = join(root, 'drive');
  await cli(shop.url, 'backup', 'on', '--folder', folder);
  const status = BackupStatus.parse(JSON.parse((await cli(shop.url, '--json', 'backup', 'run')).stdout));
  const { path } = status.lastSuccess!;

  await rename(folder, `${folder}-unplugged`);
  expect((await sendAsOwner(shop.url, 'POST', '/backups/run', {})).status).toBe(422);
  await until('the warning', async () =>
    (await (await get(shop.url, '/membership')).text()).includes('backupFailed'),
  );
  await rename(`${folder}-unplugged`, folder);

  await rm(join(filesDir(shop.data), shop.fileId));
  const { stderr } = await cli(shop.url, 'backup', 'create', join(root, 'partial.zip'));
  expect(stderr).toContain('Missing from the backup: spacer.gcode');

  expect(await readdir(join(dirname(path), 'files'))).toContain(shop.fileId);
  const restored = await start(['--restore', path]);
  const content = await (await get(restored.url, `/files/${shop.fileId}/content`)).arrayBuffer();
  expect(createHash('sha256').update(Buffer.from(content)).digest('hex')).toBe(shop.fileId);
  expect(await readKeyFile(restored.data)).toBeNull();
  await setSecret(restored.url);
});

it('warns a restored shop while the original is running, and leaves the original alone', async () => {
  const original = await start(['--create', 'Northside', '--name', 'Office']);
  const file = join(await createTempDir(), 'backup.zip');
  await cli(original.url, 'backup', 'create', file);
  const restored = await start(['--restore', file]);
  const isWarned = async (url: string) =>
    (await (await get(url, '/membership')).text()).includes('"originalRunning","names":["Office"]');

  await until('the warning', () => isWarned(restored.url));
  expect(await (await get(original.url, '/membership')).text()).not.toMatch(/recovered|originalRunning/);
  await original.entry.kill();
  await until('the warning to end', async () => !(await isWarned(restored.url)));
});

it('lets only the owner into a restored shop until its people and tokens are reviewed', async () => {
  const original = await start(['--create', 'Northside']);
  const ada = { name: 'Ada', password: CANARIES.password };
  await sendAsOwner(original.url, 'POST', '/users', { ...ada, role: 'admin' });
  const created = await sendAsOwner(original.url, 'POST', '/tokens', { name: 'Script', scope: 'admin' });
  const { token } = (await created.json()) as { token: string };
  const file = join(await createTempDir(), 'backup.zip');
  await cli(original.url, 'backup', 'create', file);
  await original.entry.kill();

  const { url } = await start(['--restore', file]);
  const tryBoth = async () => {
    const answers = [
      await fetch(`${url}/api/v2/jobs`, { headers: { authorization: `Bearer ${token}` } }),
      await sendAsOwner(url, 'POST', '/session', { method: 'password', ...ada }, { origin: url }),
    ];
    return answers.map(({ status }) => status);
  };
  const today = async () => (await get(url, '/attention')).text();
  await until('the row on Today', async () => (await today()).includes('"accessHeld"'));
  expect(await tryBoth()).toEqual([403, 403]);
  await cli(url, 'settings', '--hold-access', 'off');
  expect(await tryBoth()).toEqual([200, 200]);
  expect(await today()).not.toContain('accessHeld');
});
