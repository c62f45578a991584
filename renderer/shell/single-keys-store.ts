/** Whether single-key shortcuts are enabled (WCAG 2.1.4). On by default and persisted in `localStorage`. */
import { create } from 'zustand';

const KEY = 'printraft.singleKeys';

function loadSetting(): boolean {
  try {
    return localStorage.getItem(KEY) !== 'off';
  } catch {
    return true;
  }
}

export const useSingleKeys = create<{ on: boolean }>()(() => ({ on: loadSetting() }));

export function setSingleKeysEnabled(on: boolean): void {
  useSingleKeys.setState({ on });
  try {
    localStorage.setItem(KEY, on ? 'on' : 'off');
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
