import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, uploadSample } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  todayRow,
  submit,
  waitForDetached,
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

it('sets up auto-start, works through Today and releases a hold', async () => {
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
  const main = page.getByRole('main');

  await button(page, 'List').click();
  await page.getByRole('checkbox', { name: 'Select all printers' }).check();
  await button(page, 'Turn on auto-start (1)').click();
  await button(page, 'Tiles').click();
  await goTo(page, 'Jobs');
  await expectText(jobOf(page, 'J-1'), 'PETG', /late/i);

  await goTo(page, 'Today');
  const settings = await openByButton(page, 'Set hours', 'Auto-start settings');
  await fill(settings, { 'Failure limit': '1' });
  await button(settings.getByRole('group', { name: 'Opening hours' }), 'Add period').click();
  for (const name of ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Save']) await button(settings, name).click();
  await expectText(settings, 'Each period needs at least one day');
  await button(settings, 'Sat').click();
  await page.reload();
  await submit(settings, 'Save');
  expect(await (await fetchAsOwner(`${url}/api/v2/settings`)).json()).toMatchObject({
    staffedHours: [{ days: [6], from: '08:00', to: '17:00' }],
  });

  const plate = todayRow(page, 'A Plate to clear');
  await expectText(todayRow(page, /^A /), 'Spool to change', 'Bring', 'Then: Plate to clear');
  await submit(await openByButton(main, 'Change spool', 'Spool for A'), 'Change spool');
  await expectText(plate, 'Plate is clear, start corner-bracket');
  await seedAsOwner(url, [{ type: 'settings.edit', staffedHours: [] }]);

  await goTo(page, 'Jobs');
  await page.getByRole('link', { name: 'Timeline' }).click();
  await page.getByRole('link', { name: /^corner-bracket, .*Late/ }).click();
  await expectText(main, 'Expected finish', 'late');
  await seedAsOwner(url, [{ type: 'dispatch.pause', paused: true }]);
  await expectText(main, 'Auto-start is paused.');

  await goTo(page, 'Today');
  await button(plate, 'Plate is clear').click();
  await waitForDetached(plate);
  expect(server.printer.starts).toHaveLength(0);
  await button(todayRow(page, /Auto-start is paused/), 'Resume auto-start').click();
  await goTo(page, 'Printers');
  await expectText(await openPanel(page, 'A'), 'Printing', 'Started automatically. It is due soon.');
  await goTo(page, 'Today');
  server.printer.halt();
  const fault = todayRow(page, /^A .* fault$/);
  await expectText(fault, 'Thermal runaway', 'corner-bracket');
  await button(fault, 'I have checked it').waitFor();
  server.printer.reboot();
  await expect
    .poll(async (): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/printers/A/status`)).json())
    .toMatchObject({ state: 'idle' });
  expect(await todayRow(page, /^A Pl/).count()).toBe(0);
  await submit(await openByButton(fault, 'I have checked it', 'Fault on A'), 'Back in service');
  await todayRow(page, 'A On hold').waitFor();
  expect(server.printer.starts).toHaveLength(1);
});
