import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * A program as a bundle, for the time of `use`: what the tests run by would cost more than what is measured.
 * @param entry from the project's root
 */
export async function withBundled<T>(entry: string, use: (program: string) => Promise<T>): Promise<T> {
  // Inside of the project, where what stays outside of the bundle is found.
  const directory = await mkdtemp(join(root, 'dist', 'measure-'));
  try {
    await build({
      root,
      configFile: false,
      logLevel: 'warn',
      ssr: { noExternal: true },
      build: {
        ssr: entry,
        outDir: directory,
        target: 'node20',
        rolldownOptions: { output: { entryFileNames: 'run.mjs' } },
      },
    });
    return await use(join(directory, 'run.mjs'));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
