/** Drives a test app's window over the DevTools protocol. */
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import type { RunningApp } from '../../test/support/app-process.ts';
import { type Inspected, waitForLoad } from './main-process.ts';

/** Connects to the window's current page. */
export async function connectToPage(app: Inspected & Pick<RunningApp, 'devTools'>): Promise<Page> {
  // If Playwright connects during a navigation, it can miss the new page and wait for it forever.
  await waitForLoad(app);
  const browser = await chromium.connectOverCDP(await app.devTools());
  onTestFinished(() => browser.close());
  const [context] = browser.contexts();
  if (context === undefined) throw new Error('the app has no session');
  context.setDefaultTimeout(30_000);
  return context.pages()[0] ?? (await context.waitForEvent('page'));
}
