/**
 * `npm test`: all suites, the desktop suite last and apart, and the pure one all the while in the time that the others
 * spend waiting; each of the three with a summary of its own. With arguments,
 * vitest with these: `--project unit`, a file's name, … The desktop suite is then run for `--project desktop`.
 */
import { readFile, rm } from 'node:fs/promises';
import { runDesktopSuite } from './desktop-suite.ts';
import setup from './test-build.ts';
import {
  DESKTOP_RESULTS,
  PURE_LOG,
  PURE_RESULTS,
  RESULTS,
  run,
  runInSpareTime,
  vitest,
} from './vitest-run.ts';

const NOT_DESKTOP = '--project=!desktop';
/** All of build/vitest.ts but the desktop suite and the pure one. Vitest cannot be told to leave out two. */
const ORDINARY = ['unit', 'system', 'browser', 'keyboard'].map((name) => `--project=${name}`);

async function main(args: readonly string[]): Promise<number> {
  await Promise.all([RESULTS, PURE_RESULTS, DESKTOP_RESULTS].map((file) => rm(file, { force: true })));
  const desktop = args.findIndex(
    (arg, n) => arg === '--project=desktop' || (arg === 'desktop' && args[n - 1] === '--project'),
  );
  if (desktop >= 0) {
    const first = args[desktop] === 'desktop' ? desktop - 1 : desktop;
    return runDesktopSuite(args.filter((_, n) => n < first || n > desktop));
  }
  if (args.length > 0) {
    const chooses = args.some((arg) => arg.startsWith('--project'));
    return run(vitest(chooses ? args : [NOT_DESKTOP, ...args], RESULTS));
  }
  // Once for all that need it.
  setup();
  const pure = runInSpareTime(vitest(['--project=pure'], PURE_RESULTS), PURE_LOG);
  const ordinary = await run(vitest(ORDINARY, RESULTS));
  const ofDesktop = await runDesktopSuite([]);
  const ofPure = await pure;
  process.stdout.write(await readFile(PURE_LOG));
  return ofPure || ofDesktop || ordinary;
}

process.exitCode = await main(process.argv.slice(2));
