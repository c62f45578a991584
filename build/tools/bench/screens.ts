/** `npm run bench -- screens [URL]`: the main thread's CPU time for each screen, in a new farm or a running shop. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, chromium } from 'playwright-core';
import { firstPort } from '#electron/test/support/free-ports.ts';
import { runEntry } from '#electron/test/support/run-entry.ts';
import { SECTIONS } from '#renderer/shell/route.ts';
import { findBrowser, launchOptions } from '../test/browser.ts';
import type { Measurements } from './benchmarks.ts';
import { formatResults } from './report.ts';
import { threadClock } from './thread-clock.ts';

const OPENING_ROUNDS = 5;
const FARM_MS = 600_000;
/** Long enough for the work that a screen defers. */
const OPENING_MS = 2_000;
/** The plan is renewed once in this time. */
const RESTING_MS = 60_000;

/** Measures the screen that `open` opens. `cpuMs` reads the main thread's CPU time so far. */
type Measure = (open: () => Promise<void>, cpuMs: () => Promise<number>) => Promise<number>;

const opening: Measure = async (open, cpuMs) => {
  const before = await cpuMs();
  await open();
  return (await cpuMs()) - before;
};

const resting: Measure = async (open, cpuMs) => {
  await open();
  const before = await cpuMs();
  const startedAt = performance.now();
  await sleep(RESTING_MS);
  return (((await cpuMs()) - before) / (performance.now() - startedAt)) * 100;
};

/** Each round has a new page, so that a screen opens for the first time, with code that is not compiled yet. */
async function measureRound(browser: Browser, url: string, measure: Measure): Promise<Measurements> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-GB' });
  const cpuMs = await threadClock(page);
  const follow = (link: string) => async () => {
    // Playwright's own click would run its checks on the measured thread.
    await page.evaluate((selector) => {
      const element = document.querySelector<HTMLElement>(selector);
      if (element === null) throw new Error(`There is no ${selector}.`);
      element.click();
    }, link);
    await sleep(OPENING_MS);
  };

  await page.goto(`${url}/#/settings/integrations`);
  // The sidebar counts the tasks once the plan has been computed.
  await page.locator('.nav-badges [data-severity=task]').waitFor({ timeout: FARM_MS });
  await sleep(OPENING_MS);
  const results: Record<string, number> = {};
  for (const section of SECTIONS.filter((name) => name !== 'orders')) {
    results[section] = await measure(follow(`nav.nav > a[href="#/${section}"]`), cpuMs);
    if (section === 'printers') results['printer panel'] = await measure(follow('.printer-link'), cpuMs);
  }
  await page.close();
  return results;
}

async function measureScreens(url: string): Promise<void> {
  const browser = await chromium.launch(launchOptions(await findBrowser()));
  try {
    for (const [name, measure, count] of [
      ['Opening (ms)', opening, OPENING_ROUNDS],
      ['Resting (% of a core)', resting, 1],
    ] as const) {
      const rounds: Measurements[] = [];
      for (let round = 1; round <= count; round++) {
        console.error(`${name}: round ${round} of ${count}`);
        rounds.push(await measureRound(browser, url, measure));
      }
      console.log(`\n${formatResults([{ name, rounds }])}\n`);
    }
  } finally {
    await browser.close();
  }
}

async function inNewFarm(run: (url: string) => Promise<void>): Promise<void> {
  const cwd = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  const port = await firstPort();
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
