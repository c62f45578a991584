/** Locates the Electron executable: in ELECTRON_OVERRIDE_DIST_PATH if that is set, or else in the user's cache. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import electron from 'electron/package.json' with { type: 'json' };
import { cacheDirectory } from '../../platform/cache-directory.ts';
import type { FoundElectron } from './plan.ts';

export const ELECTRON_VERSION = electron.version;

export function findElectron(
  env: Readonly<Record<string, string | undefined>>,
  platform: NodeJS.Platform,
): FoundElectron {
  const override = env.ELECTRON_OVERRIDE_DIST_PATH ?? '';
  const directory = override || join(cacheDirectory(env), `electron-${ELECTRON_VERSION}-${process.arch}`);
  const name = executableName(platform);
  const program = join(directory, name);
  if (existsSync(program)) return { kind: 'installed', program };
  return override
    ? { kind: 'badOverride', directory, program: name }
    : { kind: 'fetchable', directory, program };
}

function executableName(platform: NodeJS.Platform): string {
  if (platform === 'darwin') return 'Electron.app/Contents/MacOS/Electron';
  return platform === 'win32' ? 'electron.exe' : 'electron';
}
