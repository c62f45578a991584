/** Locates the data directory, for both the desktop app and headless nodes. */
import { existsSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { enteredPath } from '../../platform/paths.ts';

type Location = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  flag?: string | undefined;
}>;

/** Far more than the number of times that a computer will see the data format change. */
const MAX_SIBLINGS = 20;

/**
 * Uses the flag, then `PRINTRAFT_DATA`, then the platform's application data directory. Relative paths are
 * returned unchanged.
 * @param isObsolete whether a default directory must be left alone. The next sibling then takes its place for good.
 */
export function dataDirectory(location: Location, isObsolete?: (directory: string) => boolean): string {
  const chosen = chosenDirectory(location);
  if (chosen !== undefined) return enteredPath(chosen, location.platform);
  const directories = defaultDirectories(location);
  const newest = directories.findLast((directory) => existsSync(directory)) ?? usualDirectory(location);
  if (!isObsolete?.(newest)) return newest;
  return directories[directories.indexOf(newest) + 1] ?? newest;
}

/** The newest default directory that must be left alone, unless someone has chosen another. */
export function obsoleteDirectory(
  location: Location,
  isObsolete: (directory: string) => boolean,
): string | undefined {
  return chosenDirectory(location) === undefined
    ? defaultDirectories(location).findLast(isObsolete)
    : undefined;
}

/** The usual directory, then its siblings that end in `-v1`, `-v2` and so on. */
function defaultDirectories(location: Location): string[] {
  const usual = usualDirectory(location);
  return [usual, ...Array.from({ length: MAX_SIBLINGS }, (_, n) => `${usual}-v${n + 1}`)];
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
