/** Backing up and restoring, with real processes. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { BackupFile, BackupStatus } from '#shared/contract/backups.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { encodeArchive, type Manifest, saveArchive, withArchive } from '../../node/backup/archive.ts';
import { filesDir } from '../../node/data-dir/access.ts';
import { CANARIES, findLeaks, readKeyFile, sendAsOwner } from '../support/canary.ts';
import { READY, READY_MS, demo } from '../support/demo.ts';
import { createTempDir, readTree, startEntry } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { until } from '../support/until.ts';

const PASSPHRASE = 'correct horse battery';
const SAMPLE = 'electron/cli/demo/samples/spacer.gcode';

async function launch(data: string, args: readonly string[], passphrase?: string) {
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const env = { PRINTRAFT_BACKUP_PASSPHRASE: passphrase };
  const entry = startEntry('headless', ['--data', data, '--http', http, '--link', peerAddress, ...args], {
    env,
  });
  return { entry, data, url: `http://${http}` };
}

async function start(args: readonly string[], passphrase?: string) {
  const node = await launch(await createTempDir(), args, passphrase);
  await node.entry.waitForOutput(/Sign in/);
  return node;
}

/** Runs a command that must succeed, with the passphrase on stdin. */
async function cli(url: string, ...args: string[]) {
  const entry = startEntry('printraft', ['--http', new URL(url).host, ...args], { stdin: true });
  entry.type(`${PASSPHRASE}\n`);
  entry.endInput();
  expect((await entry.ended).code, entry.stderr).toBe(0);
  return entry;
}

const get = (url: string, path: string) => fetchAsOwner(`${url}/api/v2${path}`);
const setSecret = async (url: string) =>
  expect((await sendAsOwner(url, 'PUT', '/secrets/test', { value: CANARIES.secret })).status).toBe(204);

async function startSmallShop() {
  const node = await start(['--create', 'Northside']);
  await setSecret(node.url);
  const body = await readFile(SAMPLE);
  const added = await fetchAsOwner(`${node.url}/api/v2/files?name=spacer.gcode`, { method: 'POST', body });
  return { ...node, fileId: ((await added.json()) as { id: string }).id };
}

const readBackup = (path: string) =>
  withArchive(path, async ({ manifest, records }) => {
    const lines = [];
    for await (const line of records()) lines.push(line);
    return { manifest, lines };
  });

/** Parses JSON without what a new epoch resets. */
const parseStable = (text: string): unknown =>
  JSON.parse(text, (key, value: unknown) =>
    ['holders', 'owner', 'generation', 'printerControl', 'voided'].includes(key) ? undefined : value,
  );

it('restores the demo’s shop identically from a backup made while it is read-only', async () => {
  const shop = await demo();
  const running = shop.run();
  await running.waitForOutput(READY, READY_MS);
  const url = shop.url(1);
  await setSecret(url);
  const ada = { name: 'Ada', password: CANARIES.password };
  expect((await sendAsOwner(url, 'POST', '/users', { ...ada, role: 'admin' })).status).toBe(201);
  const first = join(shop.cwd, 'first.zip');
  const second = join(shop.cwd, 'second.zip');
  // A backup fetches what this workstation lacks.
  await rm(filesDir(join(shop.cwd, '.demo', '1')), { recursive: true, maxRetries: 3 });
  await cli(url, 'backup', 'create', first);
  for (const number of [2, 3]) process.kill(await shop.pid(number), 'SIGKILL');
  await cli(url, 'backup', 'create', first, '--passphrase');
  const exported = await (await get(url, '/export?consistency=local')).text();
  await running.kill('SIGTERM');

  const restored = await start(['--restore', first], PASSPHRASE);
  expect(parseStable(await (await get(restored.url, '/export')).text())).toEqual(parseStable(exported));
  await cli(restored.url, 'backup', 'create', second, '--passphrase');
  const before = await readBackup(first);
  const after = await readBackup(second);
  // The new workstation, unlike the demo's, has a random id. It reports its slicer, if this computer has one.
  const records = (lines: string[]) =>
    lines.filter((line) => !/^\["(state"|session"|slicers",{"id":"n-)/.test(line)).map(parseStable);
  expect(records(after.lines)).toEqual(records(before.lines));
  expect(after.lines.join()).toContain('"printerControl":false');
  expect(after.manifest.blobs).toEqual(before.manifest.blobs);
  expect(after.manifest.summary).toMatchObject({ missingFiles: [], secrets: 'included' });
  expect(after.manifest.summary.files).toBeGreaterThan(5);

  const { key } = (await readKeyFile(restored.data))!;
  expect(findLeaks({ ...CANARIES, key, PASSPHRASE }, { backup: JSON.stringify(before) })).toEqual([]);
  const signIn = await sendAsOwner(
    restored.url,
    'POST',
    '/session',
    { method: 'password', ...ada },
    { origin: restored.url },
  );
  expect(signIn.ok).toBe(true);
}, 600_000);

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
    withArchive(good, ({ readBlob }) =>
      saveArchive(
        join(folder, name),
        encodeArchive({ ...manifest, ...change }, records, () => readBlob(manifest.blobs[0]!)),
      ),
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
    [absent, good, undefined, /--without-secrets/],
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

  const { path } = BackupFile.parse(await upload(bytes));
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
