/** Vite configurations of the four bundles, shared by `npm run build` and `npm run dev`. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { build, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { noticePlugins } from '../notices/notices.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

// Test runners set NODE_ENV, which would put React's development build into dist/.
process.env.NODE_ENV = 'production';

/** Hashes the sources. An open page reloads when its workstation reports a different build id. */
function buildId(): string {
  const hash = createHash('sha256');
  for (const folder of ['shared', 'renderer', 'electron']) {
    const files = readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !/\.test\.tsx?$/.test(entry.name))
      .map((entry) => join(entry.parentPath, entry.name))
      .sort();
    for (const file of files) hash.update(file.slice(root.length)).update(readFileSync(file));
  }
  return hash.digest('hex').slice(0, 12);
}

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };

/** Marks the output folder as CommonJS, because the project around it is `"type": "module"`. */
const commonJsManifest: Plugin = {
  name: 'commonjs-manifest',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' });
  },
};

/**
 * The packaged app's entry point. Electron does not initialise Chromium until an ES module has finished loading, so a
 * subcommand that is awaited here needs no display, profile or single-instance lock.
 */
const packagedEntry: Plugin = {
  name: 'packaged-entry',
  generateBundle() {
    const source = `import { createRequire } from 'node:module';
await createRequire(import.meta.url)('./main.cjs').command;
`;
    this.emitFile({ type: 'asset', fileName: 'packaged.mjs', source });
  },
};

/** The frozen readers stay files, so that only a start that finds old data reads them. */
const frozenReaders: Plugin = {
  name: 'frozen-readers',
  generateBundle() {
    const folder = join(root, 'electron', 'node', 'upgrade', 'readers');
    for (const name of readdirSync(folder).filter((file) => file.endsWith('.br')))
      this.emitFile({ type: 'asset', fileName: `readers/${name}`, source: readFileSync(join(folder, name)) });
  },
};

const notices = noticePlugins();

const common: InlineConfig = {
  root,
  plugins: [notices.collect],
  configFile: false,
  logLevel: 'warn',
  define: { __BUILD__: JSON.stringify(buildId()), __VERSION__: JSON.stringify(version) },
};
const forNode = { ssr: true, outDir: 'dist/node', emptyOutDir: false, target: 'node26', sourcemap: true };

/**
 * V8 keeps a script's source in memory, with two bytes for each character if any of them needs that. Names and lines
 * stay, so that stack traces can be read.
 */
const compactSource = {
  comments: false,
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
} satisfies Rolldown.OutputOptions;

/** Replaces each `worker-script.ts` with the bundle of the `worker.ts` beside it, as a string. */
const inlineWorkers: Plugin = {
  name: 'inline-workers',
  async load(id) {
    if (!id.endsWith('/worker-script.ts')) return null;
    const { output } = (await build({
      ...common,
      ssr: { noExternal: true },
      build: {
        ssr: join(id, '..', 'worker.ts'),
        target: forNode.target,
        write: false,
        minify: true,
        rolldownOptions: { output: { format: 'cjs', strict: true, codeSplitting: false } },
      },
    })) as Rolldown.RolldownOutput;
    const [{ code, moduleIds }] = output;
    for (const module of moduleIds) if (!module.startsWith('\0')) this.addWatchFile(module);
    return `export const WORKER_SCRIPT = ${JSON.stringify(code)};`;
  },
};

/** A worker's script is the same in both builds, so they share its file, which saves 1 MB of the npm package. */
const chunkNames =
  (pattern: string) =>
  ({ name }: Rolldown.PreRenderedChunk) =>
    name === 'worker-script' ? '[name]-[hash].cjs' : pattern;

/** The entry points that run under plain Node. Dependencies are bundled, so dist/ is self-contained. */
export const node: InlineConfig = {
  ...common,
  plugins: [commonJsManifest, inlineWorkers, frozenReaders, notices.collect],
  ssr: { noExternal: true },
  build: {
    ...forNode,
    rolldownOptions: {
      input: {
        headless: 'electron/headless.ts',
        start: 'electron/start.ts',
        demo: 'electron/cli/demo/main.ts',
        'clock-preload': 'electron/cli/demo/clock-preload.ts',
        printraft: 'electron/cli.ts',
        bin: 'electron/bin.ts',
      },
      // Chunks stay beside the entries, because they locate other files relative to themselves.
      output: {
        ...compactSource,
        format: 'cjs',
        strict: true,
        entryFileNames: '[name].js',
        chunkFileNames: chunkNames('[name]-[hash].js'),
      },
    },
  },
};

/**
 * Electron's main process, as CommonJS. An ES module loads asynchronously, which is too late to
 * register schemes and paths before the `ready` event.
 */
export const main: InlineConfig = {
  ...common,
  plugins: [packagedEntry, inlineWorkers, frozenReaders, notices.collect],
  ssr: { noExternal: true, external: ['electron'] },
  build: {
    ...forNode,
    rolldownOptions: {
      input: { 'main-app': 'electron/main.ts' },
      output: {
        ...compactSource,
        format: 'cjs',
        strict: true,
        // The code cache's loader offers only `require`.
        dynamicImportInCjs: false,
        entryFileNames: '[name].cjs',
        chunkFileNames: chunkNames('main-[name]-[hash].cjs'),
      },
    },
  },
};

/** The scripts that Electron loads by path. */
export const preload: InlineConfig = {
  ...common,
  build: {
    outDir: 'dist/node',
    emptyOutDir: false,
    target: 'es2025',
    minify: false,
    lib: {
      entry: {
        main: 'electron/desktop/loader.ts',
        preload: 'electron/desktop/preload.ts',
        scheme: 'electron/desktop/scheme.ts',
      },
      formats: ['cjs'],
      fileName: (_format, name) => `${name}.cjs`,
    },
    rolldownOptions: { external: ['electron', /^node:/] },
  },
};

/** The user interface, for both the app window and the browser. */
export const renderer: InlineConfig = {
  ...common,
  root: join(root, 'renderer'),
  base: './',
  plugins: [react(), notices.collect, notices.emit],
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    target: 'es2025',
    // The bundle loads from the local disk, so its size matters little.
    chunkSizeWarningLimit: 4_000,
  },
};
