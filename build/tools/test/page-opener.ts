/**
 * Opens pages without recompiling the UI. Each Playwright page is a new process that spends about 300 ms
 * compiling; a popup shares its opener's process and compiled code.
 */
import type { BrowserContext, Page } from 'playwright-core';

/** Opens a blank page on a workstation's origin. It dies if any page in its process crashes. */
export async function createOpener(context: BrowserContext, origin: string): Promise<Page> {
  const opener = await context.newPage();
  const address = `${origin}/opener`;
  // The empty icon avoids a failing favicon request. The opener policy must match the UI's for the process to
  // be shared.
  const headers = { 'content-type': 'text/html', 'cross-origin-opener-policy': 'same-origin' };
  await opener.route(address, (route) => route.fulfill({ headers, body: '<link rel="icon" href="data:,">' }));
  await opener.goto(address);
  return opener;
}

/** Opens a blank page with its own session. It shares the opener's process while it stays on that origin. */
export async function openPopup(opener: Page): Promise<Page> {
  const [page] = await Promise.all([opener.waitForEvent('popup'), opener.evaluate(() => void window.open())]);
  return page;
}
