/**
 * Six suites.
 * - unit: everything beside its code; pure: of those, the ones that only compute, and so can wait for a processor.
 * - system: real processes, disks and sockets.
 * - browser: what is a browser's alone, and what is looked at on every screen.
 * - keyboard: the journeys in a real browser without a pointer, every control reached by Tab and arrows, with its focus in
 *   sight (renderer/testing/by-keys/).
 * - desktop: the journeys in the real app with a pointer, beside whatever else it does; build/desktop-suite.ts makes the
 *   surroundings.
 *
 * All but unit and pure share one build and run one file at a time. Those in a browser come first: they leave the most of
 * the processors to what build/test.ts runs beside them, so that little of it is left when the system suite takes its times.
 */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { PATIENCE_MS } from '../renderer/testing/consoles.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const define = { __BUILD__: JSON.stringify('test') };
/** `expect.poll` would give up after one second, which a busy machine may well take for anything. */
const patient = { poll: { timeout: PATIENCE_MS } };
/** No clock decides in these, and nothing waits for them. */
const PURE = [
  'shared/{contract,domain,words}/**/*.test.ts',
  'electron/raft/**/*.test.ts',
  'electron/membership/{days,policy/*}.test.ts',
  'electron/storage/{crash,misfortune}.test.ts',
  'electron/testing/{linearizability,simulation}/*.test.ts',
  'build/{mutants,sim}/*.test.ts',
];
/** The longest takes a minute of a processor, and `npm test` may give it a twentieth of one. */
const PURE_MS = 30 * 60_000;
/** Suites that drive a browser. Their files share a process: to load Playwright anew takes each two seconds. */
const driving = {
  globalSetup: ['build/test-build.ts'],
  fileParallelism: false,
  isolate: false,
  expect: patient,
};

export default defineConfig({
  root,
  test: {
    reporters: ['default', 'json'],
    outputFile: { json: 'dist/test-results.json' },
    projects: [
      {
        root,
        define,
        test: {
          name: 'unit',
          include: ['{electron,renderer,shared,build}/**/*.test.{ts,tsx}'],
          exclude: ['**/*.{system,browser,desktop,journey}.test.ts', ...PURE],
          expect: patient,
          // One a processor. Vitest would leave one out: of two, that is half of the time.
          maxWorkers: availableParallelism(),
          // Some are long; a machine with much else to do takes several times as long.
          testTimeout: 300_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        root,
        define,
        test: {
          name: 'pure',
          include: PURE,
          maxWorkers: availableParallelism(),
          testTimeout: PURE_MS,
          hookTimeout: PURE_MS,
          sequence: { groupOrder: 2 },
        },
      },
      {
        root,
        define,
        test: {
          name: 'system',
          include: ['{electron,build}/**/*.system.test.ts'],
          globalSetup: ['build/test-build.ts'],
          fileParallelism: false,
          expect: patient,
          testTimeout: 240_000,
          hookTimeout: 120_000,
          sequence: { groupOrder: 3 },
        },
      },
      {
        root,
        define,
        test: {
          name: 'browser',
          include: ['{renderer,build}/**/*.browser.test.ts'],
          provide: { world: 'browser', hand: 'pointer' },
          ...driving,
          testTimeout: 120_000,
          hookTimeout: 120_000,
          sequence: { groupOrder: 0 },
        },
      },
      {
        root,
        define,
        test: {
          name: 'keyboard',
          include: [
            'renderer/journeys/*.journey.test.ts',
            'renderer/journeys/{newcomers,own-workstation}.browser.test.ts',
          ],
          provide: { world: 'browser', hand: 'keyboard' },
          ...driving,
          testTimeout: 120_000,
          hookTimeout: 120_000,
          sequence: { groupOrder: 1 },
        },
      },
      {
        root,
        define,
        test: {
          name: 'desktop',
          include: ['{electron,renderer,build}/**/*.{desktop,journey}.test.ts'],
          provide: { world: 'desktop', hand: 'pointer' },
          ...driving,
          testTimeout: 240_000,
          hookTimeout: 240_000,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
});
