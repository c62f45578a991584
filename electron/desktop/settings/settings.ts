/** An observable store for this computer's settings, backed by a JSON file. */
import { DesktopSettings, type SettingsChange, DEFAULT_SETTINGS } from '#shared/contract/desktop.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';

/** The page cannot change the update settings or the slicer directly. */
type Change = SettingsChange | Pick<DesktopSettings, 'updates'> | Pick<DesktopSettings, 'prusaSlicer'>;

export type Settings = Readonly<{
  get: () => DesktopSettings;
  /**
   * Applies the change immediately and resolves once it is saved. Rejects with the OS error if saving fails.
   */
  update: (change: Change) => Promise<void>;
  /** Calls `listener` after each change. Returns an unsubscribe function. */
  subscribe: (listener: (settings: DesktopSettings) => void) => () => void;
}>;

export function applyChange(settings: DesktopSettings, change: Change): DesktopSettings {
  if (!('notice' in change)) return { ...settings, ...change };
  return { ...settings, notices: { ...settings.notices, [change.notice]: change.enabled } };
}

/** Loads the settings, falling back to the defaults if the file is unreadable. */
export async function openSettings(file: string): Promise<Settings> {
  let settings = await read(file);
  let lastWrite: Promise<void> = Promise.resolve();
  const listeners = new Set<(settings: DesktopSettings) => void>();
  return {
    get: () => settings,
    update(change) {
      settings = applyChange(settings, change);
      for (const listener of listeners) listener(settings);
      // Serialise writes so that the latest wins.
      const saved = lastWrite.then(() => writeAtomically(file, `${JSON.stringify(settings, null, 2)}\n`));
      lastWrite = saved.catch(() => undefined);
      return saved;
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

async function read(file: string): Promise<DesktopSettings> {
  try {
    return DesktopSettings.parse(JSON.parse((await readTextFile(file)) ?? ''));
  } catch {
    return DEFAULT_SETTINGS;
  }
}
