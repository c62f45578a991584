import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, fieldOf, fill, goTo, openByButton, submit } from '../support/pages.ts';

const fixture = setupE2e([
  printer('P'),
  spool('S', { priceCents: 2_500 }),
  job('J', { printer: 'P', spool: 'S', customer: 'Acme' }),
  { type: 'job.start', id: 'J' },
]);

it('reports a failure, prices it and exports it', async () => {
  const page = await fixture().ui.open(1);
  const main = page.getByRole('main');
  await main.getByRole('button', { name: /fail/i }).click();
  await page.locator('input[name=note]').fill('Clog');
  await page.locator('input[name=usedMg]').fill('40');
  await page.keyboard.press('Enter');
  await goTo(page, 'Reports');
  await expectText(main, 'Clog', /≥\s€1\.00/, 'Unknown');

  const dialog = await openByButton(page, 'Cost settings', 'Cost settings');
  await fieldOf(dialog, 'Currency').selectOption('GBP');
  await fill(dialog, {
    'Machine rate per hour': '0',
    'Power (W)': '1',
    'Electricity price per kWh': '0.285',
  });
  await submit(dialog, 'Save');
  await button(page, 'Customer').click();
  await expectText(main, '£1.00 per print', 'Acme');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Export CSV').click()]);
  expect(await readFile(await download.path(), 'utf8')).toMatch(/Acme,1,0,1,.*,1\.00,,0,0,0\r\n$/);

  await fieldOf(main, 'Last day').fill('2020-01-31');
  await expectText(main, 'Enter a first and a last day');
  await fieldOf(main, 'First day').fill('2020-01-01');
  await expectText(main, 'No prints in this period');
});

it('is under More on a phone', async () => {
  const page = await fixture().ui.open(1);
  await page.setViewportSize({ width: 360, height: 700 });
  const navigation = page.getByRole('navigation', { name: 'Screens' });
  await button(navigation, 'More').press('Enter');
  expect(await navigation.getByRole('link').count()).toBe(4);
  await page.getByRole('menuitem', { name: 'Reports' }).press('Enter');
  await page.locator('main:focus').getByRole('heading', { name: 'Reports' }).waitFor();
  expect(await button(navigation, 'More').getAttribute('aria-current')).toBe('true');
});
