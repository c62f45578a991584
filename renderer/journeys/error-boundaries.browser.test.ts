/** Render errors. Browser only, because the tests must intercept the WebSocket. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { startBrowserJourney } from '../testing/journey.ts';
import { says } from '../testing/pages.ts';

const BROKEN = 'Something went wrong';

const journey = startBrowserJourney([
  { type: 'printer.create', id: 'P-1', maker: 'Prusa', model: 'MK4S', note: '' },
]);

const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name });
const goTo = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name }).click();

/** Reloads the page with malformed printer records. Returns a function that stops corrupting them. */
async function spoil(page: Page): Promise<() => void> {
  let isSpoilt = true;
  await page.routeWebSocket(/console$/, (socket) => {
    socket.connectToServer().onMessage((message) => {
      socket.send(isSpoilt ? message.toString().replaceAll('"loaded":', '"lost":') : message);
    });
  });
  await page.reload();
  return () => {
    isSpoilt = false;
  };
}

/** Asserts that the error was logged to the console. */
function expectLogged(): void {
  expect(journey().consoles.takeFaults().join()).toContain('console error');
}

describe("error boundaries", () => {
  it("replace only the failing screen", async () => {
    const page = await journey().consoles.open(1);
    const mend = await spoil(page);
    await says(page.getByRole('main').getByRole('alert'), BROKEN);
    await goTo(page, 'Shop');
    await heading(page, 'Shop').waitFor();
    await goTo(page, 'Printers');
    await heading(page, BROKEN).waitFor();
    mend();
    await page.getByRole('button', { name: 'Reload' }).click();
    await page.getByRole('article', { name: 'Printer P-1' }).waitFor();
    expectLogged();
  });

  it("replace the whole page for the wall display", async () => {
    const page = await journey().consoles.open(1);
    await page.getByRole('link', { name: 'Wall display' }).click();
    await spoil(page);
    await heading(page, BROKEN).waitFor();
    await page.evaluate(() => (location.hash = '#/shop'));
    await heading(page, 'Shop').waitFor();
    expectLogged();
  });

  it("let the user close a failing dialog that a reload would reopen", async () => {
    const page = await journey().consoles.open(1);
    await page.getByRole('button', { name: 'Add printer' }).click();
    await page.evaluate(() => {
      const kept = sessionStorage.getItem('printraft.desk') ?? '';
      sessionStorage.setItem('printraft.desk', kept.replace('printer.create', 'spools.move'));
    });
    await page.reload();
    await page.getByRole('dialog', { name: BROKEN }).getByRole('button', { name: 'Close' }).click();
    await page.getByRole('button', { name: 'Add printer' }).click();
    await page.getByRole('dialog', { name: 'Add printer' }).waitFor();
    expectLogged();
  });
});
