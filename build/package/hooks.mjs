/** electron-builder hooks. It can only load plain JavaScript. */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';

/** Returning false skips dependency handling; the build has already bundled everything. */
export function beforeBuild() {
  return Promise.resolve(false);
}

/** Removes Electron's sample app and any marker files left by unpacking. */
export async function afterExtract({ appOutDir, electronPlatformName }) {
  const isMac = electronPlatformName === 'darwin';
  const resources = isMac ? join('Electron.app', 'Contents', 'Resources') : 'resources';
  const marks = (await readdir(appOutDir)).filter((name) => name.startsWith('.') || name === 'version');
  const unwanted = [join(resources, 'default_app.asar'), ...marks];
  await Promise.all(unwanted.map((path) => rm(join(appOutDir, path), { recursive: true, force: true })));
}
