import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { tabTo, untilFocused } from '../support/keyboard.ts';
import { waitForDetached, printerOf, expectText } from '../support/pages.ts';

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

const fixture = setupE2e(
  [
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
    job('J-OLD', { printer: 'MK4S-1', spool: 'S-0001' }),
    { type: 'job.start', id: 'J-OLD' },
    { type: 'job.finish', id: 'J-OLD' },
    job('J-NOW', { printer: 'XL-1', spool: 'S-0002', estimateSeconds: 7_200 }),
    { type: 'job.start', id: 'J-NOW' },
    job('J-ANY', {}),
    job('J-NAMED', { printer: 'MK4S-1' }),
  ],
  { workstations: 1 },
);

const headingOf = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true });
const goToAddress = (page: Page, hash: string) =>
  page.evaluate((address) => {
    location.hash = address;
  }, hash);

describe('printer page', () => {
  it('is fully usable by keyboard', async () => {
    const page = await fixture().ui.open(1);
    await tabTo(page, 'MK4S-1');
    await page.keyboard.press('Enter');
    await headingOf(page, 'MK4S-1').waitFor();
    await untilFocused(page, 'MK4S-1');
    const region = (name: string) => page.getByRole('region', { name, exact: true });
    await expectText(region('Status of MK4S-1'), 'Plate to clear', 'J-ANY-bracket.gcode');
    expect(await region('Queue').getByRole('listitem').allInnerTexts()).toEqual([
      expect.stringContaining('J-ANY'),
      expect.stringMatching(/J-NAMED\s+For this printer/),
    ]);
    await expectText(region('Print history'), 'J-OLD-bracket.gcode', '20 g');
    await expectText(region('About'), 'Hall 1', 'Any material');
    await tabTo(page, 'Plate is clear');
    await page.keyboard.press('Enter');
    await expectText(region('Status of MK4S-1'), 'Idle');
    await page.goBack();
    await headingOf(page, 'Printers').waitFor();
    await untilFocused(page, 'MK4S-1');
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
  await expectText(card, /^\d+% \(estimated\) · ETA /m);
  const bar = card.getByRole('progressbar', { name: 'Estimated progress of J-NOW' });
  expect(Number(await bar.getAttribute('aria-valuenow'))).toBeLessThan(100);
});

describe('printer groups', () => {
  it('stay collapsed after a reload and filter by group and status', async () => {
    const page = await fixture().ui.open(1);
    const toggle = page.getByRole('button', { name: /^Hall 1/ });
    await toggle.click();
    await waitForDetached(printerOf(page, 'MK4S-1'));
    await page.reload();
    await printerOf(page, 'XL-1').waitFor();
    expect(await toggle.getAttribute('aria-expanded')).toBe('false');
    await toggle.click();
    await printerOf(page, 'MK4S-1').waitFor();
    await page.getByLabel('Group', { exact: true }).selectOption({ label: 'Hall 1' });
    await waitForDetached(printerOf(page, 'XL-1'));
    await page.getByLabel('Status', { exact: true }).selectOption({ label: 'Printing' });
    await page.getByText('No printers match these filters.').waitFor();
    await page.getByRole('button', { name: 'Show all' }).click();
    await printerOf(page, 'XL-1').waitFor();
  });
});

it('opens and closes the wall display by keyboard', async () => {
  const page = await fixture().ui.open(1);
  await tabTo(page, 'Wall display');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Close wall display' }).waitFor();
  expect(await page.getByRole('navigation').count()).toBe(0);
  await expectText(printerOf(page, 'XL-1'), 'Printing', 'J-NOW-bracket.gcode', /left/, /≈ \d+%/);
  expect(await page.title()).toMatch(/^Wall display · /);
  await page.keyboard.press('Escape');
  await headingOf(page, 'Printers').waitFor();
  await untilFocused(page, 'Wall display');
});
