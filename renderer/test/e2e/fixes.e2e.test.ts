/** The buttons beside a job's blockers, and a changer's trays in a shop without spools. */
import { expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { job, printer } from '#shared/domain/testing/shop-fixture.ts';
import { connectPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  submit,
  valuesOf,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e();

it('adds the spools of a changer in one step, and the spool that a job lacks from its row', async () => {
  const url = fixture().shop.url(1);
  const changer = new SimulatedPrinter();
  changer.slots = [...['#ffffff', '#000000', '#ff0000', '#0000ff'].map((hex) => newSpool('PLA', hex)), null];
  const server = await startSimulatedPrinter('bambu', { printer: changer, tickMs: 0 });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [{ type: 'printer.create', id: 'A', maker: 'Bambu Lab', model: 'P1S' }]);
  await connectPrinter(url, 'A', 'bambu', server);
  const page = await fixture().ui.open(1);
  await goTo(page, 'Filament');
  const trays = await openByButton(page, 'Add the 4 spools in your printers', 'Spools in your printers');
  await submit(trays, 'Add 4 spools');
  await expectText(page.getByRole('main'), '4 spools');

  await seedAsOwner(url, [job('J', { material: 'PETG', colour: 'Green' })]);
  await goTo(page, 'Jobs');
  await expectText(jobOf(page, 'J'), 'short of PETG');
  const spool = await openByButton(jobOf(page, 'J'), 'Add spool', 'Add spool');
  expect(await valuesOf(spool, ['Material'])).toEqual({ Material: 'PETG' });
  await fill(spool, { Colour: 'Green' });
  await submit(spool, 'Add spool');
  await waitForDetached(button(jobOf(page, 'J'), 'Add spool'));
});

it('returns to the Start dialog once a blocker is fixed', async () => {
  await seedAsOwner(fixture().shop.url(1), [
    printer('N', { nozzlesUm: [400] }),
    job('K', { printer: 'N', nozzleUm: 600 }),
  ]);
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/jobs/K'));
  await button(page, 'Start anyway…').click();
  const start = dialogOf(page, 'Start K.gcode');
  await expectText(start, 'needs a 0.6 mm nozzle');
  const edit = await openByButton(start, 'Edit printer', 'Edit printer N');
  await fill(edit, { 'Nozzles (mm)': '0.6' });
  await submit(edit, 'Save');
  await start.waitFor();
  await waitForDetached(start.getByText('needs a 0.6 mm nozzle'));
});
