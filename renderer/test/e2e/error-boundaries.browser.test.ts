/** Render errors. Browser only, because the tests must intercept the WebSocket. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { expectText } from '../support/pages.ts';

const BROKEN = 'Something went wrong';

const fixture = setupE2e([{ type: 'printer.create', id: 'P-1', maker: 'Prusa', model: 'MK4S', note: '' }]);

const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name });
const goTo = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name }).click();

/** Reloads the page with malformed printer records. Returns a function that stops corrupting them. */
async function corruptPrinters(page: Page): Promise<() => void> {
  let isCorrupting = true;
  await page.routeWebSocket(/console$/, (socket) => {
    socket.connectToServer().onMessage((message) => {
      socket.send(isCorrupting ? message.toString().replaceAll('"name":"P-1"', '"name":{}') : message);
    });
  });
  await page.reload();
  return () => {
    isCorrupting = false;
  };
}

/** Asserts that the error was logged to the console. */
function expectLogged(): void {
  expect(fixture().ui.takeFaults().join()).toContain('console error');
}

describe('error boundaries', () => {
  it('replace only the failing screen', async () => {
    const page = await fixture().ui.open(1);
    const repair = await corruptPrinters(page);
    await expectText(page.getByRole('main').getByRole('alert'), BROKEN);
    await goTo(page, 'Settings');
    await heading(page, 'Settings').waitFor();
    await goTo(page, 'Printers');
    await heading(page, BROKEN).waitFor();
    repair();
    await page.getByRole('button', { name: 'Reload' }).click();
    await page.getByRole('article', { name: 'Printer P-1' }).waitFor();
    expectLogged();
  });

  it('replace the whole page for the wall display', async () => {
    const page = await fixture().ui.open(1);
    await page.getByRole('link', { name: 'Wall display' }).click();
    await corruptPrinters(page);
    await heading(page, BROKEN).waitFor();
    await page.evaluate(() => (location.hash = '#/settings/computers'));
    await heading(page, 'Settings').waitFor();
    expectLogged();
  });

  it('let the user close a failing dialog that a reload would reopen', async () => {
    const page = await fixture().ui.open(1);
    await page.getByRole('button', { name: 'Add printer' }).click();
    await page.evaluate(() => {
      const stored = sessionStorage.getItem('printraft.ui') ?? '';
      sessionStorage.setItem('printraft.ui', stored.replace('printer.create', 'spools.move'));
    });
    await page.reload();
    await page.getByRole('dialog', { name: BROKEN }).getByRole('button', { name: 'Close' }).click();
    await page.getByRole('button', { name: 'Add printer' }).click();
    await page.getByRole('dialog', { name: 'Add printer' }).waitFor();
    expectLogged();
  });
});
