import type { Page } from 'playwright-core';
import { afterEach, describe, expect, it } from 'vitest';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  waitForDetached,
  goTo,
  noticeOf,
  printerOf,
  expectText,
  spoolOf,
  submit,
  toastsOf,
} from '../support/pages.ts';

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
    { type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL', note: 'By the window' },
    {
      type: 'spool.create',
      id: 'S-TEAL',
      filament: { product: { maker: 'Prusament', material: 'PETG', colour: 'Teal' } },
      totalMg: 1_000_000,
      remainingMg: 800_000,
    },
  ],
  { workstations: 3 },
);

const addressOf = (page: Page) => page.evaluate(() => location.hash);
const untilTagFocused = (page: Page, tag: string) =>
  expect
    .poll(() => page.evaluate(() => document.activeElement?.tagName), { timeout: UI_TIMEOUT_MS })
    .toBe(tag);

async function openPalette(page: Page) {
  await page.keyboard.press('Control+k');
  const palette = dialogOf(page, 'Commands');
  await palette.waitFor();
  return palette;
}

describe('command palette', () => {
  it("reveals a record hidden by the screen's filters", async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    await button(page, 'All spools').click();
    await page.getByRole('combobox', { name: 'Material' }).selectOption('PETG');
    await page.getByRole('checkbox', { name: 'Low stock only' }).check();
    await spoolOf(page, 'S-TEAL').waitFor({ state: 'detached' });
    const palette = await openPalette(page);
    await page.keyboard.type('S-TEAL');
    await palette.getByRole('option', { name: 'S-TEAL', selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await spoolOf(page, 'S-TEAL').waitFor();
    await button(page, 'By filament').click();
  });

  it('finds a printer by its note and opens its page', async () => {
    const page = await fixture().ui.open(1);
    await printerOf(page, 'XL-1').waitFor();
    const palette = await openPalette(page);
    await page.keyboard.type('window');
    // The option is selected shortly after it appears; Enter does nothing until then.
    await palette.getByRole('option', { name: 'XL-1', selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await waitForDetached(palette);
    await expect.poll(() => addressOf(page)).toBe('#/printers/XL-1');
    await untilTagFocused(page, 'H1');
  });

  it('opens the new job form, and closes on Esc', async () => {
    const page = await fixture().ui.open(1);
    await printerOf(page, 'XL-1').waitFor();
    const palette = await openPalette(page);
    await page.keyboard.type('new j');
    await palette.getByRole('option', { name: /^New job…/, selected: true }).waitFor();
    await page.keyboard.press('Enter');
    const dialog = dialogOf(page, 'New job');
    await dialog.waitFor();
    // The palette does not open over a dialog.
    await page.keyboard.press('Control+k');
    expect(await palette.count()).toBe(0);
    await page.keyboard.press('Escape');
    await waitForDetached(dialog);
    await openPalette(page);
    await page.keyboard.press('Escape');
    await waitForDetached(palette);
    await untilTagFocused(page, 'MAIN');
  });
});

describe('single-key shortcuts', () => {
  it('navigate and open dialogs, except while typing or when disabled', async () => {
    const page = await fixture().ui.open(1);
    await printerOf(page, 'XL-1').waitFor();
    await page.keyboard.press('g');
    await page.keyboard.press('f');
    await page.getByRole('heading', { level: 1, name: 'Filament' }).waitFor();
    await page.keyboard.press('/');
    const search = page.getByRole('searchbox', { name: 'Search filament' });
    await page.keyboard.type('n?');
    expect(await search.inputValue()).toBe('n?');
    await search.fill('');
    await search.blur();
    await page.keyboard.press('?');
    const list = dialogOf(page, 'Keyboard shortcuts');
    await expectText(list, 'New job…', 'Weigh spool…');
    await list.getByRole('checkbox').uncheck();
    await page.keyboard.press('Escape');
    await waitForDetached(list);
    await page.keyboard.press('n');
    const palette = await openPalette(page);
    await page.keyboard.type('keyboard');
    await palette.getByRole('option', { name: /^Keyboard shortcuts/, selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await list.getByRole('checkbox').check();
    await page.keyboard.press('Escape');
    await waitForDetached(list);
    await page.keyboard.press('n');
    await dialogOf(page, 'New job').waitFor();
    await page.keyboard.press('Escape');
  });
});

describe('undo', () => {
  async function weigh(page: Page, grams: string) {
    await page.keyboard.press('w');
    const palette = dialogOf(page, 'Weigh which spool?');
    await palette.waitFor();
    await page.keyboard.type('teal');
    await palette.getByRole('option', { name: 'S-TEAL', selected: true }).waitFor();
    await page.keyboard.press('Enter');
    const dialog = dialogOf(page, /^Weigh spool /);
    await dialog.waitFor();
    // The current weight is preselected, so typing replaces it.
    await page.keyboard.type(grams);
    await submit(dialog, 'Save weight');
    await expectText(spoolOf(page, 'S-TEAL'), new RegExp(`${grams} g of 1000 g`));
  }

  it('shows a toast with a keyboard-accessible Undo button', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    await weigh(page, '78');
    const toasts = toastsOf(page);
    await expectText(toasts, /You weighed spool .+: 800 g → 78 g/);
    await page.keyboard.press('F8');
    await expect
      .poll(() => toasts.evaluate((region) => region.contains(document.activeElement)), {
        timeout: UI_TIMEOUT_MS,
      })
      .toBe(true);
    await button(toasts, 'Undo').press('Enter');
    await expectText(spoolOf(page, 'S-TEAL'), /800 g of 1000 g/);
    await expectText(toasts, /You undid/);
    // Nothing is left to undo, so no toast offers it.
    await expect.poll(() => button(toasts, 'Undo').count()).toBe(0);
    await page.keyboard.press('Control+z');
    await expectText(toasts, 'Nothing to undo in this window.');
  });

  it('Ctrl+Z undoes the latest change first, unless a field has the focus', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    await weigh(page, '700');
    await weigh(page, '600');
    // The toast shows that the change can now be undone.
    await expectText(toastsOf(page), /600 g/);
    const search = page.getByRole('searchbox', { name: 'Search filament' });
    await search.fill('teal');
    await page.keyboard.press('Control+z');
    await expectText(spoolOf(page, 'S-TEAL'), /600 g of 1000 g/);
    await search.fill('');
    await search.blur();
    await page.keyboard.press('Control+z');
    await expectText(spoolOf(page, 'S-TEAL'), /700 g of 1000 g/);
    await page.keyboard.press('Control+z');
    await expectText(spoolOf(page, 'S-TEAL'), /800 g of 1000 g/);
  });

  it('Ctrl+Z undoes the latest change even before its toast appears', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    await weigh(page, '500');
    await expectText(toastsOf(page), /500 g/);
    await goTo(page, 'Printers');
    const printer = printerOf(page, 'XL-1');
    await button(printer, 'More actions for XL-1').click();
    await page.getByRole('menuitem', { name: 'Start maintenance', exact: true }).click();
    // The change is applied, but its toast may not be showing yet.
    await expectText(printer, 'Maintenance');
    await page.keyboard.press('Control+z');
    await expectText(toastsOf(page), /undid/);
    await expectText(printer, 'Idle');
    await goTo(page, 'Filament');
    await expectText(spoolOf(page, 'S-TEAL'), /500 g of 1000 g/);
  });
});

describe('outage banner', () => {
  afterEach(() => fixture().shop.startAll());

  it('names the missing workstations, gives advice and links to Shop', async () => {
    const { shop, ui } = fixture();
    const page = await ui.open(1);
    await printerOf(page, 'XL-1').waitFor();
    await Promise.all([shop.kill(2), shop.kill(3)]);
    const notice = noticeOf(page);
    await expectText(
      notice,
      /^Read-only: waiting for Workstation 2 or Workstation 3\./,
      'Turn on Workstation 2 or Workstation 3 or check the network.',
    );
    await notice.getByRole('link', { name: 'Computers' }).click();
    await page.getByRole('heading', { level: 2, name: 'Computers' }).waitFor();
    // The link is hidden on the screen it points to.
    expect(await notice.getByRole('link').count()).toBe(0);
    await shop.startAll();
    await waitForDetached(notice);
  });
});
