/** Reads the icons' SVG sources. */
import { readFile } from 'node:fs/promises';
import type { TrayState } from '#electron/desktop/tray/icon-files.ts';

/** A 16 × 16 SVG drawn in `currentColor`. */
export function traySource(state: TrayState): Promise<string> {
  return readFile(new URL(`tray-${state}.svg`, import.meta.url), 'utf8');
}

/** The app shares its icon with the web UI. */
export function appSource(): Promise<string> {
  return readFile(new URL('../../renderer/public/icon.svg', import.meta.url), 'utf8');
}
