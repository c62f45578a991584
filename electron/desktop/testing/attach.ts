/** Attaches Playwright to an app's window. If it connects during a navigation, it can wait for the new page forever. */
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { z } from 'zod';
import type { RunningApp } from '../../test/support/app-process.ts';
import { until } from '../../test/support/until.ts';
import { type Inspected, waitForLoad } from './main-process.ts';

export type AppWindow = Readonly<{ browser: Browser; page: Page }>;
type Debuggable = Pick<RunningApp, 'devTools'>;
export type InspectedApp = Inspected & Debuggable;

const Targets = z.array(z.object({ type: z.string(), title: z.string() }));

async function attach(app: Debuggable): Promise<AppWindow> {
  const browser = await chromium.connectOverCDP(await app.devTools());
  const [context] = browser.contexts();
  if (context === undefined) throw new Error('the app has no session');
  return { browser, page: context.pages()[0] ?? (await context.waitForEvent('page')) };
}

export async function attachToWindow(app: InspectedApp): Promise<AppWindow> {
  await waitForLoad(app);
  return attach(app);
}

/** A packaged app has no inspector to ask, so this waits until its first page has a title. */
export async function attachToPackagedWindow(app: Debuggable): Promise<AppWindow> {
  const { host } = new URL(await app.devTools());
  await until('a loaded page', async () => {
    const targets = Targets.parse(await (await fetch(`http://${host}/json/list`)).json());
    return targets.some(({ type, title }) => type === 'page' && title.endsWith('PrintRaft'));
  });
  return attach(app);
}
