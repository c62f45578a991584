import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { dragFilesTo } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, tabTo, untilFocused } from '../support/keyboard.ts';
import { waitForDetached, printerOf, expectText, openPanel, openByButton, button } from '../support/pages.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';

const printer = (id: string, group: string) =>
  ({ type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', note: '', group }) as const;
const job = (id: string, more: object) =>
  ({
    type: 'job.create',
    id,
    file: `${id}-bracket.gcode`,
    weightMg: 20_000,
    material: 'PLA',
    ...more,
  }) as const;

const fixture = setupE2e([
  printer('MK4S-1', 'Hall 1'),
  printer('MK4S-2', 'Hall 1'),
  printer('XL-1', 'Hall 2'),
  {
    type: 'spool.create',
    count: 2,
    filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  },
  job('J-OLD', { printer: 'MK4S-1', spool: 'S-0001', customer: 'Zed Ltd' }),
  { type: 'job.start', id: 'J-OLD' },
  { type: 'job.finish', id: 'J-OLD' },
  job('J-NOW', { printer: 'XL-1', spool: 'S-0002', estimateSeconds: 7_200 }),
  { type: 'job.start', id: 'J-NOW' },
  job('J-ANY', {}),
  job('J-NAMED', { printer: 'MK4S-1' }),
]);

const headingOf = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true });
const goToAddress = (page: Page, hash: string) =>
  page.evaluate((address) => {
    location.hash = address;
  }, hash);

/** Also works where the tests are driven by keyboard. */
const point = (tile: Locator, type: string) =>
  tile.evaluate((element, name) => element.dispatchEvent(new PointerEvent(name, { bubbles: true })), type);

it('puts the tiles in rack order, which is arranged by keyboard and outlasts a reload', async () => {
  const page = await fixture().ui.open(1);
  await page.getByLabel('Sorting').selectOption('rack');
  const dialog = await openByButton(page, 'Arrange…', 'Arrange the printers');
  for (const key of ['End', 'Space', 'ArrowLeft', 'ArrowLeft', 'Space']) await page.keyboard.press(key);
  await expectText(dialog, 'XL-1 is at place 1 of 3.');
  await button(dialog, 'Save').click();
  await waitForDetached(dialog);
  await page.reload();
  await printerOf(page, 'XL-1').waitFor();
  expect(await page.locator('article h2').allInnerTexts()).toEqual(['XL-1', 'MK4S-1', 'MK4S-2']);
  await page.getByLabel('Sorting').selectOption('urgent');
  await expectText(page.getByRole('article').first(), 'MK4S-1');
});

describe('printer panel', () => {
  it('is fully usable by keyboard', async () => {
    const page = await fixture().ui.open(1);
    await tabTo(page, 'MK4S-1');
    await page.keyboard.press('Enter');
    await headingOf(page, 'MK4S-1').waitFor();
    await hasFocus(headingOf(page, 'MK4S-1'));
    const region = (name: string) => page.getByRole('region', { name, exact: true });
    await expectText(region('Status of MK4S-1'), 'Plate to clear', 'J-OLD-bracket.gcode', 'Zed Ltd');
    await expectText(region('Next'), 'J-NAMED-bracket.gcode', 'J-ANY-bracket.gcode');
    await expectText(region('History'), 'J-OLD-bracket.gcode', '20 g');
    await expectText(region('About'), 'Hall 1', 'Any material');
    expect(await region('About').innerText()).not.toContain('Build volume');
    await tabTo(page, 'Plate is clear');
    await page.keyboard.press('Enter');
    await expectText(region('Status of MK4S-1'), 'Ready to start');
    await page.keyboard.press('Escape');
    await waitForDetached(region('Details of MK4S-1'));
    await untilFocused(page, 'MK4S-1');
  });

  it('opens from anywhere on a tile, stays open under a dialog, and closes with Back', async () => {
    const page = await fixture().ui.open(1);
    await point(printerOf(page, 'MK4S-2'), 'click');
    await headingOf(page, 'MK4S-2').waitFor();
    const panel = await openPanel(page, 'XL-1');
    expect(
      await panel
        .getByRole('group', { name: 'Printing J-NOW-bracket.gcode' })
        .getByRole('link', { name: /bracket/ })
        .getAttribute('href'),
    ).toBe('#/jobs/J-NOW');
    const dialog = await openByButton(panel, 'Edit', 'Edit printer XL-1');
    await page.keyboard.press('Escape');
    await waitForDetached(dialog);
    await headingOf(page, 'XL-1').waitFor();
    await page.goBack();
    await waitForDetached(panel);
    await headingOf(page, 'Printers').waitFor();
  });

  it('shows a not-found message with a link back', async () => {
    const page = await fixture().ui.open(1);
    await goToAddress(page, '#/printers/NO-SUCH');
    await headingOf(page, 'Printer NO-SUCH not found').waitFor();
    await page.getByRole('link', { name: 'All printers' }).click();
    await printerOf(page, 'MK4S-1').waitFor();
  });
});

it('shows print progress, labelled as an estimate', async () => {
  const page = await fixture().ui.open(1);
  const card = printerOf(page, 'XL-1');
  await expectText(card, /≈ \d+%/, /left/);
  const bar = card.getByRole('progressbar', { name: 'Estimated progress of J-NOW-bracket.gcode' });
  expect(Number(await bar.getAttribute('aria-valuenow'))).toBeLessThan(100);
});

it('filters by group and status', async () => {
  const page = await fixture().ui.open(1);
  await page.getByRole('button', { name: 'Printing 1' }).click();
  await waitForDetached(printerOf(page, 'MK4S-1'));
  await page.getByLabel('Group', { exact: true }).selectOption({ label: 'Hall 1' });
  await page.getByText('No printers match these filters.').waitFor();
  await button(page, 'Show all').click();
  await printerOf(page, 'MK4S-1').waitFor();
});

it('puts a new task first, but not while the pointer is on a tile', async () => {
  const page = await fixture().ui.open(1);
  const first = page.getByRole('article').first();
  await expectText(first, 'MK4S-1');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 1_000);
  await point(first, 'pointermove');
  await seedAsOwner(fixture().shop.url(1), [{ type: 'job.fail', id: 'J-NOW', usedMg: 0 }]);
  await page.clock.runFor(500);
  await expectText(printerOf(page, 'XL-1'), 'Plate to clear', 'Failed');
  await expectText(first, 'MK4S-1');
  await page.clock.resume();
  await expectText(first, 'XL-1');
  await seedAsOwner(fixture().shop.url(1), [{ type: 'job.start', id: 'J-NOW', cleared: true }]);
});

it('queues a file that is dropped on a tile for that printer', async () => {
  const page = await fixture().ui.open(1);
  const box = await printerOf(page, 'MK4S-2').boundingBox();
  const drop = await dragFilesTo(
    page,
    { x: box!.x + 40, y: box!.y + 60 },
    samplePath('corner-bracket.gcode'),
  );
  await page.getByText('Drop to queue for MK4S-2').waitFor();
  await drop();
  await expect
    .poll(
      async (): Promise<unknown> =>
        (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/jobs/J-0001`)).json(),
      { timeout: UI_TIMEOUT_MS },
    )
    .toMatchObject({ file: 'corner-bracket.gcode', printer: 'MK4S-2' });
});

it('opens and closes the wall display by keyboard', async () => {
  const page = await fixture().ui.open(1);
  await tabTo(page, 'Wall display');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Close wall display' }).waitFor();
  expect(await page.getByRole('navigation').count()).toBe(0);
  await expectText(printerOf(page, 'XL-1'), 'J-NOW-bracket.gcode', /left/, /≈ \d+%/);
  expect(await page.title()).toMatch(/^Wall display · /);
  await page.keyboard.press('Escape');
  await headingOf(page, 'Printers').waitFor();
  await untilFocused(page, 'Wall display');
});

it('does not say that no job is ready before it has planned', async () => {
  await seedAsOwner(fixture().shop.url(1), [
    printer('MINI-1', 'Hall 2'),
    {
      type: 'spool.create',
      id: 'S-ASA',
      filament: { product: { material: 'ASA', colour: 'White' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    },
    job('J-ASA', { printer: 'MINI-1', spool: 'S-ASA', material: 'ASA' }),
  ]);
  const page = await fixture().ui.open(1);
  await page.addInitScript(() => {
    new MutationObserver(() => {
      for (const tile of document.querySelectorAll('article'))
        if (/MINI-1.*No job ready/.test(tile.textContent)) document.documentElement.dataset['idle'] = 'seen';
    }).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  await expectText(printerOf(page, 'MINI-1'), 'J-ASA');
  expect(await page.locator('html').getAttribute('data-idle')).toBeNull();
});
