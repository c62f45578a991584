import { expect, it } from 'vitest';
import {
  type DesktopSettings,
  type SettingsChange,
  USUAL_SETTINGS,
} from '../../../shared/contract/desktop.ts';
import { changed } from './settings.ts';
import { createSpeaker } from './speaker.ts';

function settingsFrom(first: DesktopSettings) {
  let now = first;
  const listeners: ((settings: DesktopSettings) => void)[] = [];
  return {
    now: () => now,
    follow: (listener: (settings: DesktopSettings) => void) => {
      listeners.push(listener);
      return () => undefined;
    },
    change: (change: SettingsChange) => {
      now = changed(now, change);
      for (const listener of listeners) listener(now);
    },
  };
}

it("uses the chosen language with a matching system locale", () => {
  const speaker = (language: DesktopSettings['language'], ...preferred: string[]) =>
    createSpeaker(settingsFrom({ ...USUAL_SETTINGS, language }), () => preferred).words();
  expect(speaker('system', 'fr-FR', 'de-AT')).toMatchObject({ language: 'de', locale: 'de-AT' });
  expect(speaker('en', 'de-AT', 'en-GB')).toMatchObject({ language: 'en', locale: 'en-GB' });
  expect(speaker('system', 'C')).toMatchObject({ language: 'en', locale: 'en' });
});

it("notifies listeners only when the language changes", () => {
  const settings = settingsFrom(USUAL_SETTINGS);
  const speaker = createSpeaker(settings, () => ['en-GB']);
  const heard: string[] = [];
  speaker.follow(({ t }) => heard.push(t('desktop.trouble.quit')));
  settings.change({ notice: 'low', told: false });
  settings.change({ language: 'de' });
  settings.change({ language: 'de' });
  settings.change({ language: 'system' });
  expect(heard).toEqual(['Beenden', 'Quit']);
});
