import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';
import { readTextFile } from '../../platform/files.ts';
import { openSettings } from './settings.ts';

vi.mock('../../platform/files.ts', { spy: true });

let folder = '';
const file = () => join(folder, 'settings.json');

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'printraft-settings-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

it('defaults to the system language with all notifications on', async () => {
  expect((await openSettings(file())).get()).toEqual({
    keepAwake: true,
    language: 'system',
    updates: { enabled: false, feed: '' },
    notices: { finished: true, attention: true, low: true, joinRequest: true, readOnly: true, summary: true },
  });
});

it('applies a change immediately, notifies listeners and persists it', async () => {
  const settings = await openSettings(file());
  const languages: string[] = [];
  const stop = settings.subscribe(({ language }) => languages.push(language));
  const saved = settings.update({ language: 'de' });
  expect(settings.get().language).toBe('de');
  await saved;
  stop();
  await settings.update({ notice: 'low', enabled: false });
  expect(languages).toEqual(['de']);
  const reloaded = (await openSettings(file())).get();
  expect(reloaded).toEqual({
    ...DEFAULT_SETTINGS,
    language: 'de',
    notices: { ...DEFAULT_SETTINGS.notices, low: false },
  });
  expect(await readdir(folder)).toEqual(['settings.json']);
});

it('persists the last of several concurrent changes', async () => {
  const settings = await openSettings(file());
  await Promise.all((['de', 'en', 'system', 'de'] as const).map((language) => settings.update({ language })));
  expect((await openSettings(file())).get().language).toBe('de');
  expect(await readdir(folder)).toEqual(['settings.json']);
});

it.each([
  ['', DEFAULT_SETTINGS],
  ['no json', DEFAULT_SETTINGS],
  ['[]', DEFAULT_SETTINGS],
  ['{"language":"tlh"}', DEFAULT_SETTINGS],
  ['{"language":"de","notices":7}', { ...DEFAULT_SETTINGS, language: 'de' }],
  [
    '{"language":"de","notices":{"low":false,"joinRequest":"no"},"more":1}',
    { ...DEFAULT_SETTINGS, language: 'de', notices: { ...DEFAULT_SETTINGS.notices, low: false } },
  ],
])('keeps only the valid parts of %s', async (text, expected) => {
  await writeFile(file(), text);
  expect((await openSettings(file())).get()).toEqual(expected);
});

it('applies the change but rejects if it cannot be saved', async () => {
  const settings = await openSettings(join(folder, 'nowhere', 'settings.json'));
  await expect(settings.update({ language: 'de' })).rejects.toThrow(/ENOENT/);
  expect(settings.get().language).toBe('de');
});

it('opens while the file is locked, and loses neither its settings nor a change made meanwhile', async () => {
  let release: (text: string) => void = () => undefined;
  vi.mocked(readTextFile).mockReturnValueOnce(new Promise((resolve) => (release = resolve)));
  const settings = await openSettings(file(), 0);
  const saved = settings.update({ keepAwake: false });
  const listener = vi.fn<() => void>();
  settings.subscribe(listener);
  release('{"language":"de"}');
  await saved;
  const expected = { ...DEFAULT_SETTINGS, language: 'de', keepAwake: false };
  expect(listener).toHaveBeenLastCalledWith(expected);
  expect((await openSettings(file())).get()).toEqual(expected);
});

it('writes human-readable JSON', async () => {
  await (await openSettings(file())).update({ language: 'en' });
  expect(await readFile(file(), 'utf8')).toContain('\n  "language": "en"');
});
