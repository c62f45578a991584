/** Tray icon file names, shared by the build and the tray. */

/** Each state has a source image, `build/icons/tray-<state>.svg`. */
export const TRAY_STATES = ['healthy', 'degraded', 'standalone', 'readOnly', 'starting'] as const;
export type TrayState = (typeof TRAY_STATES)[number];

/** The icon sizes, in pixels. The first is for standard density. */
export const TRAY_SIZES = [16, 20, 24, 32, 48, 64] as const;
/** macOS uses 1x and 2x images. */
export const TEMPLATE_SIZES = [16, 32] as const;

/** Given the base size, Electron finds the others by their scale suffix (`@1.25x` … `@4x`). */
export function colourIcon(state: TrayState, size: (typeof TRAY_SIZES)[number] = TRAY_SIZES[0]): string {
  return `tray-${state}${scaleSuffix(size)}.png`;
}

/**
 * The template icon, which is black with alpha. macOS tints images whose names end in `Template` to match the menu bar.
 */
export function templateIcon(
  state: TrayState,
  size: (typeof TEMPLATE_SIZES)[number] = TEMPLATE_SIZES[0],
): string {
  return `tray-${state}Template${scaleSuffix(size)}.png`;
}

function scaleSuffix(size: number): string {
  return size === TRAY_SIZES[0] ? '' : `@${size / TRAY_SIZES[0]}x`;
}
