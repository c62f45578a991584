/** An observable store for this computer's settings, backed by a JSON file. */
import { setTimeout as pause } from 'node:timers/promises';
import {
  DesktopSettings,
  type SettingsChange,
  type SlicerSetting,
  DEFAULT_SETTINGS,
} from '#shared/contract/desktop.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';

/** The page cannot change the update settings or the slicers directly. */
type Change = SettingsChange | Pick<DesktopSettings, 'updates'> | Pick<DesktopSettings, SlicerSetting>;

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

/**
 * Loads the settings, falling back to the defaults if the file is unreadable. A locked file must not keep the window from
 * opening, so after `patienceMs` the defaults apply until it has been read.
 */
export async function openSettings(file: string, patienceMs = 2_000): Promise<Settings> {
  let settings = DEFAULT_SETTINGS;
  /** The changes that were made before the file could be read. Null once it has been. */
  let earlyChanges: Change[] | null = [];
  const listeners = new Set<(settings: DesktopSettings) => void>();
  const publish = (next: DesktopSettings) => {
    settings = next;
    for (const listener of listeners) listener(settings);
  };
  const load = async () => {
    const saved = await read(file);
    const changes = earlyChanges ?? [];
    earlyChanges = null;
    publish(changes.reduce(applyChange, saved));
  };
  let lastWrite = load();
  await Promise.race([lastWrite, pause(patienceMs, undefined, { ref: false })]);
  return {
    get: () => settings,
    update(change) {
      earlyChanges?.push(change);
      publish(applyChange(settings, change));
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
