/** The real electron-updater against a feed on loopback. Only a script is installed, in a temporary folder. */
import { EventEmitter, once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isPosix } from '#shared/testing/platform.ts';
import type { PrepareRestart } from '../../api/restart-interface.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createTempDir, readTree } from '../../test/support/fixtures.ts';
import { until } from '../../test/support/until.ts';
import { openSettings } from '../settings/settings.ts';
import { type FeedFault, startFeed, UPDATE_KEY } from '../testing/update-feed.ts';
import { type PackageType, parsePublicKey } from './manifest.ts';
import { InvalidFeedError, UpdateService } from './service.ts';
import { createUpdater } from './updater.ts';

const CONTENTS = 'new version '.repeat(20_000);
const STARTS = '#!/bin/sh\n: > "$STARTED"\n';
const READY = { phase: 'ready', version: '99.0.0' };

async function setup(
  type: PackageType = 'deb',
  extension = 'deb',
  key = parsePublicKey(UPDATE_KEY),
  contents = CONTENTS,
) {
  const profile = await createTempDir();
  const cache = await createTempDir();
  const feed = await startFeed(type, `PrintRaft.${extension}`, Buffer.from(contents));
  const config = join(profile, 'app-update.yml');
  await writeFile(config, 'updaterCacheDirName: updater');
  const updater = createUpdater(type, config, {
    version: '1.0.0',
    name: 'PrintRaft',
    isPackaged: true,
    appUpdateConfigPath: config,
    userDataPath: profile,
    baseCachePath: cache,
    whenReady: () => Promise.resolve(),
    relaunch: vi.fn(),
    quit: vi.fn(),
    onQuit: vi.fn(),
  });
  const steps: string[] = [];
  const install = vi.fn((): Promise<never> => {
    steps.push('install');
    return Promise.reject(new Error('Not authorized'));
  });
  const useRealInstaller = () => install.mockImplementation(updater.install);
  onTestFinished(() => void vi.unstubAllEnvs());
  // A desktop's password prompt, so that the tests do not depend on who runs them.
  await writeFile(join(profile, 'pkexec'), '', { mode: 0o755 });
  vi.stubEnv('PATH', profile + delimiter + (process.env.PATH ?? ''));
  const confirmFeed = vi.fn(() => Promise.resolve(true));
  const prepareRestart = vi.fn<PrepareRestart>(() => Promise.resolve(steps.push('hand over') > 0));
  const onReady = vi.fn();
  const launch = async () =>
    new UpdateService({
      key,
      settings: await openSettings(join(profile, 'settings.json')),
      defaultFeed: feed.url,
      loadUpdater: () => Promise.resolve({ ...updater, install }),
      confirmFeed,
      onReady,
      node: {
        prepareRestart,
        stop: () => Promise.resolve(void steps.push('stop')),
        start: () => steps.push('start'),
      },
      log: testLogger(),
    });
  const service = await launch();
  onTestFinished(() => service.configure({ enabled: false, feed: '' }));
  const enable = async () => {
    await service.configure({ enabled: true, feed: feed.url });
    return until(
      'the check',
      () => !['checking', 'downloading'].includes(service.state.phase) && service.state,
    );
  };
  const downloads = async () =>
    [...(await readTree(cache))].filter(([name]) => name.endsWith(extension)).map(([, text]) => text);
  return {
    service,
    launch,
    onReady,
    feed,
    steps,
    confirmFeed,
    prepareRestart,
    enable,
    downloads,
    cache,
    useRealInstaller,
  };
}

it('contacts nobody until the user agrees', async () => {
  const { service, feed, confirmFeed, enable } = await setup();
  await service.run('check');
  confirmFeed.mockResolvedValue(false);
  expect(await enable()).toEqual({ phase: 'off' });
  expect(feed.requests).toBe(0);
});

it.each(['http://192.168.1.2/', 'http://127.0.0.1.example/', 'https://a:b@a.example/', 'file:///tmp', 'x'])(
  'refuses the feed %s',
  async (feed) => {
    const { service } = await setup();
    await expect(service.configure({ enabled: true, feed })).rejects.toThrow(InvalidFeedError);
    expect(service.state.phase).toBe('off');
  },
);

it.each([
  ['deb', 'deb'],
  ['rpm', 'rpm'],
  ['nsis', 'exe'],
] as const)('downloads a newer %s package without installing it', async (type, extension) => {
  const { enable, downloads, steps } = await setup(type, extension);
  expect(await enable()).toEqual(READY);
  expect(await downloads()).toEqual([CONTENTS]);
  expect(steps).toEqual([]);
});

it('offers 1.1.0 to a computer that has 1.0.0', async () => {
  const { feed, enable } = await setup();
  feed.version = '1.1.0';
  expect(await enable()).toEqual({ phase: 'ready', version: '1.1.0' });
});

it.each(['1.0.0', '0.9.0', '2.0.0-beta.1'])('ignores version %s', async (version) => {
  const { feed, enable } = await setup();
  feed.version = version;
  expect(await enable()).toEqual({ phase: 'current' });
});

it.each<[FeedFault, string]>([
  ['checksum', 'checksum'],
  ['cut', 'download'],
  ['insecureRedirect', 'download'],
  ['redirectLoop', 'download'],
  ['tooLarge', 'download'],
  ['notAFeed', 'check'],
  ['hugeManifest', 'check'],
  ['unsigned', 'signature'],
  ['wrongKey', 'signature'],
  ['altered', 'signature'],
  ['expired', 'signature'],
  ['future', 'signature'],
])('keeps nothing after the fault %s, and can retry', async (fault, step) => {
  const { service, feed, enable, downloads, steps } = await setup();
  feed.fault = fault;
  expect(await enable()).toEqual({ phase: 'failed', step });
  await service.run('restart');
  expect(steps).toEqual([]);
  expect(await downloads()).toEqual([]);
  feed.fault = null;
  await service.run('check');
  expect(service.state).toEqual(READY);
});

it('offers nothing without a key', async () => {
  const { enable, feed } = await setup('deb', 'deb', null);
  expect(await enable()).toEqual({ phase: 'unsupported' });
  expect(feed.requests).toBe(0);
});

it('does not mind an expired manifest that offers nothing newer', async () => {
  const { enable, feed } = await setup();
  Object.assign(feed, { version: '1.0.0', fault: 'expired' });
  expect(await enable()).toEqual({ phase: 'current' });
});

it('refuses the replayed manifest of a withdrawn version, also after a restart', async () => {
  const { service, launch, enable, feed, downloads } = await setup();
  feed.version = '1.0.0';
  await enable();
  await service.configure({ enabled: false, feed: feed.url });
  Object.assign(feed, { version: '99.0.0', signedAt: feed.signedAt - 1 });
  expect(await enable()).toEqual({ phase: 'failed', step: 'signature' });
  const restarted = await launch();
  await restarted.run('check');
  expect(restarted.state).toEqual({ phase: 'failed', step: 'signature' });
  expect(await downloads()).toEqual([]);
});

it.each([
  ['restart', { version: '1.0.0' }, { phase: 'failed', step: 'withdrawn' }],
  ['restart', { version: '99.0.1' }, { phase: 'failed', step: 'withdrawn' }],
  // The same version, with another package.
  ['restart', { fault: 'checksum' }, { phase: 'failed', step: 'withdrawn' }],
  ['restart', { fault: 'wrongKey' }, { phase: 'failed', step: 'signature' }],
  ['check', { version: '1.0.0' }, { phase: 'current' }],
] as const)('does not install a download after a %s finds %o', async (action, change, state) => {
  const { service, enable, feed, steps } = await setup();
  await enable();
  Object.assign(feed, change, { signedAt: feed.signedAt + 1 });
  await service.run(action);
  expect(service.state).toEqual(state);
  await service.run('restart');
  expect(steps).toEqual([]);
});

it.each([
  ['its turn comes', null, ['stop', 'start']],
  ['the user restarts at once', 'restartNow', []],
] as const)('does not install what was withdrawn during the wait, when %s', async (_, action, expected) => {
  const { service, enable, feed, steps, prepareRestart } = await setup();
  prepareRestart.mockImplementation(async ({ signal, onProgress }) => {
    onProgress({ reason: 'offline', names: ['Office'] });
    Object.assign(feed, { version: '1.0.0', signedAt: feed.signedAt + 1 });
    if (action !== null) await once(signal, 'abort');
    return !signal.aborted;
  });
  await enable();
  const restarting = service.run('restart');
  if (action !== null) {
    await until('the wait', () => service.state.phase === 'waiting');
    await service.run(action);
  }
  await restarting;
  expect(steps).toEqual(expected);
  expect(service.state).toEqual({ phase: 'failed', step: 'withdrawn' });
});

it('gives up on a manifest that never ends, at the deadline or when the settings change', async () => {
  const { service, enable, feed } = await setup();
  const deadline = new AbortController();
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(deadline.signal);
  onTestFinished(() => timeout.mockRestore());
  feed.fault = 'endlessManifest';
  const first = enable();
  await until('the request', () => feed.requests === 1);
  deadline.abort();
  expect(await first).toEqual({ phase: 'failed', step: 'check' });

  void service.run('check');
  await until('the second request', () => feed.requests === 2);
  feed.fault = null;
  expect(await enable()).toEqual(READY);
});

it('announces a version once, however often it checks', async () => {
  const { service, enable, onReady } = await setup();
  await enable();
  await service.run('check');
  expect(service.state).toEqual(READY);
  expect(onReady).toHaveBeenCalledOnce();
});

it.each([{ type: 'rpm' }, { arch: 'other' }])('does not offer a package with %o', async (change) => {
  const { service, enable, feed, downloads, steps } = await setup();
  Object.assign(feed, change);
  expect(await enable()).toEqual({ phase: 'manual', version: '99.0.0' });
  await service.run('restart');
  expect([await downloads(), steps]).toEqual([[], []]);
});

it('does not offer an AppImage whose folder cannot be written to', async () => {
  const { enable, cache } = await setup('appImage', 'AppImage');
  vi.stubEnv('APPIMAGE', join(cache, 'unmounted', 'PrintRaft.AppImage'));
  expect(await enable()).toEqual({ phase: 'manual', version: '99.0.0' });
});

it('hands over and stops before installing, and starts again if that fails', async () => {
  const { service, enable, steps } = await setup();
  await enable();
  await service.run('restart');
  expect(steps).toEqual(['hand over', 'stop', 'install', 'start']);
  expect(service.state).toEqual({ phase: 'failed', step: 'install' });
});

it.each([
  ['deleted', (file: string) => rm(file)],
  ['changed', (file: string) => writeFile(file, 'damaged')],
])('keeps the installed version if the download is %s before the restart', async (_name, damage) => {
  const { service, enable, steps, downloads, cache, useRealInstaller } = await setup('appImage', 'AppImage');
  const image = join(await createTempDir(), 'PrintRaft.AppImage');
  await writeFile(image, 'old');
  vi.stubEnv('APPIMAGE', image);
  useRealInstaller();
  await enable();
  await damage(join(cache, 'updater', 'pending', 'PrintRaft.AppImage'));
  await service.run('restart');
  expect(await readFile(image, 'utf8')).toBe('old');
  expect(service.state).toEqual({ phase: 'failed', step: 'checksum' });
  expect(steps.at(-1)).toBe('start');
  await service.run('check');
  expect(await downloads()).toEqual([CONTENTS]);
});

/** After an installation, the library announces the restart through Electron. */
function standInForElectron(): void {
  const { cache, resolve } = createRequire(import.meta.url);
  cache[resolve('electron')] = {
    exports: { autoUpdater: new EventEmitter() },
    loaded: true,
  } as NodeJS.Module;
  onTestFinished(() => void Reflect.deleteProperty(cache, resolve('electron')));
}

it.runIf(isPosix).each(['PrintRaft-1.0.0-linux-x86_64.AppImage', 'PrintRaft.AppImage'])(
  'installs an update under the name %s, which the login item starts',
  async (name) => {
    const { service, enable, useRealInstaller } = await setup('appImage', 'AppImage', undefined, STARTS);
    const folder = await createTempDir();
    const image = join(folder, name);
    await writeFile(image, 'old');
    vi.stubEnv('APPIMAGE', image);
    standInForElectron();
    vi.stubEnv('STARTED', join(folder, 'started'));
    useRealInstaller();
    await enable();
    void service.run('restart');
    await until('the new version to start', () => existsSync(join(folder, 'started')));
    expect((await readdir(folder)).sort()).toEqual([name, 'started']);
    expect(await readFile(image, 'utf8')).toBe(STARTS);
  },
);

it('asks for an update through the proxy that the environment names', async () => {
  const { service } = await setup();
  const tunnels: (string | undefined)[] = [];
  const proxy = createServer().on('connect', ({ url }, socket) => {
    tunnels.push(url);
    socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n');
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => proxy.close().closeAllConnections());
  const host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  vi.stubEnv('https_proxy', `http://${host}`);
  for (const name of ['no_proxy', 'NO_PROXY']) vi.stubEnv(name, '');
  await service.configure({ enabled: true, feed: `https://${host}/` });
  await until('the check', () => service.state.phase === 'failed');
  expect(tunnels).toEqual([host]);
});

it.runIf(isPosix)('does not ask for the password again after the user declines', async () => {
  const { service, enable, useRealInstaller } = await setup();
  const bin = await createTempDir();
  for (const name of ['pkexec', 'dpkg', 'apt', 'apt-get'])
    await writeFile(join(bin, name), '#!/bin/sh\necho run >> "$PATH/log"\nexit 126\n', { mode: 0o755 });
  vi.stubEnv('PATH', bin);
  useRealInstaller();
  await enable();
  await service.run('restart');
  expect(service.state).toEqual({ phase: 'failed', step: 'install' });
  expect(await readFile(join(bin, 'log'), 'utf8')).toBe('run\n');
});

it.each([
  ['cancel', []],
  ['restartNow', ['stop', 'install', 'start']],
] as const)('ends the wait for its turn on %s', async (action, expected) => {
  const { service, enable, steps, prepareRestart } = await setup();
  prepareRestart.mockImplementation(({ signal, onProgress }) => {
    onProgress({ reason: 'turn', names: ['Office'] });
    return once(signal, 'abort').then(() => false);
  });
  await enable();
  void service.run('restart');
  await until('the wait', () => service.state.phase === 'waiting');
  await service.run(action);
  expect(steps).toEqual(expected);
});
