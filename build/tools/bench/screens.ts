/** `npm run bench:screens [-- URL]`: the main thread's CPU time for each screen, in a new farm or a running shop. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, chromium } from 'playwright-core';
import { firstPort } from '../../../electron/test/support/free-ports.ts';
import { runEntry } from '../../../electron/test/support/run-entry.ts';
import { TICK_MS } from '../../../renderer/lib/clock.ts';
import { findBrowser, launchOptions } from '../test/browser.ts';
import type { Measurements } from './benchmarks.ts';
import { formatResults } from './report.ts';

const ROUNDS = 3;
const FARM_MS = 600_000;
/** Long enough for the work that a screen defers. */
const OPENING_MS = 2_000;
const NAVIGATION = 'nav.nav > a';

/** Each round has a new page, so a screen opens for the first time, with code that is not compiled yet. */
async function measureRound(browser: Browser, url: string): Promise<Measurements> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-GB' });
  const session = await page.context().newCDPSession(page);
  // Unlike elapsed time, thread time leaves out the rest of the machine's load.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpuMs = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN) * 1_000;
  };
  const results: Record<string, number> = {};
  const measure = async (name: string, link: string) => {
    const before = await cpuMs();
    // Playwright's own click would run its checks on the measured thread.
    await page.evaluate((selector) => document.querySelector<HTMLElement>(selector)?.click(), link);
    await sleep(OPENING_MS);
    const [opened, openedAt] = [await cpuMs(), performance.now()];
    // The plan is computed again on every tick.
    await sleep(TICK_MS);
    results[`${name}: opening (ms)`] = opened - before;
    results[`${name}: resting (% of a core)`] =
      (((await cpuMs()) - opened) / (performance.now() - openedAt)) * 100;
  };

  await page.goto(`${url}/#/settings/api`);
  await page.locator('.nav-badges [data-severity=task]').waitFor({ timeout: FARM_MS });
  await sleep(OPENING_MS);
  const links = await page
    .locator(NAVIGATION)
    .evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
  for (const href of links) {
    await measure(href.slice('#/'.length), `${NAVIGATION}[href="${href}"]`);
    if (href === '#/printers') await measure('printer panel', '.printer-link');
  }
  await page.close();
  return results;
}

async function measureScreens(url: string): Promise<void> {
  const browser = await chromium.launch(launchOptions(await findBrowser()));
  try {
    const rounds: Measurements[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      console.error(`screens: round ${round} of ${ROUNDS}`);
      rounds.push(await measureRound(browser, url));
    }
    console.log(formatResults([{ name: 'Main thread', rounds }]));
  } finally {
    await browser.close();
  }
}

async function inNewFarm(run: (url: string) => Promise<void>): Promise<void> {
  const [cwd, port] = [await mkdtemp(join(tmpdir(), 'printraft-bench-')), await firstPort()];
  const env = { PRINTRAFT_DEMO_PORTS: `${port},${port + 10}` };
  const farm = runEntry('demo', { args: ['--farm', '--workstations', '1'], cwd, env });
  try {
    console.error('Starting the farm');
    await farm.waitForOutput(/Press Ctrl-C to stop/, FARM_MS);
    await run(`http://127.0.0.1:${port}`);
  } finally {
    await farm.kill('SIGINT');
    await rm(cwd, { recursive: true, force: true });
  }
}

const [url] = process.argv.slice(2);
await (url === undefined ? inNewFarm(measureScreens) : measureScreens(url));
