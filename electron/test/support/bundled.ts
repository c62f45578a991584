import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';

/**
 * Imports a module as one bundle, which shares no state with the test's own imports. Vitest calls a getter for each use of
 * an import, and that doubles a simulator's time.
 */
export async function importBundled<Module>(url: URL): Promise<Module> {
  const outDir = await mkdtemp(join(tmpdir(), 'printraft-bundle-'));
  try {
    await build({
      configFile: false,
      logLevel: 'error',
      ssr: { noExternal: true },
      build: {
        ssr: fileURLToPath(url),
        outDir,
        minify: false,
        rolldownOptions: { output: { entryFileNames: 'bundle.mjs', codeSplitting: false } },
      },
    });
    return (await import(pathToFileURL(join(outDir, 'bundle.mjs')).href)) as Module;
  } finally {
    await rm(outDir, { recursive: true });
  }
}
