/** Drives the UI in the window of a real desktop app, over IPC. */
import type { Page } from 'playwright-core';
import { type AppWindow, attachToWindow } from '#electron/desktop/testing/attach.ts';
import type { RunningApp } from '#electron/test/support/app-process.ts';
import { UI_TIMEOUT_MS } from './ui-driver.ts';
import type { UiDriver } from './ui-driver.ts';
import { watchPages } from './page-faults.ts';

/** Tracks how many of a main process's violations have been reported. */
type WatchedApp = { readonly app: RunningApp; reported: number };

/** Allows the app's own files and no network access. */
const allowsUrl = ({ protocol }: URL) => protocol === 'app:';
/** Logged by the main process when a page attempts something forbidden. */
const VIOLATION = /^.*Policy violation.*$/gm;

export type DesktopDriver = UiDriver &
  Readonly<{
    /** Loads the UI again, on Printers. */
    open: () => Promise<Page>;
    /** The window as it is, also after the app has restarted. */
    page: () => Promise<Page>;
  }>;

/** @param currentApp returns the app's running process */
export function createDesktopDriver(currentApp: () => RunningApp): DesktopDriver {
  const windows = new Map<RunningApp, AppWindow>();
  const watched: WatchedApp[] = [];
  const faults: string[] = [];

  const attach = async (app: RunningApp): Promise<AppWindow> => {
    const window = await attachToWindow(app);
    const context = window.page.context();
    context.setDefaultTimeout(UI_TIMEOUT_MS);
    watchPages(context, { allowsUrl }, (message) => faults.push(message));
    watched.push({ app, reported: 0 });
    return window;
  };
  const currentPage = async () => {
    const app = currentApp();
    const window = windows.get(app) ?? (await attach(app));
    windows.set(app, window);
    return window.page;
  };
  /** Returns the violations logged since the last call. */
  const takeViolations = () =>
    watched.flatMap((entry) => {
      const all = entry.app.stderr.match(VIOLATION) ?? [];
      const unreported = all.slice(entry.reported);
      entry.reported = all.length;
      return unreported;
    });

  return {
    async open() {
      const page = await currentPage();
      await page.evaluate(() => history.replaceState(null, '', `${location.pathname}#/printers`));
      await page.reload();
      await page.getByRole('heading', { level: 1, name: 'Printers' }).waitFor();
      return page;
    },
    page: currentPage,
    takeFaults: () => [...faults.splice(0), ...takeViolations()],
    // The window belongs to the app and stays open.
    closePages: () => Promise.resolve(),
    async close() {
      await Promise.all([...windows.values()].map(({ browser }) => browser.close()));
    },
  };
}
