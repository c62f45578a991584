/** Drives the UI in the windows of real desktop apps, over IPC. */
import { chromium } from 'playwright-core';
import type { Browser, CDPSession, Page } from 'playwright-core';
import type { RunningApp } from '#electron/test/support/app-process.ts';
import { until } from '#electron/test/support/until.ts';
import { UI_TIMEOUT_MS } from './ui-driver.ts';
import type { UiDriver } from './ui-driver.ts';
import { watchPages } from './page-faults.ts';
import { clearDrafts } from './clear-drafts.ts';

/** An app's window, driven over the DevTools protocol. */
type AppWindow = Readonly<{ browser: Browser; page: Page }>;
/** Tracks how many of a main process's violations have been reported. */
type WatchedApp = { readonly app: RunningApp; readonly number: number; reported: number };

/** Allows the app's own files and no network access. */
const allowsUrl = ({ protocol }: URL) => protocol === 'app:';
/** Logged by the main process when a page attempts something forbidden. */
const VIOLATION = /^.*Policy violation.*$/gm;

/** @param appOf returns the running app of a workstation */
export function createDesktopDriver(appOf: (number: number) => RunningApp): UiDriver {
  const windows = new Map<RunningApp, Promise<AppWindow>>();
  const watched: WatchedApp[] = [];
  /** Sessions of resized pages. A size override lasts as long as its session is attached. */
  const resized = new Map<Page, CDPSession>();
  const faults: string[] = [];
  let isCrashing = false;

  const attach = async (app: RunningApp, number: number): Promise<AppWindow> => {
    const browser = await chromium.connectOverCDP(await app.devTools());
    const [context] = browser.contexts();
    if (!context) throw new Error(`the app of workstation ${number} has no session`);
    context.setDefaultTimeout(UI_TIMEOUT_MS);
    watchPages(context, { allowsUrl, mayCrash: () => isCrashing }, (message) =>
      faults.push(`workstation ${number}: ${message}`),
    );
    const page = context.pages()[0] ?? (await context.waitForEvent('page'));
    return { browser, page };
  };
  const windowOf = (number: number) => {
    const app = appOf(number);
    const cached = windows.get(app);
    if (cached) return cached;
    const started = attach(app, number);
    windows.set(app, started);
    // Let the next caller retry.
    started.catch(() => windows.delete(app));
    watched.push({ app, number, reported: 0 });
    return started;
  };
  /** Returns the page reloaded after a crash, or null while it loads. Rejects if there is no page. */
  const reloadedPage = async (number: number): Promise<Page | null> => {
    const { page } = await windowOf(number);
    return (await page.evaluate(() => document.readyState === 'complete')) ? page : null;
  };
  /** Returns the violations logged since the last call. */
  const takeViolations = () =>
    watched.flatMap((entry) => {
      const all = entry.app.stderr.match(VIOLATION) ?? [];
      const unreported = all.slice(entry.reported);
      entry.reported = all.length;
      return unreported.map((message) => `workstation ${entry.number}: ${message}`);
    });

  return {
    async open(number, { colorScheme = null } = {}, heading = 'Printers') {
      const { page } = await windowOf(number);
      await page.emulateMedia({ colorScheme });
      await resized.get(page)?.detach();
      resized.delete(page);
      // Simulate a new window by clearing the previous one's drafts and session.
      await page.evaluate(clearDrafts);
      await page.evaluate(
        (hash) => {
          sessionStorage.clear();
          history.replaceState(null, '', location.pathname + hash);
        },
        heading === 'Printers' ? '#/printers' : '',
      );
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
      const crashed = new Promise((resolve) => page.once('crash', resolve));
      const session = await page.context().newCDPSession(page);
      // A crashing page never responds.
      void session.send('Page.crash').catch(() => undefined);
      await crashed;
      // The old connection cannot see the replacement page, and one made too early finds the crashed page.
      const reloaded = await until(
        'the page has reloaded',
        async () => {
          const before = await windows.get(appOf(number));
          windows.delete(appOf(number));
          await before?.browser.close();
          return reloadedPage(number).catch(() => null);
        },
        3 * UI_TIMEOUT_MS,
      );
      isCrashing = false;
      return reloaded;
    },
    reopen: async (number) => (await windowOf(number)).page,
    takeFaults: () => [...faults.splice(0), ...takeViolations()],
    // The window belongs to the app and stays open; `open` resets it.
    closePages: () => Promise.resolve(),
    async close() {
      const all = await Promise.all(windows.values());
      await Promise.all(all.map(({ browser }) => browser.close()));
    },
  };
}
