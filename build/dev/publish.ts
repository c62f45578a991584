/** For a build whose files are served while it goes on. Vite writes over them in place, so that a reader may get half of one. */
import { mkdir, readdir, rename } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import type { UserConfig } from 'vite';
import { retryWhileHeld } from '../../electron/storage/held.ts';

/**
 * Has a build write into `aside`, and then moves each file whole to `served`: pages last, since they name the others.
 * Both are absolute paths on one file system.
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
