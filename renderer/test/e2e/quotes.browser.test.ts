import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, dialogOf, expectText, fill, goTo } from '../support/pages.ts';

const fixture = setupE2e([
  { type: 'settings.edit', taxPercent: 19, hourlyRateCents: 0, powerWatts: 0 },
  { type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' },
  {
    type: 'spool.create',
    id: 'S',
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
    priceCents: 2_000,
    filament: { product: { material: 'PETG', colour: 'Orange' } },
  },
]);

it("turns a customer's ZIP into a printed quote, an order and a profit", async () => {
  const { ui, shop } = fixture();
  const zip = join(await createTempDir(), 'request.zip');
  const bracket = await readFile(samplePath('corner-bracket.gcode'));
  await writeFile(zip, zipSync({ 'parts/bracket.gcode': bracket, 'drawing.pdf': Buffer.from('%PDF') }));
  const page = await ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  await button(page, 'New order').waitFor();
  await dropFiles(page, zip);
  const form = dialogOf(page, 'New order');
  await expectText(form, 'bracket');
  await button(form, 'Remove drawing.pdf').waitFor();
  await form.getByText('Price and quote').click();
  await fill(form, { Customer: '<b>Zed</b>', Quantity: '1', 'Unit price': '15', 'Set-up fee': '5' });
  await button(form, 'Save as quote').click();

  const preview = dialogOf(page, 'Print quote');
  await expectText(
    preview,
    'Quote O-0001',
    '<b>Zed</b>',
    'Lead time',
    /Tax \(19 %\)\s*€3\.80/,
    /Total\s*€23\.80/,
  );
  await page.keyboard.press('Escape');
  const main = page.getByRole('main');
  await expectText(main, 'Valid until', 'Expected finish');
  await button(main, 'Accept quote').click();
  await expectText(main, 'Open');
  await seedAsOwner(shop.url(1), [
    { type: 'job.start', id: 'J-0001', printer: 'P', spool: 'S', anyway: true, cleared: true },
    { type: 'job.finish', id: 'J-0001' },
    { type: 'printer.clear', id: 'P' },
    { type: 'order.deliver', id: 'O-0001' },
  ]);

  await goTo(page, 'Reports');
  await expectText(page.getByRole('table', { name: 'Profit' }), 'bracket', '€20.00');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Export profit').click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toContain('bracket,1,1,20.00,');
});

it('keeps the suggested price and lead time of a quote that is accepted without being printed', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  await button(page, 'New order').waitFor();
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  const form = dialogOf(page, 'New order');
  await expectText(form, 'Expected finish');
  await fill(form, { Customer: 'Lindner Cycles' });
  await button(form, 'Save as quote').click();
  const preview = dialogOf(page, 'Print quote');
  await expectText(preview, '3 days from your order', /Subtotal\s*€/);
  const [, price = ''] = /Subtotal\s*(€[\d.]+)/.exec(await preview.innerText()) ?? [];
  await page.keyboard.press('Escape');

  const main = page.getByRole('main');
  await expectText(main, /Lead time \(days\)\s*3/);
  await button(main, 'Accept quote').click();
  await expectText(main, new RegExp(`Income\\s*${price}`), /Due\s*\w/);
});
