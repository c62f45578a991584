/** Environment variables that make `npm start` run headless on any platform. */
export const HEADLESS_ENV = {
  DISPLAY: undefined,
  WAYLAND_DISPLAY: undefined,
  ELECTRON_OVERRIDE_DIST_PATH: '/nowhere',
} as const;
