/** Finds or installs a browser for playwright-core. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { chromium } from 'playwright-core';
import type { Browser, LaunchOptions } from 'playwright-core';
import { chooseBrowser } from './choose-browser.ts';
import type { BrowserEffects } from './choose-browser.ts';
import { runQuietly } from './run-quietly.ts';

const PROBE_TIMEOUT_MS = 15_000;
/** Timeout for the whole download (about 170 MB). */
const DOWNLOAD_MS = 180_000;
/** Short, so that a machine without network access fails fast. */
const CONNECT_MS = 4_000;
const APT_MS = 240_000;

const isRoot = process.getuid?.() === 0;

/** Returns the path of a working Chromium, Chrome or Edge. Rejects with NoBrowserError. */
export function findBrowser(): Promise<string> {
  return chooseBrowser(hostEffects);
}

/** Launch options for tests: no first-run UI and no background network traffic. */
export function launchOptions(executablePath: string): LaunchOptions {
  return {
    executablePath,
    args: [
      '--disable-gpu',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--disable-quic',
      // Format date fields in the page's language, as the app window does.
      '--enable-blink-features=LangAttributeAwareFormControlUI',
      // Chromium's sandbox does not work as root.
      ...(isRoot ? ['--no-sandbox'] : []),
    ],
  };
}

/**
 * Tests load the UI a thousand times and use each page for seconds, so optimizing its code never pays. Streaming
 * would parse the bundle at every load, also when it is already compiled. These save a third of a load's CPU time.
 */
const SHORT_LIVED_PAGES =
  '--js-flags=--no-script-streaming --no-maglev --no-opt --no-flush-bytecode --min-semi-space-size=64';

/** Launches a browser for tests. It is tuned for short visits, so do not measure the UI's speed in it. */
export async function launchTestBrowser(): Promise<Browser> {
  const { args = [], ...options } = launchOptions(await findBrowser());
  return chromium.launch({ ...options, args: [...args, SHORT_LIVED_PAGES] });
}

const hostEffects: BrowserEffects = {
  platform: process.platform,
  env: process.env,
  home: homedir(),
  exists: existsSync,
  probe: async (path) => {
    // On Windows `--version` opens a window, so only the file's existence is checked.
    if (process.platform !== 'win32') await runQuietly(path, ['--version'], PROBE_TIMEOUT_MS);
  },
  playwrightPath: () => chromium.executablePath(),
  playwrightInstall: async () => {
    const cli = join(dirname(createRequire(import.meta.url).resolve('playwright-core')), 'cli.js');
    // The headless shell is a separate download and is not needed.
    await runQuietly(process.execPath, [cli, 'install', '--no-shell', 'chromium'], DOWNLOAD_MS, {
      PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: String(CONNECT_MS),
    });
  },
  canUseApt: () => isRoot && existsSync('/etc/debian_version') && existsSync('/usr/bin/apt-get'),
  aptInstall: async () => {
    const env = { DEBIAN_FRONTEND: 'noninteractive' };
    await runQuietly('apt-get', ['update'], APT_MS, env);
    const install = (name: string) =>
      runQuietly('apt-get', ['install', '-y', '--no-install-recommends', name], APT_MS, env);
    // Ubuntu has no chromium-headless-shell package.
    await install('chromium-headless-shell').catch(() => install('chromium'));
  },
};
