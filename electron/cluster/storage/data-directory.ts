/** Locates the data directory, for both the desktop app and headless nodes. */
import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';

type Location = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  flag?: string | undefined;
}>;

/**
 * Uses the flag, then `PRINTRAFT_DATA`, then the platform's application data directory. Relative paths are
 * returned unchanged.
 * @param isObsolete whether the default directory must be left alone. A sibling then takes its place for good.
 */
export function dataDirectory(location: Location, isObsolete?: (directory: string) => boolean): string {
  const chosen = chosenDirectory(location);
  if (chosen !== undefined) return chosen;
  const usual = usualDirectory(location);
  const sibling = `${usual}-v1`;
  return existsSync(sibling) || isObsolete?.(usual) ? sibling : usual;
}

/** The default directory, if nobody has chosen another and it must be left alone. */
export function obsoleteDirectory(
  location: Location,
  isObsolete: (directory: string) => boolean,
): string | undefined {
  const usual = usualDirectory(location);
  return chosenDirectory(location) === undefined && isObsolete(usual) ? usual : undefined;
}

const chosenDirectory = ({ flag, env }: Location) => [flag, env.PRINTRAFT_DATA].find(Boolean);

function usualDirectory({ platform, env, home }: Location): string {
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
