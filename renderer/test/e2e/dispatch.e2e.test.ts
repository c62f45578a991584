import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '../../../electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '../../../electron/test/support/owner.ts';
import { connectPrinter, uploadSample } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  printerOf,
  submit,
  openPanel,
} from '../support/pages.ts';

const spool = (id: string, material: string) =>
  ({
    type: 'spool.create',
    id,
    filament: { product: { material, colour: 'Orange' } },
    totalMg: 1e6,
    remainingMg: 1e6,
  }) as const;

const fixture = setupE2e([
  { type: 'printer.create', id: 'A', maker: 'Prusa', model: 'MK4S' },
  spool('S-1', 'PLA'),
  spool('S-2', 'PETG'),
  { type: 'spool.move', id: 'S-1', printer: 'A' },
]);

it('sets up automatic dispatch, works through the to-do list and releases a hold', async () => {
  const url = fixture().shop.url(1);
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0, printMs: 3_600_000 });
  onTestFinished(() => server.close());
  const fileId = await uploadSample(url, 'corner-bracket.gcode');
  await seedAsOwner(url, [
    { type: 'job.create', id: 'J-1', fileId, dueAt: Date.now() },
    { type: 'job.create', id: 'J-2', fileId },
  ]);
  await connectPrinter(url, 'A', 'moonraker', server);
  const page = await fixture().ui.open(1);
  const [main, card] = [page.getByRole('main'), printerOf(page, 'A')];

  await button(page, 'List').click();
  await page.getByRole('checkbox', { name: 'Select all printers' }).check();
  await button(page, 'Turn on automatic dispatch (1)').click();
  await button(page, 'Tiles').click();
  await goTo(page, 'Jobs');
  await expectText(jobOf(page, 'J-1'), 'PETG', 'late');

  await goTo(page, 'Today');
  const settings = await openByButton(page, 'Dispatch settings', 'Dispatch settings');
  await fill(settings, { 'Failure limit': '1' });
  await button(settings.getByRole('group', { name: 'Staffed hours' }), 'Add period').click();
  for (const name of ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Save']) await button(settings, name).click();
  await expectText(settings, 'Each period needs at least one day');
  await button(settings, 'Sat').click();
  await page.reload();
  await submit(settings, 'Save');
  expect(await (await fetchAsOwner(`${url}/api/v2/settings`)).json()).toMatchObject({
    staffedHours: [{ days: [6], from: '08:00', to: '17:00' }],
  });

  await expectText(main, 'Unblocks 2 jobs', 'Change this printer’s spool before you confirm.');
  await submit(await openByButton(main, 'Change spool', 'Spool change on A'), 'Spool is loaded');
  await expectText(main, 'Confirming starts corner-bracket.gcode (J-1).');
  await button(page, 'Pause dispatch').click();
  await expectText(main, 'Automatic dispatch is paused.', 'start later');
  await submit(await openByButton(main, 'Plate is clear', 'Is the plate on A clear?'), 'Plate is clear');
  await expectText(main, 'Nothing to do');

  await goTo(page, 'Jobs');
  await page.getByRole('link', { name: 'Timeline' }).click();
  await page.getByRole('link', { name: /^corner-bracket\.gcode, .*Late/ }).click();
  await expectText(main, 'Expected finish', 'late', 'Automatic dispatch is paused.');
  expect(server.printer.starts).toHaveLength(0);

  await goTo(page, 'Printers');
  await button(page, 'Resume dispatch').click();
  await expectText(await openPanel(page, 'A'), 'Printing', 'Started automatically. It is due soon.');
  server.printer.fail();
  await expectText(card, 'On hold after a failure.', 'Last print: corner-bracket.gcode (J-1)');
  await button(card, 'Plate is clear, resume and start next').click();
  await expectText(card, 'Printing');
  expect(server.printer.starts).toHaveLength(2);

  server.printer.halt();
  await expectText(card, 'On hold until someone has checked it.', 'Thermal runaway');
  server.printer.reboot();
  await seedAsOwner(url, [{ type: 'job.create', id: 'J-3', fileId }]);
  await goTo(page, 'Today');
  const dialog = await openByButton(main, 'Plate is clear, resume', 'Is the plate on A clear?');
  await expectText(dialog, 'Thermal runaway', 'Nothing starts until the printer is released.');
  await expect
    .poll(async (): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/printers/A/status`)).json(), {
      timeout: 15_000,
    })
    .toMatchObject({ state: 'idle' });
  await submit(dialog, 'Plate is clear, resume');
  await goTo(page, 'Printers');
  await button(card, 'Release and start next').waitFor();
  expect(await (await fetchAsOwner(`${url}/api/v2/dispatch`)).json()).toMatchObject({
    printers: [{ id: 'A', code: 'fault' }],
  });
  expect(server.printer.starts).toHaveLength(2);
  await button(card, 'Release and start next').click();
  await expect.poll(() => server.printer.starts, { timeout: 15_000 }).toHaveLength(3);
});
