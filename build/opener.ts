/**
 * New pages that need not compile the console anew. Each page of Playwright's own is a new process, which spends a third of
 * a test's first second on that; a page that another one opens shares the other's process, and what was compiled in it.
 */
import type { BrowserContext, Page } from 'playwright-core';

/** A page that stays at a workstation's address and runs nothing. It ends with a page of its process that crashes. */
export async function openOpener(context: BrowserContext, origin: string): Promise<Page> {
  const opener = await context.newPage();
  await opener.goto(`${origin}/icon.svg`);
  return opener;
}

/** An empty page with a session of its own, in the opener's process for as long as it stays at that workstation. */
export async function openBy(opener: Page): Promise<Page> {
  const [page] = await Promise.all([opener.waitForEvent('popup'), opener.evaluate(() => void window.open())]);
  return page;
}
