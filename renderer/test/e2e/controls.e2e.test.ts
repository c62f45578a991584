/** The controls in a printer's panel, on a simulated Klipper printer whose clock moves only when the test advances it. */
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, uploadSample } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, goTo, openByButton, openPanel, submit } from '../support/pages.ts';

const fixture = setupE2e();

it('preheats, skips a part that stays owed, and stops in an emergency', async () => {
  const url = fixture().shop.url(1);
  const read = async (path: string): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/${path}`)).json();
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0 });
  onTestFinished(() => server.close());
  const { printer } = server;
  const product = { maker: 'Prusament', material: 'PLA', colour: 'Slate', hex: '#3f5b7b' };
  await seedAsOwner(url, [
    { type: 'printer.create', id: 'A', maker: 'Prusa', model: 'MK4S' },
    { type: 'spool.create', id: 'S', filament: { product }, totalMg: 1_000_000, remainingMg: 1_000_000 },
    { type: 'spool.move', id: 'S', printer: 'A' },
    { type: 'job.create', id: 'J', printer: 'A', fileId: await uploadSample(url, 'cable-clips.gcode') },
  ]);
  await connectPrinter(url, 'A', 'moonraker', server);
  const page = await fixture().ui.open(1);
  await goTo(page, 'Printers');
  const controls = (await openPanel(page, 'A')).getByRole('region', { name: 'Controls' });

  const preheat = await openByButton(controls, 'Preheat', 'Preheat A');
  await preheat.getByLabel('Bed (°C)').fill('116');
  await button(preheat, 'Preheat').click();
  await preheat.locator('[aria-invalid="true"]').waitFor();
  await button(preheat, 'ABS').click();
  await submit(preheat, 'Preheat');
  await expectText(controls, 'Heaters on until');
  expect([printer.nozzle.target, printer.bed.target]).toEqual([250, 100]);

  await seedAsOwner(url, [{ type: 'job.start', id: 'J', cleared: true }]);
  const skip = await openByButton(controls, 'Skip objects', 'Skip objects on A');
  await skip.getByRole('checkbox').first().check();
  await submit(skip, 'Skip 1 object');
  await expect.poll(() => printer.run?.skipped.size).toBe(1);
  await expectText(controls, '1 object skipped');
  printer.finish();
  await expect.poll(() => read('jobs/J')).toMatchObject({ completedAt: null, goodParts: 3 });

  await submit(await openByButton(controls, 'Emergency stop', 'Stop A at once?'), 'Emergency stop');
  await expect.poll(() => printer.halted).toBe(true);
  await submit(
    await openByButton(controls, 'Restart firmware', 'Restart the firmware of A?'),
    'Restart firmware',
  );
  await expect.poll(() => printer.halted).toBe(false);
  expect(await read('printers/A')).toMatchObject({ fault: { kind: 'emergencyStop' } });

  // Today leads through the same steps in one dialog.
  await submit(await openByButton(controls, 'Emergency stop', 'Stop A at once?'), 'Emergency stop');
  await expect.poll(() => printer.halted).toBe(true);
  await goTo(page, 'Today');
  const rows = page.getByRole('listitem', { name: /^A / });
  const fault = await openByButton(rows, 'I have checked it', 'Fault on A');
  await button(fault, 'Restart firmware').click();
  await submit(fault, 'Back in service');
  expect([printer.halted, await read('printers/A')]).toMatchObject([false, { fault: null }]);
});
