/** Drives a test app's window over the DevTools protocol. */
import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { attachToWindow, type InspectedApp } from './attach.ts';

/** Connects to the window's current page, until the test ends. */
export async function connectToPage(app: InspectedApp): Promise<Page> {
  const { browser, page } = await attachToWindow(app);
  onTestFinished(() => browser.close());
  page.context().setDefaultTimeout(30_000);
  return page;
}
