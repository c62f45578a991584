/** A run-out in a shop that keeps no spools, on a printer whose tray forgets its filament. */
import { expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, fill, goTo, openByButton, submit } from '../support/pages.ts';

const fixture = setupE2e();

it('resumes a print without a spool record in its own material, and asks about another', async () => {
  const url = fixture().shop.url(1);
  const printer = new SimulatedPrinter();
  printer.slots = [newSpool('PETG', '#0000ff'), null, null, null, null];
  const server = await startSimulatedPrinter('bambu', { printer, tickMs: 0 });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [{ type: 'printer.create', id: 'R', maker: 'Bambu Lab', model: 'P1S' }]);
  await connectPrinter(url, 'R', 'bambu', server);
  const record = async (): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/printers/R`)).json();
  await expect.poll(record).toHaveProperty('connection.machine.trays.0.material', 'PETG');
  printer.store('vase.gcode');
  printer.start('vase.gcode');
  await expect.poll(record).toHaveProperty('connection.external.file');
  printer.runOut(1);
  const page = await fixture().ui.open(1);
  await goTo(page, 'Today');
  const row = page.getByRole('listitem', { name: /^R / }).first();
  await expectText(row, 'Bring PETG Blue');

  printer.load(1, newSpool('PLA', '#ffffff'));
  await expect.poll(record).toHaveProperty('connection.machine.trays.0.material', 'PLA');
  const headers = { 'content-type': 'application/json', 'idempotency-key': 'resume' };
  const resumed = await fetchAsOwner(`${url}/api/v2/printers/R/resume`, {
    method: 'POST',
    headers,
    body: '{}',
  });
  expect([resumed.status, await resumed.json()]).toMatchObject([409, { code: 'wrongMaterial' }]);
  const asked = await openByButton(row, 'Change spool', 'Spool for R');
  await expectText(asked, 'The print is in PETG Blue.', 'Prints in PLA instead of PETG', 'Use it anyway');
  expect(await button(asked, 'Spool is loaded, resume').isDisabled()).toBe(true);
  await page.keyboard.press('Escape');

  printer.load(1, newSpool('PETG', '#0000ff'));
  await expect.poll(record).toHaveProperty('connection.machine.trays.0.material', 'PETG');
  const dialog = await openByButton(row, 'Change spool', 'Spool for R');
  await dialog.getByRole('combobox', { name: 'New spool' }).press('ArrowDown');
  await expectText(dialog.getByRole('option', { selected: true }), 'New spool of another filament');
  expect(await dialog.getByLabel('Material', { exact: true }).inputValue()).toBe('PETG');
  await fill(dialog, { Colour: '' });
  await button(dialog, 'Spool is loaded, resume').click();
  await dialog.locator('.field-error').waitFor();
  await fill(dialog, { Colour: 'Blue' });
  await submit(dialog, 'Spool is loaded, resume');
  await expect.poll(() => printer.run?.state).toBe('printing');
  expect(await record()).toMatchObject({ loaded: ['S-0001'] });
});
