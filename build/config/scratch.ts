/** The test suites. A file's suffix selects its suite, and `.gate` before it puts the file in `.ci/run`. */
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';
import { UI_TIMEOUT_MS } from '#renderer/test/support/ui-driver.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

const filesEnding = (suffix: string) => [`{electron,renderer,shared,build}/**/*${suffix}.test.ts`];

const NOT_UNIT = filesEnding('.{sim,system,real,browser,e2e,desktop}');
/**
 * Unit tests that mock modules, import JSX or change the whole process, such as its time zone. The others share a
 * process, which saves imports.
 */
const ISOLATED = filesEnding('.isolated');

/** Keeps test workstations away from the developer's own workstations and browser. */
const envOf = (suite: string) => ({
  // Workstations are looked up here by port, and a suite with its own network can have the same ports as another.
  PRINTRAFT_RUNTIME_DIR: join(tmpdir(), `printraft-test-runtime-${process.getuid?.() ?? 0}-${suite}`),
  PRINTRAFT_TOKEN: '',
  BROWSER: 'none',
  // Saves a fifth of each workstation's start.
  NODE_COMPILE_CACHE: join(root, 'node_modules', '.cache', 'node'),
});

const FIX_SEED = 'build/tools/test/seed-setup.ts';
/** These tests fill a small young generation very often. */
const inProcess = { execArgv: ['--max-semi-space-size=64'] };
/** The unit suites run as one group, so that neither waits for the other's last file. */
const unit = {
  // Node.js would warn in every process in which a store looks for `localStorage`.
  execArgv: [...inProcess.execArgv, '--disable-warning=ExperimentalWarning'],
  sequence: { groupOrder: 0 },
  // Left to the root, where `--maxWorkers` can override it.
  maxWorkers: undefined,
};
/** Real workstations meet real timeouts, so their files run one at a time. */
const withWorkstations = { maxWorkers: 1 };
const inBrowser = { ...withWorkstations, testTimeout: 8 * UI_TIMEOUT_MS };

const suites: Record<string, TestProjectInlineConfiguration['test']> = {
  unit: {
    ...unit,
    include: filesEnding(''),
    exclude: [...NOT_UNIT, ...ISOLATED],
    // Node.js imports the sources several times faster than Vite does, but knows neither mocks nor JSX.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    setupFiles: [FIX_SEED, 'build/tools/test/unit-setup.ts'],
  },
  'unit-isolated': { ...unit, include: ISOLATED, isolate: true },
  // Simulations, the mutants that they must catch, and other tests that compute for long.
  sim: {
    ...inProcess,
    include: filesEnding('.sim'),
    isolate: true,
    maxConcurrency: availableParallelism(),
    testTimeout: 3_600_000,
  },
  // Real processes, disks and sockets.
  system: { ...withWorkstations, include: filesEnding('.system'), isolate: true },
  // The drivers and simulators against other people's programs. Installing those takes minutes the first time.
  real: {
    ...withWorkstations,
    include: filesEnding('.real'),
    isolate: true,
    testTimeout: 900_000,
    hookTimeout: 1_200_000,
  },
  // Tests of other suites again, with Electron in place of Node, because it has another TLS library.
  boringssl: {
    include: [
      'electron/printers/drivers/bambu/**/*.test.ts',
      'electron/test/system/drivers/bambu*.system.test.ts',
      'electron/test/system/bambu-transports.system.test.ts',
    ],
    setupFiles: [FIX_SEED, 'build/tools/test/boringssl-setup.ts'],
  },
  // What people do, in Chromium, using only the keyboard.
  e2e: { ...inBrowser, include: filesEnding('.e2e'), provide: { input: 'keyboard' } },
  // What needs a pointer or is specific to browsers, and the accessibility and translation checks of every screen.
  browser: { ...inBrowser, include: filesEnding('.browser'), provide: { input: 'pointer' } },
  // The Electron app.
  desktop: {
    ...withWorkstations,
    include: filesEnding('.desktop'),
  },
};

export default defineConfig({
  root,
  test: {
    // Unit tests spend some of their time waiting for sockets and disks.
    maxWorkers: availableParallelism() + 1,
    projects: Object.entries(suites).map(([name, suite], groupOrder) => ({
      root,
      define: { __BUILD__: JSON.stringify('test'), __VERSION__: JSON.stringify('0.0.0-test') },
      test: {
        name,
        env: envOf(name),
        sequence: { groupOrder: groupOrder + 1 },
        setupFiles: [FIX_SEED],
        isolate: false,
        fsModuleCache: true,
        maxWorkers: availableParallelism(),
        // These timeouts only detect hangs, so they leave room for a busy machine.
        testTimeout: 300_000,
        hookTimeout: 240_000,
        expect: { poll: { timeout: UI_TIMEOUT_MS } },
        ...suite,
      },
    })),
  },
});
