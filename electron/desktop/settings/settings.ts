/** What is set for the app on this computer: a file of its own, read at the start, and followed by whoever shows it. */
import { readFileSync } from 'node:fs';
import { DesktopSettings, type SettingsChange, USUAL_SETTINGS } from '../../../shared/contract/desktop.ts';
import { writeBeside } from '../../write-beside.ts';

export type Settings = Readonly<{
  now: () => DesktopSettings;
  /** Holds at once; resolves when it is kept. Rejects with what the system said where it cannot be kept. */
  change: (change: SettingsChange) => Promise<void>;
  /** Calls back after each change; returns how to stop. */
  follow: (listener: (settings: DesktopSettings) => void) => () => void;
}>;

/** Settings after a change. */
export function changed(settings: DesktopSettings, change: SettingsChange): DesktopSettings {
  if ('language' in change) return { ...settings, language: change.language };
  return { ...settings, notices: { ...settings.notices, [change.notice]: change.told } };
}

/** Reads them; where there is no file that can be read, they are the usual ones. */
export function openSettings(file: string): Settings {
  let settings = read(file);
  let keeping: Promise<void> = Promise.resolve();
  const listeners = new Set<(settings: DesktopSettings) => void>();
  return {
    now: () => settings,
    change(change) {
      settings = changed(settings, change);
      for (const listener of listeners) listener(settings);
      // One after the other: the newest is what stays.
      const kept = keeping.then(() => writeBeside(file, `${JSON.stringify(settings, null, 2)}\n`));
      keeping = kept.catch(() => undefined);
      return kept;
    },
    follow(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

function read(file: string): DesktopSettings {
  try {
    return DesktopSettings.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return USUAL_SETTINGS;
  }
}
