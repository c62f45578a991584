/** Backing up and restoring a full shop, with real processes. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { filesDir } from '../../node/data-dir/access.ts';
import { cli, get, PASSPHRASE, readBackup, setSecret, start } from '../support/backups.ts';
import { CANARIES, findLeaks, readKeyFile, sendAsOwner } from '../support/canary.ts';
import { READY, READY_MS, demo } from '../support/demo.ts';

/** Parses JSON without what a new epoch resets. */
const parseStable = (text: string): unknown =>
  JSON.parse(text, (key, value: unknown) =>
    ['holders', 'owner', 'generation', 'printerControl', 'accessHeld', 'voided'].includes(key)
      ? undefined
      : value,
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
  await cli(restored.url, 'settings', '--hold-access', 'off');
  const signIn = await sendAsOwner(
    restored.url,
    'POST',
    '/session',
    { method: 'password', ...ada },
    { origin: restored.url },
  );
  expect(signIn.ok).toBe(true);
}, 600_000);
