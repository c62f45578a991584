/**
 * Bundles the entries that run a workstation under plain Node into dist/node. Apart from the others (`vite.tools.ts`): with
 * them the workstation would be cut into three parts, and V8 inlines no call from one part to another.
 */
import { fileURLToPath } from 'node:url';
import type { UserConfig } from 'vite';
import { buildId } from './build-id.ts';
import { ascii, commonJs, small, withoutUnused } from './for-node.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** @param input the source of each entry, by its name */
export const forNode = (input: Record<string, string>, emptyOutDir: boolean): UserConfig => ({
  root,
  logLevel: 'warn',
  plugins: [withoutUnused(), ascii(), commonJs()],
  // Packages too: a few large files start a process a third sooner than some hundred small ones.
  ssr: { noExternal: true },
  define: { __BUILD__: JSON.stringify(buildId(root)) },
  build: {
    ssr: true,
    outDir: 'dist/node',
    emptyOutDir,
    target: 'node20',
    sourcemap: true,
    rolldownOptions: {
      // Or its own helpers go into the largest chunk, which is then run before `engine`.
      experimental: { chunkOptimization: false },
      input,
      // Beside each other, shared chunks too: they look for their neighbours from where they lie themselves.
      output: {
        ...small,
        // Node 20 takes what was compiled before (`electron/code-cache.ts`) for no ES module.
        format: 'cjs',
        strict: true,
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].part.cjs',
        // Each by itself, or it would be run after the modules that it is there to go before.
        codeSplitting: {
          groups: [
            { name: 'built-in', test: /electron\/built-in\.ts/ },
            { name: 'engine', test: /electron\/engine\.ts/ },
          ],
        },
      },
    },
  },
});

export const WORKSTATION = { headless: 'electron/headless.ts', start: 'electron/start.ts' };

export default forNode(WORKSTATION, true);
