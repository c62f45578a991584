/** Consoles in the windows of real apps, over IPC. */
import { chromium } from 'playwright-core';
import type { Browser, CDPSession, Page } from 'playwright-core';
import type { RunningApp } from '../../electron/testing/app-process.ts';
import { until } from '../../electron/testing/until.ts';
import { PATIENCE_MS } from './consoles.ts';
import type { Consoles } from './consoles.ts';
import { watchPages } from './faults.ts';
import { forgetDrafts } from './fresh.ts';

/** The window of one app process, driven over the DevTools protocol. */
type Driven = Readonly<{ browser: Browser; page: Page }>;
/** What has been told of an app's main process. */
type Watched = { readonly app: RunningApp; readonly number: number; told: number };

/** The app's own files, and nothing of any network. */
const mayAsk = ({ protocol }: URL) => protocol === 'app:';
/** What the main process says of a page that tried what it may not: see electron/desktop/breaches.ts. */
const BREACH = /^.*Policy violation.*$/gm;

/** @param appOf the app of the workstation of a number, as it runs now */
export function openAppConsoles(appOf: (number: number) => RunningApp): Consoles {
  const driven = new Map<RunningApp, Promise<Driven>>();
  const watched: Watched[] = [];
  /** Of the pages whose size is not their window's: it is theirs for as long as who asked for it stays. */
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
    // Whoever comes next tries anew.
    started.catch(() => driven.delete(app));
    watched.push({ app, number, told: 0 });
    return started;
  };
  /** The page that a window shows anew after its process had ended; null: not yet. Rejects where there is none to talk to. */
  const returned = async (number: number): Promise<Page | null> => {
    const { page } = await windowOf(number);
    return (await page.evaluate(() => document.readyState === 'complete')) ? page : null;
  };
  /** What the main processes told of since the last time. */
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
      // As a window that has just been opened: what the one before kept in its session is gone.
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
      // Of what crashes no answer comes.
      void session.send('Page.crash').catch(() => undefined);
      await gone;
      // The app loads another page, which a connection of before does not know; one made too soon meets the crashed one.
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
    // The window is the app's and stays; `open` begins it anew.
    closePages: () => Promise.resolve(),
    async close() {
      const all = await Promise.all(driven.values());
      await Promise.all(all.map(({ browser }) => browser.close()));
    },
  };
}
