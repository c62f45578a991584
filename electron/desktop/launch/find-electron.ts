/** Locates the Electron executable like the package's index.js, but without triggering a download. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { FoundElectron } from './plan.ts';

/** @param root the directory to resolve the package from */
export function findElectron(
  root: string,
  env: Readonly<Record<string, string | undefined>>,
  platform: NodeJS.Platform,
): FoundElectron {
  const folder = packageFolder(root);
  const recordedPath = folder === null ? null : readText(join(folder, 'path.txt'));
  const override = env.ELECTRON_OVERRIDE_DIST_PATH ?? '';
  if (override !== '') {
    const name = recordedPath ?? defaultExecutableName(platform);
    const program = join(override, name);
    return existsSync(program)
      ? { kind: 'installed', program }
      : { kind: 'badOverride', directory: override, program: name };
  }
  if (folder === null) return { kind: 'uninstalled' };
  const program = recordedPath === null ? null : join(folder, 'dist', recordedPath);
  if (program !== null && existsSync(program)) return { kind: 'installed', program };
  return { kind: 'fetchable', installer: join(folder, 'install.js') };
}

function packageFolder(root: string): string | null {
  try {
    return dirname(createRequire(join(root, 'package.json')).resolve('electron/package.json'));
  } catch {
    return null;
  }
}

function defaultExecutableName(platform: NodeJS.Platform): string {
  if (platform === 'darwin') return 'Electron.app/Contents/MacOS/Electron';
  return platform === 'win32' ? 'electron.exe' : 'electron';
}

function readText(file: string): string | null {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}
