/** An unknown cost says what it lacks, and takes it there. */
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { job, printer } from '#shared/domain/testing/shop-fixture.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  fieldOf,
  fill,
  openByButton,
  submit,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([printer('P1'), job('J', { weightMg: 100_000 })]);

it('leads from an unknown cost to a complete one, also for a print that has ended', async () => {
  const page = await fixture().ui.open(1);
  const seed = seedAsOwner.bind(null, fixture().shop.url(1));
  await page.evaluate(() => (location.hash = '#/jobs/J'));
  const cost = page.getByRole('region', { name: 'Cost' });
  await expectText(cost, 'PLA has no price, because there is no spool', 'J.gcode has no print time');

  const filament = { product: { material: 'PLA', colour: 'Red' } };
  await seed([
    { type: 'spool.create', id: 'S', totalMg: 1_000_000, remainingMg: 1_000_000, filament },
    { type: 'job.edit', id: 'J', copies: 2, estimateSeconds: 3_600 },
    { type: 'job.start', id: 'J', printer: 'P1', spool: 'S' },
    { type: 'job.finish', id: 'J' },
  ]);
  await expectText(
    cost,
    /The cost needs the price of PLA Red, the machine rate, the printer’s power,? and the electricity/,
  );
  const dialog = await openByButton(cost, 'Fill in…', 'Cost settings');
  await fill(dialog, { 'Price of a spool of PLA Red': '20', 'Electricity price per kWh': '0' });
  await submit(dialog, 'Save');
  await expectText(cost, '€2.00', 'The cost needs the machine rate.');

  await fill(await openByButton(cost, 'Fill in…', 'Cost settings'), { 'Machine rate per hour': '0' });
  await submit(dialog, 'Save');
  await waitForDetached(button(cost, 'Fill in…'));
  expect(await cost.innerText()).not.toMatch(/Unknown|≥/);
});

it('says what a quote lacks, and returns to the unsaved order', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  const form = await openByButton(page, 'New order', 'New order');
  await fill(form, { Customer: 'Ada' });
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  await expectText(form, /PETG.* has no price/);
  await button(form, 'Add spool').click();
  await waitForDetached(form);
  await page.keyboard.press('Escape');
  await expectText(form, 'corner-bracket');
  expect(await fieldOf(form, 'Customer').inputValue()).toBe('Ada');
  await submit(form, 'Create order');
});
