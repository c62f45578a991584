import { expect, it, vi } from 'vitest';
import { USUAL_SETTINGS } from '../../shared/contract/desktop.ts';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { testLogger } from '../logging/testing/test-logger.ts';
import { createOwnDesk, SystemSaid } from './own-desk.ts';

const full = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' });
const about = { version: '0.1.0', build: 'b', records: '/srv/shop' };

function desk(words = ENGLISH, now = () => 0) {
  const does = {
    change: vi.fn(() => Promise.resolve()),
    set: vi.fn(() => Promise.resolve()),
    copyDiagnosis: vi.fn(() => Promise.resolve()),
    openLogs: vi.fn(() => Promise.resolve()),
  };
  const ask = createOwnDesk({
    settings: { now: () => USUAL_SETTINGS, change: does.change, follow: () => () => undefined },
    login: { look: () => Promise.resolve({ on: true, fixed: false, sentence: null }), set: does.set },
    languages: () => ['de-AT'],
    words: () => words,
    ...{ about, copyDiagnosis: does.copyDiagnosis, openLogs: does.openLogs, log: testLogger(), now },
  });
  return { ask, ...does };
}

it("returns the current state", async () => {
  expect(await desk().ask({ ask: 'look' })).toEqual({
    settings: USUAL_SETTINGS,
    startAtLogin: { on: true, fixed: false, sentence: null },
    languages: ['de-AT'],
    about,
    problem: null,
  });
});

it("routes each request to its service", async () => {
  const { ask, change, set, copyDiagnosis, openLogs } = desk();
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

it("reports errors in the current language", async () => {
  const english = desk();
  english.change.mockRejectedValue(full);
  expect((await english.ask({ ask: 'change', change: { language: 'de' } })).problem).toBe(
    'This setting applies until you quit PrintRaft, but could not be saved: the disk is full.',
  );
  const german = desk(createWords({ language: 'de', locale: 'de' }));
  german.openLogs.mockRejectedValue(new SystemSaid('kein Programm dafür'));
  expect((await german.ask({ ask: 'openLogs' })).problem).toBe(
    'Der Ordner ließ sich nicht öffnen: kein Programm dafür.',
  );
});

it("rate-limits actions", async () => {
  let time = 0;
  const { ask, openLogs } = desk(ENGLISH, () => time);
  for (let n = 0; n < 100; n += 1) await ask({ ask: 'openLogs' });
  expect(openLogs).toHaveBeenCalledTimes(30);
  expect((await ask({ ask: 'openLogs' })).problem).toMatch(/Too many requests/);
  time += 60_000;
  expect((await ask({ ask: 'openLogs' })).problem).toBeNull();
});
