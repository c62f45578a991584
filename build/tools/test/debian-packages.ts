/** Debian packages needed to run Electron on a virtual display. Pure. */

import { distinct } from '#shared/lib/arrays.ts';

/** Maps a command to the package that provides it. */
const COMMANDS: Readonly<Record<string, string>> = {
  'xvfb-run': 'xvfb',
  Xvfb: 'xvfb',
  xauth: 'xauth',
  ip: 'iproute2',
  'dbus-run-session': 'dbus',
};
/** Maps a library name prefix to its package. */
const LIBRARIES: Readonly<Record<string, string>> = {
  'libgtk-3': 'libgtk-3-0',
  libnss3: 'libnss3',
  libnssutil3: 'libnss3',
  libsmime3: 'libnss3',
  libnspr4: 'libnspr4',
  libasound: 'libasound2',
  libgbm: 'libgbm1',
  libdrm: 'libdrm2',
  libxkbcommon: 'libxkbcommon0',
  'libatk-bridge': 'libatk-bridge2.0-0',
  'libatk-1': 'libatk1.0-0',
  libatspi: 'libatspi2.0-0',
  libcups: 'libcups2',
  libXss: 'libxss1',
  libXcomposite: 'libxcomposite1',
  libXdamage: 'libxdamage1',
  libXfixes: 'libxfixes3',
  libXrandr: 'libxrandr2',
  libnotify: 'libnotify4',
};

/** `ip` has a fallback: see isolation.ts. */
export const REQUIRED_COMMANDS: readonly string[] = Object.keys(COMMANDS);
/** Electron loads this lazily for notifications, so `ldd` does not list it. */
export const LAZY_LIBRARY = 'libnotify.so.4';

/** The names of libraries that `ldd` did not find. */
export function parseUnresolved(ldd: string): readonly string[] {
  return [...ldd.matchAll(/^\s*(\S+) => not found/gm)].map(([, name]) => name ?? '');
}

/**
 * Returns the packages that provide `missing`, without duplicates.
 * @param missing command and library names
 * @param known whether apt knows a package; the 64-bit time_t transition added a t64 suffix to some
 */
export function packagesFor(missing: readonly string[], known: (name: string) => boolean): readonly string[] {
  const names = missing.flatMap((item) => {
    const library = Object.keys(LIBRARIES).find((prefix) => item.startsWith(prefix));
    return COMMANDS[item] ?? (library === undefined ? [] : LIBRARIES[library]) ?? [];
  });
  return distinct(names).map((name) => (known(`${name}t64`) ? `${name}t64` : name));
}
