/**
 * Publishes watch-build output atomically. Vite overwrites files in place, so a reader could see a partial
 * file.
 */
import { mkdir, readdir, rename } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import type { UserConfig } from 'vite';
import { retryWhileHeld } from '../../electron/storage/held.ts';

/**
 * Builds into `stagingDir`, then renames each file into `servedDir`. HTML goes last because it references the
 * rest. Both paths must be absolute and on the same file system.
 */
export function publishing(aside: string, served: string): UserConfig {
  const writeBundle = async () => {
    const entries = await readdir(aside, { recursive: true, withFileTypes: true });
    const files = entries
      .filter((entry) => entry.isFile())
      .map((entry) => relative(aside, join(entry.parentPath, entry.name)))
      .sort((a, b) => Number(a.endsWith('.html')) - Number(b.endsWith('.html')));
    for (const file of files) {
      await mkdir(dirname(join(served, file)), { recursive: true });
      await retryWhileHeld(() => rename(join(aside, file), join(served, file)));
    }
  };
  return { build: { outDir: aside }, plugins: [{ name: 'publish', writeBundle }] };
}
