/** The real electron-updater against a feed on loopback. Nothing is installed. */
import { once } from 'node:events';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isPosix } from '../../../shared/testing/platform.ts';
import type { PrepareRestart } from '../../api/restart-interface.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createTempDir, readTree } from '../../test/support/fixtures.ts';
import { until } from '../../test/support/until.ts';
import { openSettings } from '../settings/settings.ts';
import { type FeedFault, startFeed } from '../testing/update-feed.ts';
import { InvalidFeedError, UpdateService } from './service.ts';
import { createUpdater, type PackageType } from './updater.ts';

const CONTENTS = 'new version '.repeat(20_000);
const READY = { phase: 'ready', version: '99.0.0' };

async function setup(type: PackageType = 'deb', extension = 'deb') {
  const [profile, cache] = [await createTempDir(), await createTempDir()];
  const feed = await startFeed(`PrintRaft.${extension}`, Buffer.from(CONTENTS));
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
  const confirmFeed = vi.fn(() => Promise.resolve(true));
  const prepareRestart = vi.fn<PrepareRestart>(() => Promise.resolve(steps.push('hand over') > 0));
  const service = new UpdateService({
    settings: openSettings(join(profile, 'settings.json')),
    defaultFeed: feed.url,
    loadUpdater: () => Promise.resolve({ ...updater, install }),
    confirmFeed,
    onReady: vi.fn(),
    node: {
      prepareRestart,
      stop: () => Promise.resolve(void steps.push('stop')),
      start: () => steps.push('start'),
    },
    log: testLogger(),
  });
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
  return { service, feed, steps, confirmFeed, prepareRestart, enable, downloads, cache, useRealInstaller };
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

it.each(['1.0.0', '0.9.0'])('ignores version %s', async (version) => {
  const { feed, enable } = await setup();
  feed.version = version;
  expect(await enable()).toEqual({ phase: 'current' });
});

it.each<[FeedFault, string]>([
  ['checksum', 'checksum'],
  ['cut', 'download'],
  ['insecureRedirect', 'download'],
  ['redirectLoop', 'download'],
  ['notAFeed', 'check'],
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
