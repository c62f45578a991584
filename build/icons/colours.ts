import type { TrayState } from '#electron/desktop/tray/icon-files.ts';

/**
 * The theme's green, amber, red and grey, adjusted for 3:1 contrast (WCAG 1.4.11) on both white and dark grey
 * panels.
 */
export const COLOURS: Readonly<Record<TrayState, string>> = {
  healthy: '#2b9258',
  degraded: '#b37100',
  standalone: '#2b9258',
  readOnly: '#de5045',
  starting: '#83807a',
};

/** Colour of macOS template images. */
export const BLACK = '#000000';

export function withColour(svg: string, colour: string): string {
  return svg.replaceAll('currentColor', colour);
}
