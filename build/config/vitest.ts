/** The test suites. A file's suffix selects its suite; test-tiers.ts groups the suites into tiers. */
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { UI_TIMEOUT_MS } from '#renderer/test/support/ui-driver.ts';
import { isFullDepth } from '#shared/testing/depth.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

const MUTANTS = 'build/tools/mutants/*.test.ts';
const NOT_UNIT = ['**/*.{system,real,browser,desktop,e2e}.test.ts', MUTANTS];
/** Unit tests that mock modules or use module-level stores. The others share a process, which saves imports. */
const ISOLATED = [
  'renderer/store/**/*.test.ts',
  'renderer/lib/*.test.ts',
  'renderer/**/*-store.test.ts',
  'electron/cluster/replica/snapshots/snapshots.test.ts',
  'electron/node/data-dir/new-epoch.test.ts',
  'electron/cluster/replica/next-version.test.ts',
  'electron/test/added-driver.test.ts',
  'shared/transfer/orders/export.test.ts',
  'electron/desktop/settings/settings.test.ts',
  'electron/stores/{shopify,woocommerce}.test.ts',
  // Counts timers, which whatever another file left running could add to.
  'electron/cluster/transport/channel.test.ts',
  // Changes the process's time zone, which @internationalized/date caches.
  'electron/node/shop-cases.test.ts',
  // Some of these patch node:fs, which must happen before NeDB is first imported.
  'electron/cluster/storage/*.test.ts',
];

/** Small files that run for long. Until Vitest has timed them, it would start them last and leave cores idle. */
const SLOW = /\/test\/simulation\/|\/storage\/(crash|fault-injection)\.test/;

class SlowFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification) => Number(SLOW.test(moduleId));
    return (await super.sort(files)).sort((one, other) => isSlow(other) - isSlow(one));
  }
}

/** Keeps test workstations away from the developer's own workstations and browser. */
const env = {
  PRINTRAFT_RUNTIME_DIR: join(tmpdir(), `printraft-test-runtime-${process.getuid?.() ?? 0}`),
  PRINTRAFT_TOKEN: '',
  BROWSER: 'none',
};

const needsBuild = { globalSetup: ['build/tools/test/global-setup.ts'] };
const inBrowser = { ...needsBuild, maxWorkers: 2, testTimeout: 8 * UI_TIMEOUT_MS };

/** The unit suites run as one group, so that neither waits for the other's last file. */
const unit = {
  sequence: { groupOrder: 0 },
  // Left to the root, where `--maxWorkers` can override it.
  maxWorkers: undefined,
  // These tests fill a small young generation very often.
  execArgv: ['--max-semi-space-size=64'],
  setupFiles: ['build/tools/test/seed-setup.ts'],
  ...(isFullDepth && { testTimeout: 1_800_000 }),
};

const suites: Record<string, TestProjectInlineConfiguration['test']> = {
  unit: {
    ...unit,
    include: ['{electron,renderer,shared,build}/**/*.test.{ts,tsx}'],
    exclude: [...NOT_UNIT, ...ISOLATED],
  },
  'unit-isolated': { ...unit, include: ISOLATED, exclude: NOT_UNIT, isolate: true },
  mutants: { include: [MUTANTS], maxConcurrency: availableParallelism(), testTimeout: 900_000 },
  // Real processes, disks and sockets. One file at a time, because they depend on real timeouts.
  system: { ...needsBuild, include: ['{electron,build}/**/*.system.test.ts'], maxWorkers: 1, isolate: true },
  // The drivers and simulators against other people's programs. Installing those takes minutes the first time.
  real: {
    ...needsBuild,
    include: ['electron/test/real/**/*.real.test.ts'],
    isolate: true,
    hookTimeout: 1_200_000,
  },
  // Tests of other suites again, with Electron in place of Node, because it has another TLS library.
  boringssl: {
    include: [
      'electron/printers/drivers/bambu/**/*.test.ts',
      'electron/test/system/bambu-transports.system.test.ts',
    ],
    setupFiles: ['build/tools/test/boringssl-setup.ts'],
  },
  // Behaviour specific to browsers, and the accessibility and translation checks of every screen.
  browser: {
    ...inBrowser,
    include: ['{renderer,build}/**/*.browser.test.ts'],
    provide: { host: 'browser', input: 'pointer' },
  },
  // The end-to-end tests in Chromium, using only the keyboard.
  keyboard: {
    ...inBrowser,
    include: [
      'renderer/test/e2e/*.e2e.test.ts',
      'renderer/test/e2e/onboarding.browser.test.ts',
      'renderer/test/e2e/reconnect.browser.test.ts',
      'renderer/test/e2e/sign-in.browser.test.ts',
    ],
    provide: { host: 'browser', input: 'keyboard' },
  },
  // The Electron app, including the end-to-end tests with a pointer.
  desktop: {
    ...needsBuild,
    include: ['{electron,renderer,build}/**/*.{desktop,e2e}.test.ts'],
    maxWorkers: 1,
    provide: { host: 'desktop', input: 'pointer' },
  },
};

export default defineConfig({
  root,
  test: {
    // Unit tests spend about a third of their time waiting for sockets and timers.
    maxWorkers: availableParallelism() + 2,
    sequence: { sequencer: SlowFilesFirst },
    projects: Object.entries(suites).map(([name, suite], groupOrder) => ({
      root,
      define: { __BUILD__: JSON.stringify('test'), __VERSION__: JSON.stringify('0.0.0-test') },
      test: {
        name,
        env,
        sequence: { groupOrder: groupOrder + 1 },
        isolate: false,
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
