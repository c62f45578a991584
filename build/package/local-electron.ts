/** Finds a local Electron to package, so that electron-builder need not download one. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chooseElectron, NoDesktopError } from '../tools/test/choose-electron.ts';
import { runQuietly } from '../tools/test/run-quietly.ts';

const UNPACK_MS = 300_000;

export type LocalElectron = Readonly<{ directory: string; version: string }>;

/**
 * Returns a local unpacked Electron and its version, or null if there is none. Rejects with NoDesktopError if
 * ELECTRON_DIST is invalid.
 */
export async function findLocalElectron(root: string): Promise<LocalElectron | null> {
  let directory: string;
  try {
    directory = await chooseElectron({
      platform: process.platform,
      env: process.env,
      root,
      exists: existsSync,
      unpack: async (program, target) => {
        await runQuietly(program, [target], UNPACK_MS);
      },
    });
  } catch (cause) {
    if (!(cause instanceof NoDesktopError) || process.env.ELECTRON_DIST) throw cause;
    return null;
  }
  const version = (await readFile(join(directory, 'version'), 'utf8')).trim().replace(/^v/, '');
  return { directory, version };
}
