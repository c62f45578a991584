/**
 * New pages that need not compile the console anew. Each page of Playwright's own is a new process, which spends a third of
 * a test's first second on that; a page that another one opens shares the other's process, and what was compiled in it.
 */
import type { BrowserContext, Page } from 'playwright-core';

/** A page that stays at a workstation's address and runs nothing. It ends with a page of its process that crashes. */
export async function openOpener(context: BrowserContext, origin: string): Promise<Page> {
  const opener = await context.newPage();
  const address = `${origin}/opener`;
  // Without an icon a browser would ask for one, and complain. Only pages of the same policy share a process with the console.
  const headers = { 'content-type': 'text/html', 'cross-origin-opener-policy': 'same-origin' };
  await opener.route(address, (route) => route.fulfill({ headers, body: '<link rel="icon" href="data:,">' }));
  await opener.goto(address);
  return opener;
}

/** An empty page with a session of its own, in the opener's process for as long as it stays at that workstation. */
export async function openBy(opener: Page): Promise<Page> {
  const [page] = await Promise.all([opener.waitForEvent('popup'), opener.evaluate(() => void window.open())]);
  return page;
}
