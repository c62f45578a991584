/** The canaries in the app window, and the shop key with Electron's `safeStorage`. */
import { spawn, spawnSync } from 'node:child_process';
import { expect, it, onTestFinished } from 'vitest';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { startSessionBus } from '../../desktop/testing/session-bus.ts';
import { startApp, startSolo, waitForShopUi } from '../../desktop/testing/solo-app.ts';
import {
  CANARIES,
  findLeaks,
  privateValues,
  readFiles,
  readKeyFile,
  sendAsOwner,
} from '../support/canary.ts';
import { createTempDir } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import { ownerToken } from '../support/owner.ts';
import { until } from '../support/until.ts';

const hasKeyring = spawnSync('gnome-keyring-daemon', ['--version']).status === 0;
if (!hasKeyring) console.warn('NOT TESTED: safeStorage requires gnome-keyring.');

const setSecret = async (url: string) =>
  (await sendAsOwner(url, 'PUT', '/secrets/mk4', { value: CANARIES.secret })).status;

it("keeps secrets and hashes out of the renderer's memory, diagnostics and the profile", async () => {
  const data = await createTempDir();
  const { app, url } = await startSolo(data);
  const page = await waitForShopUi(app);
  expect(await setSecret(url)).toBe(204);
  const control = 'vB6-public-Control-5Tn';
  const created = await sendAsOwner(url, 'POST', '/tokens', { name: control, scope: 'viewer' });
  const { token } = (await created.json()) as { token: string };
  await page.evaluate(() => {
    location.hash = '#/settings/about';
  });
  await page.getByRole('button', { name: 'Copy diagnostics' }).click();
  await page.getByText('Copied to clipboard.').waitFor();
  const diagnostics = String(await evalInMain(app, `require('electron').clipboard.readText()`));
  let heap = '';
  const devTools = await page.context().newCDPSession(page);
  devTools.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => (heap += chunk));
  await devTools.send('HeapProfiler.takeHeapSnapshot');
  const owner = ownerToken(url)!;
  await app.kill('SIGTERM');

  const seen = { heap, diagnostics, output: app.stdout + app.stderr };
  const files = await readFiles(data);
  const stored = privateValues(files);
  expect(findLeaks({ secret: CANARIES.secret, token }, { ...seen, ...files })).toEqual([]);
  expect(findLeaks({ ...stored, owner }, seen)).toEqual([]);
  expect(Object.keys(stored)).toHaveLength(2);
  expect(findLeaks({ control }, seen)).toEqual(['control in heap']);
  expect(diagnostics).toContain('Recent log lines');
});

it.runIf(hasKeyring)('protects the shop key with the keyring once there is one', async () => {
  const data = await createTempDir();
  const home = await createTempDir();
  const bus = await startSessionBus();
  onTestFinished(() => bus.stop());
  const env = { ...process.env, DBUS_SESSION_BUS_ADDRESS: bus.address };
  const keyring = spawn('gnome-keyring-daemon', ['--foreground', '--unlock', '--components=secrets'], {
    env: { ...env, HOME: home, XDG_DATA_HOME: home, XDG_RUNTIME_DIR: home },
  });
  onTestFinished(() => void keyring.kill());
  keyring.stdin.end('password');
  const listNames = ['--print-reply', '--dest=org.freedesktop.DBus', '/', 'org.freedesktop.DBus.ListNames'];
  await until('the keyring', () =>
    spawnSync('dbus-send', listNames, { env }).stdout.includes('org.freedesktop.secrets'),
  );

  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const run = async (store: string) => {
    const app = await startApp(
      [`--password-store=${store}`, '--data', data, '--create', 'A', '--http', http, '--link', peerAddress],
      env,
    );
    const status = await setSecret(`http://${http}`);
    await app.kill();
    return [status, (await readKeyFile(data))?.keychain];
  };
  expect(await run('basic')).toEqual([204, false]);
  expect(await run('gnome-libsecret')).toEqual([204, true]);
  expect(await run('basic')).toEqual([409, true]);
  expect(await run('gnome-libsecret')).toEqual([204, true]);
});
