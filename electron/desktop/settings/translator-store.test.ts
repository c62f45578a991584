import { expect, it } from 'vitest';
import { type DesktopSettings, type SettingsChange, DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';
import { applyChange } from './settings.ts';
import { createTranslatorStore } from './translator-store.ts';

function createMemorySettings(initial: DesktopSettings) {
  let current = initial;
  const listeners: ((settings: DesktopSettings) => void)[] = [];
  return {
    get: () => current,
    subscribe: (listener: (settings: DesktopSettings) => void) => {
      listeners.push(listener);
      return () => undefined;
    },
    change: (change: SettingsChange) => {
      current = applyChange(current, change);
      for (const listener of listeners) listener(current);
    },
  };
}

it('uses the chosen language with a matching system locale', () => {
  const translator = (language: DesktopSettings['language'], ...preferred: string[]) =>
    createTranslatorStore(
      createMemorySettings({ ...DEFAULT_SETTINGS, language }),
      () => preferred,
    ).translator();
  expect(translator('system', 'fr-FR', 'de-AT')).toMatchObject({ language: 'de', locale: 'de-AT' });
  expect(translator('en', 'de-AT', 'en-GB')).toMatchObject({ language: 'en', locale: 'en-GB' });
  expect(translator('system', 'C')).toMatchObject({ language: 'en', locale: 'en' });
});

it('notifies listeners only when the language changes', () => {
  const settings = createMemorySettings(DEFAULT_SETTINGS);
  const translator = createTranslatorStore(settings, () => ['en-GB']);
  const labels: string[] = [];
  translator.subscribe(({ t }) => labels.push(t('desktop.error.quit')));
  settings.change({ notice: 'low', enabled: false });
  settings.change({ language: 'de' });
  settings.change({ language: 'de' });
  settings.change({ language: 'system' });
  expect(labels).toEqual(['Beenden', 'Quit']);
});
