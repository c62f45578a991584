import { expect, it, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../shared/contract/desktop.ts';
import { createTranslator, ENGLISH } from '../../../shared/i18n/translator.ts';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { createDesktopHandler, OsError } from './desktop-handler.ts';

const diskFull = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
const about = { version: '0.1.0', build: 'b', records: '/srv/shop' };

function setup(translator = ENGLISH, now = () => 0) {
  const mocks = {
    change: vi.fn(() => Promise.resolve()),
    set: vi.fn(() => Promise.resolve()),
    copyDiagnosis: vi.fn(() => Promise.resolve()),
    openLogs: vi.fn(() => Promise.resolve()),
  };
  const ask = createDesktopHandler({
    settings: { now: () => DEFAULT_SETTINGS, change: mocks.change, follow: () => () => undefined },
    login: { getStatus: () => Promise.resolve({ on: true, fixed: false, sentence: null }), set: mocks.set },
    languages: () => ['de-AT'],
    words: () => translator,
    ...{ about, copyDiagnosis: mocks.copyDiagnosis, openLogs: mocks.openLogs, log: testLogger(), now },
  });
  return { ask, ...mocks };
}

it('returns the current state', async () => {
  expect(await setup().ask({ ask: 'look' })).toEqual({
    settings: DEFAULT_SETTINGS,
    startAtLogin: { on: true, fixed: false, sentence: null },
    languages: ['de-AT'],
    about,
    problem: null,
  });
});

it('routes each request to its service', async () => {
  const { ask, change, set, copyDiagnosis, openLogs } = setup();
  await ask({ ask: 'change', change: { language: 'de' } });
  await ask({ ask: 'startAtLogin', on: false });
  await ask({ ask: 'copyDiagnosis' });
  expect(openLogs).not.toHaveBeenCalled();
  await ask({ ask: 'openLogs' });
  expect(change).toHaveBeenCalledWith({ language: 'de' });
  expect(set).toHaveBeenCalledWith(false);
  expect(copyDiagnosis).toHaveBeenCalledOnce();
  expect(openLogs).toHaveBeenCalledOnce();
});

it('reports errors in the current language', async () => {
  const english = setup();
  english.change.mockRejectedValue(diskFull);
  expect((await english.ask({ ask: 'change', change: { language: 'de' } })).problem).toBe(
    'This setting applies until you quit PrintRaft, but could not be saved: the disk is full.',
  );
  const german = setup(createTranslator({ language: 'de', locale: 'de' }));
  german.openLogs.mockRejectedValue(new OsError('kein Programm dafür'));
  expect((await german.ask({ ask: 'openLogs' })).problem).toBe(
    'Der Ordner ließ sich nicht öffnen: kein Programm dafür.',
  );
});

it('rate-limits actions', async () => {
  let time = 0;
  const { ask, openLogs } = setup(ENGLISH, () => time);
  for (let n = 0; n < 100; n += 1) await ask({ ask: 'openLogs' });
  expect(openLogs).toHaveBeenCalledTimes(30);
  expect((await ask({ ask: 'openLogs' })).problem).toMatch(/Too many requests/);
  time += 60_000;
  expect((await ask({ ask: 'openLogs' })).problem).toBeNull();
});
