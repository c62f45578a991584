import { expect, it, vi } from 'vitest';
import { DEFAULT_SETTINGS, DesktopParams } from '#shared/contract/desktop.ts';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createDesktopHandler, OsError } from './desktop-handler.ts';

const diskFull = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
const about = { version: '0.1.0', records: '/srv/shop' };

function setup(translator = ENGLISH, now = () => 0, can: (permission: string) => boolean = () => true) {
  const mocks = {
    change: vi.fn(() => Promise.resolve()),
    configure: vi.fn(() => Promise.resolve()),
    run: vi.fn(() => Promise.resolve()),
    open: vi.fn(() => Promise.resolve()),
    choose: vi.fn(() => Promise.resolve()),
    set: vi.fn(() => Promise.resolve()),
    copyDiagnostics: vi.fn(() => Promise.resolve()),
    openLogs: vi.fn(() => Promise.resolve()),
    openNetworkSettings: vi.fn(() => Promise.resolve()),
  };
  const request = createDesktopHandler({
    settings: { get: () => DEFAULT_SETTINGS, update: mocks.change, subscribe: () => () => undefined },
    login: { getStatus: () => Promise.resolve({ on: true, fixed: false, message: null }), set: mocks.set },
    updates: { feed: '', state: { phase: 'off' }, configure: mocks.configure, run: mocks.run },
    slicers: { list: () => Promise.resolve(['OrcaSlicer']), open: mocks.open, choose: mocks.choose },
    languages: () => ['de-AT'],
    translator: () => translator,
    about,
    copyDiagnostics: mocks.copyDiagnostics,
    openLogs: mocks.openLogs,
    openNetworkSettings: mocks.openNetworkSettings,
    log: testLogger(),
    now,
    can,
  });
  return { ask: request, ...mocks };
}

it('opens the network settings only for someone who manages the app', async () => {
  for (const isAllowed of [true, false]) {
    const { ask, openNetworkSettings } = setup(
      ENGLISH,
      () => 0,
      () => isAllowed,
    );
    await ask({ type: 'openNetworkSettings' });
    expect(openNetworkSettings).toHaveBeenCalledTimes(Number(isAllowed));
  }
});

it('returns the current state', async () => {
  expect(await setup().ask({ type: 'status' })).toEqual({
    settings: DEFAULT_SETTINGS,
    startAtLogin: { on: true, fixed: false, message: null },
    updates: { feed: '', state: { phase: 'off' } },
    languages: ['de-AT'],
    about,
    problem: null,
  });
});

it('routes each request to its service', async () => {
  const { ask: request, change, set, copyDiagnostics, openLogs } = setup();
  await request({ type: 'change', change: { language: 'de' } });
  await request({ type: 'startAtLogin', on: false });
  await request({ type: 'copyDiagnostics' });
  expect(openLogs).not.toHaveBeenCalled();
  await request({ type: 'openLogs' });
  expect(change).toHaveBeenCalledWith({ language: 'de' });
  expect(set).toHaveBeenCalledWith(false);
  expect(copyDiagnostics).toHaveBeenCalledOnce();
  expect(openLogs).toHaveBeenCalledOnce();
});

it('lets only an admin choose the slicer, and never lets the page name its path', async () => {
  const { ask, open, choose, change } = setup(
    ENGLISH,
    undefined,
    (permission) => permission !== 'settings.manage',
  );
  expect(await ask({ type: 'openInSlicer', part: '7', slicer: 'OrcaSlicer' })).toMatchObject({
    slicers: ['OrcaSlicer'],
    problem: null,
  });
  await ask({ type: 'chooseSlicer' });
  await ask({ type: 'forgetSlicer', slicer: 'OrcaSlicer' });
  expect([open.mock.calls, choose.mock.calls, change.mock.calls]).toEqual([[['7', 'OrcaSlicer']], [], []]);
  for (const params of [
    { type: 'change', change: { prusaSlicer: '/bin/sh' } },
    { type: 'openInSlicer', part: '7', slicer: '/bin/sh' },
  ])
    expect(DesktopParams.safeParse(params).success).toBe(false);
});

it('reports errors in the current language', async () => {
  const english = setup();
  english.change.mockRejectedValue(diskFull);
  expect((await english.ask({ type: 'change', change: { language: 'de' } })).problem).toBe(
    'This setting applies until you quit PrintRaft, but could not be saved: the disk is full.',
  );
  const german = setup(createTranslator({ language: 'de', locale: 'de' }));
  german.openLogs.mockRejectedValue(new OsError('kein Programm dafür'));
  expect((await german.ask({ type: 'openLogs' })).problem).toBe(
    'Der Ordner ließ sich nicht öffnen: kein Programm dafür.',
  );
});

it('lets only admins configure and install updates', async () => {
  const { ask, configure, run } = setup(ENGLISH, undefined, (permission) => permission !== 'settings.manage');
  const settings = { enabled: true, feed: 'https://example.com/' };
  await ask({ type: 'configureUpdates', settings });
  await ask({ type: 'update', action: 'restart' });
  expect(configure).not.toHaveBeenCalled();
  expect(run).not.toHaveBeenCalled();
  expect(DesktopParams.safeParse({ type: 'change', change: { updates: settings } }).success).toBe(false);
});

it('rate-limits actions', async () => {
  let time = 0;
  const { ask: request, openLogs } = setup(ENGLISH, () => time);
  for (let n = 0; n < 100; n += 1) await request({ type: 'openLogs' });
  expect(openLogs).toHaveBeenCalledTimes(30);
  expect((await request({ type: 'openLogs' })).problem).toMatch(/Too many requests/);
  time += 60_000;
  expect((await request({ type: 'openLogs' })).problem).toBeNull();
});

it('lets a locked window change only the language', async () => {
  const { ask, change, set, copyDiagnostics, openLogs } = setup(
    ENGLISH,
    () => 0,
    () => false,
  );
  expect((await ask({ type: 'startAtLogin', on: false })).problem).toContain('settings.manage');
  await ask({ type: 'copyDiagnostics' });
  await ask({ type: 'openLogs' });
  await ask({ type: 'change', change: { notice: 'low', enabled: false } });
  await ask({ type: 'change', change: { language: 'de' } });
  for (const service of [set, copyDiagnostics, openLogs]) expect(service).not.toHaveBeenCalled();
  expect(change.mock.calls).toEqual([[{ language: 'de' }]]);
});
