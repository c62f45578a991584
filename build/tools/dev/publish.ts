/**
 * Publishes watch-build output atomically. Vite overwrites files in place, so a reader could see a partial
 * file.
 */
import { mkdir, readdir, rename } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import type { UserConfig } from 'vite';
import { retryWhileLocked } from '#electron/platform/retry-locked-file.ts';

/**
 * Builds into `stagingDir`, then renames each file into `servedDir`. HTML goes last because it references the
 * rest. Both paths must be absolute and on the same file system.
 */
export function atomicPublishConfig(stagingDir: string, servedDir: string): UserConfig {
  const writeBundle = async () => {
    const entries = await readdir(stagingDir, { recursive: true, withFileTypes: true });
    const files = entries
      .filter((entry) => entry.isFile())
      .map((entry) => relative(stagingDir, join(entry.parentPath, entry.name)))
      .sort((a, b) => Number(a.endsWith('.html')) - Number(b.endsWith('.html')));
    for (const file of files) {
      await mkdir(dirname(join(servedDir, file)), { recursive: true });
      await retryWhileLocked(() => rename(join(stagingDir, file), join(servedDir, file)));
    }
  };
  return { build: { outDir: stagingDir }, plugins: [{ name: 'publish', writeBundle }] };
}
