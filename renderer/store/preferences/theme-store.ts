/** The colour theme, persisted in `localStorage`. */
import { create } from 'zustand';

export const THEMES = ['system', 'light', 'dark'] as const;
export type Theme = (typeof THEMES)[number];

const KEY = 'printraft.theme';

function loadTheme(): Theme {
  try {
    const saved = localStorage.getItem(KEY);
    return THEMES.find((theme) => theme === saved) ?? 'system';
  } catch {
    return 'system';
  }
}

export const useTheme = create<{ theme: Theme }>()(() => ({ theme: loadTheme() }));

/** Sets the `data-theme` attribute that the stylesheets use. */
export function applyTheme(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
}

export function setTheme(theme: Theme): void {
  useTheme.setState({ theme });
  applyTheme(theme);
  try {
    localStorage.setItem(KEY, theme);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
