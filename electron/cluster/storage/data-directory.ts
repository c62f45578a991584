/** Locates the data directory, for both the desktop app and headless nodes. */
import { posix, win32 } from 'node:path';

/**
 * Uses the flag, then `PRINTRAFT_DATA`, then the platform's application data directory. Relative paths are
 * returned unchanged.
 */
export function dataDirectory(
  options: Readonly<{
    platform: NodeJS.Platform;
    env: Readonly<Record<string, string | undefined>>;
    home: string;
    flag?: string | undefined;
  }>,
): string {
  const { platform, env, home, flag } = options;
  if (flag !== undefined && flag !== '') return flag;
  const fromEnv = env.PRINTRAFT_DATA;
  if (fromEnv !== undefined && fromEnv !== '') return fromEnv;
  if (platform === 'win32') {
    const local = env.LOCALAPPDATA;
    return win32.join(
      local === undefined || local === '' ? win32.join(home, 'AppData', 'Local') : local,
      'PrintRaft',
    );
  }
  if (platform === 'darwin') return posix.join(home, 'Library', 'Application Support', 'PrintRaft');
  // The XDG Base Directory Specification says to ignore relative paths.
  const xdg = env.XDG_DATA_HOME;
  const base = xdg !== undefined && posix.isAbsolute(xdg) ? xdg : posix.join(home, '.local', 'share');
  return posix.join(base, 'printraft');
}
