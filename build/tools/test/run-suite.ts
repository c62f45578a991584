/** Runs Vitest on one suite, with the browser or Electron that it needs. */
import { join } from 'node:path';
import { ELECTRON } from '#electron/test/support/app-process.ts';
import { findBrowser } from './browser.ts';
import { NoBrowserError } from './choose-browser.ts';
import { electronPaths, NoDesktopError } from './choose-electron.ts';
import { findElectron, findRuntime, isRoot } from './electron-runtime.ts';
import { isolated, offline } from './isolation.ts';
import { runInGroup, type RunOptions } from './process-group.ts';
import { VITEST_CONFIG } from './suite-files.ts';

const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--config', VITEST_CONFIG];
const isLinux = process.platform === 'linux';

type Launch = Readonly<{ command: readonly string[]; env?: RunOptions['env'] }>;

async function prepare(suite: string, args: readonly string[]): Promise<Launch> {
  const command = [process.execPath, ...args];
  switch (suite) {
    case 'e2e':
    case 'browser':
      // Found once here, so that parallel workers do not both try to install a browser.
      return { command, env: { PRINTRAFT_BROWSER: await findBrowser() } };
    case 'boringssl': {
      const inElectron = [join(await findRuntime(), electronPaths(process.platform).executable), ...args];
      return {
        command: isLinux ? offline(inElectron, isRoot) : inElectron,
        env: { ELECTRON_RUN_AS_NODE: '1' },
      };
    }
    case 'desktop':
      return {
        command: isLinux ? isolated(command, isRoot) : command,
        // NO_AT_BRIDGE keeps GTK from starting the accessibility bus.
        env: { [ELECTRON]: await findElectron(), NO_AT_BRIDGE: '1' },
      };
    default:
      return { command };
  }
}

/** Returns whether the suite passed. A missing browser or Electron fails it. */
export async function runSuite(
  suite: string,
  vitestArgs: readonly string[],
  options: RunOptions = {},
): Promise<boolean> {
  const project = suite === 'unit' ? 'unit*' : suite;
  try {
    const { command, env } = await prepare(suite, [...VITEST, `--project=${project}`, ...vitestArgs]);
    return await runInGroup(command, { ...options, env: { ...options.env, ...env } });
  } catch (error) {
    if (!(error instanceof NoBrowserError || error instanceof NoDesktopError)) throw error;
    console.error(`Cannot run the ${suite} suite: ${error.message}`);
    return false;
  }
}
