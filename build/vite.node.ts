/** Bundles the entries that run under plain Node into dist/node. */
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { buildId } from './build-id.ts';
import { ascii, commonJs, small, withoutUnused } from './for-node.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

export default defineConfig({
  root,
  logLevel: 'warn',
  plugins: [withoutUnused(), ascii(), commonJs()],
  // Packages too: a few large files start a process a third sooner than some hundred small ones.
  ssr: { noExternal: true },
  define: { __BUILD__: JSON.stringify(buildId(root)) },
  build: {
    ssr: true,
    outDir: 'dist/node',
    emptyOutDir: true,
    target: 'node20',
    sourcemap: true,
    rolldownOptions: {
      // Or its own helpers go into the largest chunk, which is then run before `engine`.
      experimental: { chunkOptimization: false },
      input: {
        headless: 'electron/headless.ts',
        start: 'electron/start.ts',
        demo: 'electron/demo.ts',
        printraft: 'electron/cli.ts',
      },
      // Beside each other, shared chunks too: they look for their neighbours from where they lie themselves.
      output: {
        ...small,
        // Node 20 takes what was compiled before (`electron/code-cache.ts`) for no ES module.
        format: 'cjs',
        strict: true,
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].part.cjs',
        // By itself, or it would be run after the packages that it is there to go before.
        codeSplitting: { groups: [{ name: 'engine', test: /electron\/engine\.ts/ }] },
      },
    },
  },
});
