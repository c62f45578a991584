/** A browser window on a workstation. Its figures are CPU time on the page's main thread. */
import { writeFile } from 'node:fs/promises';
import { chromium } from 'playwright-core';
import { signInAsOwner } from '#electron/test/support/owner.ts';
import { findBrowser, launchOptions } from '../../test/browser.ts';
import { threadClock } from '../thread-clock.ts';

const PATIENCE_MS = 600_000;
const SAMPLE_US = 4_000;

type TraceEvent = Readonly<{
  name: string;
  pid: number;
  tid: number;
  tdur?: number;
  args?: { name?: string };
}>;

function longestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: readonly TraceEvent[] };
  const threadOf = ({ pid, tid }: TraceEvent) => `${pid}/${tid}`;
  const main = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf));
  return traceEvents
    .filter((event) => event.name === 'RunTask' && main.has(threadOf(event)))
    .reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1_000), 0);
}

export type Window = Awaited<ReturnType<typeof openWindow>>;

export async function openWindow(url: string) {
  const browser = await chromium.launch(launchOptions(await findBrowser()));
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-GB' });
  page.setDefaultTimeout(PATIENCE_MS);
  await signInAsOwner(page.context(), url);
  // The page's clock starts anew when it changes its origin.
  await page.goto(`${url}/api/v2/health`);
  return {
    cpuMs: await threadClock(page),
    /** Goes to a route, after loading the app if necessary. */
    async show(route: string): Promise<void> {
      await page.goto(`${url}/#/${route}`);
      // The sidebar counts the tasks once it has the plan.
      await page.waitForFunction(() => document.querySelector('.nav-badges [data-severity=task]'), null, {
        polling: 500,
      });
    },
    /** Playwright's own click would run its checks on the measured thread. */
    press: (label: RegExp) =>
      page.evaluate((pattern) => {
        const button = [...document.querySelectorAll('button')].find(({ textContent }) =>
          pattern.test(textContent),
        );
        if (button === undefined) throw new Error(`There is no button ${pattern}.`);
        button.click();
      }, label),
    /** Starts a CPU profile, and returns the function that saves it. */
    async profile(path: string) {
      const session = await page.context().newCDPSession(page);
      await session.send('Profiler.enable');
      await session.send('Profiler.setSamplingInterval', { interval: SAMPLE_US });
      await session.send('Profiler.start');
      return async () => {
        await writeFile(path, JSON.stringify((await session.send('Profiler.stop')).profile));
        await session.detach();
      };
    },
    startTrace: () => browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] }),
    /** Returns the longest task since `startTrace`. */
    stopTrace: async () => longestTaskMs(await browser.stopTracing()),
    [Symbol.asyncDispose]: () => browser.close(),
  };
}
