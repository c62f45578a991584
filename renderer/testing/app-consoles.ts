/** Drives the UI in the windows of real desktop apps, over IPC. */
import { chromium } from 'playwright-core';
import type { Browser, CDPSession, Page } from 'playwright-core';
import type { RunningApp } from '../../electron/testing/app-process.ts';
import { until } from '../../electron/testing/until.ts';
import { PATIENCE_MS } from './consoles.ts';
import type { Consoles } from './consoles.ts';
import { watchPages } from './faults.ts';
import { forgetDrafts } from './fresh.ts';

/** An app's window, driven over the DevTools protocol. */
type Driven = Readonly<{ browser: Browser; page: Page }>;
/** Tracks how many of a main process's violations have been reported. */
type Watched = { readonly app: RunningApp; readonly number: number; told: number };

/** Allows the app's own files and no network access. */
const mayAsk = ({ protocol }: URL) => protocol === 'app:';
/** Logged by the main process when a page attempts something forbidden. */
const BREACH = /^.*Policy violation.*$/gm;

/** @param appOf returns the running app of a workstation */
export function openAppConsoles(appOf: (number: number) => RunningApp): Consoles {
  const driven = new Map<RunningApp, Promise<Driven>>();
  const watched: Watched[] = [];
  /** Sessions of resized pages. A size override lasts as long as its session is attached. */
  const resized = new Map<Page, CDPSession>();
  const faults: string[] = [];
  let isCrashing = false;

  const drive = async (app: RunningApp, number: number): Promise<Driven> => {
    const browser = await chromium.connectOverCDP(await app.devTools());
    const [context] = browser.contexts();
    if (!context) throw new Error(`the app of workstation ${number} has no session`);
    context.setDefaultTimeout(PATIENCE_MS);
    watchPages(context, { mayAsk, mayCrash: () => isCrashing }, (what) =>
      faults.push(`workstation ${number}: ${what}`),
    );
    const page = context.pages()[0] ?? (await context.waitForEvent('page'));
    return { browser, page };
  };
  const windowOf = (number: number) => {
    const app = appOf(number);
    const known = driven.get(app);
    if (known) return known;
    const started = drive(app, number);
    driven.set(app, started);
    // Let the next caller retry.
    started.catch(() => driven.delete(app));
    watched.push({ app, number, told: 0 });
    return started;
  };
  /** Returns the page reloaded after a crash, or null while it loads. Rejects if there is no page. */
  const returned = async (number: number): Promise<Page | null> => {
    const { page } = await windowOf(number);
    return (await page.evaluate(() => document.readyState === 'complete')) ? page : null;
  };
  /** Returns the violations logged since the last call. */
  const breaches = () =>
    watched.flatMap((each) => {
      const all = each.app.stderr.match(BREACH) ?? [];
      const untold = all.slice(each.told);
      each.told = all.length;
      return untold.map((what) => `workstation ${each.number}: ${what}`);
    });

  return {
    async open(number, { colorScheme = null } = {}, heading = 'Printers') {
      const { page } = await windowOf(number);
      await page.emulateMedia({ colorScheme });
      await resized.get(page)?.detach();
      resized.delete(page);
      // Simulate a new window by clearing the previous one's drafts and session.
      await page.evaluate(forgetDrafts);
      await page.evaluate(() => {
        sessionStorage.clear();
        history.replaceState(null, '', location.pathname);
      });
      await page.reload();
      await page.getByRole('heading', { level: 1, name: heading }).waitFor();
      return page;
    },
    async resize(page, size) {
      const session = resized.get(page) ?? (await page.context().newCDPSession(page));
      resized.set(page, session);
      const metrics = { ...size, deviceScaleFactor: 1, mobile: false };
      await session.send('Emulation.setDeviceMetricsOverride', metrics);
    },
    async crash(number, page) {
      isCrashing = true;
      const gone = new Promise((resolve) => page.once('crash', resolve));
      const session = await page.context().newCDPSession(page);
      // A crashing page never responds.
      void session.send('Page.crash').catch(() => undefined);
      await gone;
      // The old connection cannot see the replacement page, and one made too early finds the crashed page.
      const back = await until(
        'the page is back',
        async () => {
          const before = await driven.get(appOf(number));
          driven.delete(appOf(number));
          await before?.browser.close();
          return returned(number).catch(() => null);
        },
        3 * PATIENCE_MS,
      );
      isCrashing = false;
      return back;
    },
    reopen: async (number) => (await windowOf(number)).page,
    takeFaults: () => [...faults.splice(0), ...breaches()],
    // The window belongs to the app and stays open; `open` resets it.
    closePages: () => Promise.resolve(),
    async close() {
      const all = await Promise.all(driven.values());
      await Promise.all(all.map(({ browser }) => browser.close()));
    },
  };
}
