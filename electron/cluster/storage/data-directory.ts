/** Locates the data directory, for both the desktop app and headless nodes. */
import { existsSync, readdirSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { enteredPath } from '../../platform/paths.ts';

type Location = Readonly<{
  platform: NodeJS.Platform;
  env: Readonly<Record<string, string | undefined>>;
  home: string;
  flag?: string | undefined;
}>;

/** The releases up to format 12 moved on to a sibling of the usual directory, `-v1` to `-v20`, if it had an older format. */
const SIBLINGS = 20;

/** A shop, or what is left when one has been moved aside or is being replaced. */
const SHOP_ENTRY = /^(shop\.json$|former[-.]|epoch\.new$)/;

/**
 * Uses the flag, then `PRINTRAFT_DATA`, then the platform's application data directory or the sibling that was last in use.
 * Relative paths are returned unchanged.
 * @param isUnreleased whether no release can open a directory. A newer sibling is then used even without a shop.
 */
export function dataDirectory(location: Location, isUnreleased: (directory: string) => boolean): string {
  const chosen = chosenDirectory(location);
  if (chosen !== undefined) return enteredPath(chosen, location.platform);
  const usual = usualDirectory(location);
  const siblings = Array.from({ length: SIBLINGS }, (_, n) => `${usual}-v${n + 1}`).filter(existsSync);
  const newest = siblings.at(-1);
  if (newest === undefined) return usual;
  // Merely starting such a release created a sibling, so one that has never had a shop was not in use.
  const used = [usual, ...siblings].findLast(hasHadShop);
  return used === undefined || isUnreleased(used) ? newest : used;
}

function hasHadShop(directory: string): boolean {
  try {
    return readdirSync(directory).some((name) => SHOP_ENTRY.test(name));
  } catch {
    // A directory that cannot be read may hold the shop, and opening it reports the problem.
    return existsSync(directory);
  }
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
