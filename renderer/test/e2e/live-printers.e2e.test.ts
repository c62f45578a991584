/** Printing on simulated printers. Their clocks move only when a test advances them. */
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { connectPrinter, uploadSample } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  jobOf,
  noticeOf,
  openByButton,
  printerOf,
  submit,
  toastOf,
  openPanel,
  openByMenu,
} from '../support/pages.ts';
import { RENDER_TRACKER_SCRIPT, takeRenders } from '../support/render-tracker.ts';

const fixture = setupE2e([], { workstations: 3 });

/** Connects a new printer with a spool and the queued job `J-<id>`. */
async function addPrinter(id: string) {
  const url = fixture().shop.url(1);
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0, printMs: 100 * MINUTE_MS });
  onTestFinished(() => server.close());
  const product = { maker: 'Prusament', material: 'PETG', colour: 'Orange', hex: '#ff6f1e' };
  await seedAsOwner(url, [
    { type: 'printer.create', id, maker: 'Prusa', model: 'MK4S' },
    {
      type: 'spool.create',
      id: `S-${id}`,
      filament: { product },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    },
    { type: 'spool.move', id: `S-${id}`, printer: id },
    {
      type: 'job.create',
      id: `J-${id}`,
      printer: id,
      fileId: await uploadSample(url, 'corner-bracket.gcode'),
    },
  ]);
  await connectPrinter(url, id, 'moonraker', server);
  return server.printer;
}

const start = (id: string) =>
  seedAsOwner(fixture().shop.url(1), [{ type: 'job.start', id: `J-${id}`, cleared: true }]);

it('starts, follows, pauses and resumes a print, and clears its plate', async () => {
  const printer = await addPrinter('A');
  const page = await fixture().ui.open(1);
  const card = await openPanel(page, 'A');
  await expectText(card, 'Plate to clear', 'Simulated', 'Connected via', '23 °C');
  await button(card, 'Plate is clear, start').click();
  await toastOf(page, 'corner-bracket').waitFor();
  expect(await button(toastOf(page, 'corner-bracket'), 'Undo').count()).toBe(0);
  await expectText(card, 'Printing');
  // The first step reaches the file's own temperature command, and the nozzle follows in the second.
  printer.advance(20 * MINUTE_MS);
  printer.advance(20 * MINUTE_MS);
  await expectText(card, '40%', /1 h.* left/, 'Layer 19 of 47', '200 / 200 °C');
  await expectText(printerOf(page, 'A'), '40%', /1 h.* left/, 'corner-bracket', 'PETG Orange');
  expect(await button(card, 'Finish').count()).toBe(0);

  await button(card, 'Pause').click();
  await expectText(card, 'Paused');
  await submit(await openByButton(card, 'Resume', 'Resume this print?'), 'Resume');
  await expectText(card, 'Printing');
  printer.finish();
  await button(card, 'Plate is clear').click();
  await expectText(card, 'Idle');
  expect(printer.starts).toHaveLength(1);

  await card.getByRole('region', { name: 'Temperatures' }).scrollIntoViewIfNeeded();
  await page.getByRole('img', { name: 'Recent temperatures of A' }).waitFor();
});

it('asks whether to load the right colour or to print in the loaded one', async () => {
  await addPrinter('L');
  const url = fixture().shop.url(1);
  const product = { material: 'PETG', colour: 'Blue' };
  await seedAsOwner(url, [
    { type: 'spool.create', id: 'S-BLUE', filament: { product }, totalMg: 1_000_000, remainingMg: 1_000_000 },
    { type: 'job.edit', id: 'J-L', materials: [{ ...product, colourRequired: true, weightMg: 20_000 }] },
  ]);
  const card = await openPanel(await fixture().ui.open(1), 'L');
  const dialog = await openByButton(card, 'Start', 'Start corner-bracket');
  expect(await button(dialog, 'Start').isDisabled()).toBe(true);
  await dialog.getByRole('radio', { name: 'Use what is loaded' }).check();
  await expectText(dialog, 'needs Blue, has Orange', 'Plate is clear, start anyway');
  await dialog.getByRole('radio', { name: 'Load a spool first' }).check();
  await submit(dialog, 'Plate is clear and spool is loaded, start');
  await expectText(card, 'Printing', /PETG\s+Blue/);
});

it('explains a failed start, and asks about a print that a reboot interrupted', async () => {
  const printer = await addPrinter('B');
  const card = await openPanel(await fixture().ui.open(1), 'B');
  printer.settings.capacityBytes = 0;
  await button(card, 'Plate is clear, start').click();
  await expectText(card, 'Did not start', 'storage is full');
  printer.settings.capacityBytes = 1e9;
  await button(card, 'Start').click();
  await expectText(card, 'Printing');
  printer.reboot();
  await expectText(card, 'what happened to this print?');
  await button(card, 'It finished').click();
  await expectText(card, 'Plate to clear');
});

it('re-renders only the tile of the printer that reports', async () => {
  const printer = await addPrinter('C');
  await addPrinter('D');
  await start('C');
  const page = await fixture().ui.open(1);
  await page.addInitScript(RENDER_TRACKER_SCRIPT);
  await page.reload();
  await expectText(printerOf(page, 'C'), 'Printing');
  // Retried, because the clock and late changes to the records also cause renders.
  let percent = 0;
  const rendersOfReport = async () => {
    await takeRenders(page);
    printer.advance(3 * MINUTE_MS);
    await expectText(printerOf(page, 'C'), `${(percent += 3)}%`);
    return [...new Set(await takeRenders(page))];
  };
  await expect.poll(rendersOfReport).toEqual(['Printer C']);
});

it('reports each failure of a bulk action, and never cancels a later print', async () => {
  const first = await addPrinter('E');
  const second = await addPrinter('F');
  for (const printer of [first, second]) {
    printer.store('vase.gcode');
    printer.start('vase.gcode');
  }
  const page = await fixture().ui.open(1);
  await expectText(printerOf(page, 'E'), 'Printing', 'vase.gcode');
  await button(page, 'List').click();
  for (const id of ['E', 'F']) await page.getByRole('checkbox', { name: `Select ${id}` }).check();
  const dialog = await openByButton(page, 'Cancel print (2)', 'Cancel 2 prints?');
  second.finish();
  second.store('lid.gcode');
  second.start('lid.gcode');
  const row = page.getByRole('row', { name: 'Printer F', includeHidden: true });
  await expectText(row, 'lid.gcode');
  await submit(dialog, 'Cancel print');
  await expectText(page.getByRole('main'), '1 of 2 succeeded. Check F.');
  await expectText(row, 'no longer running');
  expect([first.run?.state, second.run?.state]).toEqual(['cancelled', 'printing']);

  await submit(await openByButton(page, 'Mark as clear (1)', 'Is the plate clear?'), 'Mark as clear');
  await expectText(page.getByRole('row', { name: 'Printer E' }), 'Ready to start');
  await button(page, 'Tiles').click();
});

it('stops the print when its job is cancelled', async () => {
  const printer = await addPrinter('H');
  await start('H');
  const page = await fixture().ui.open(1);
  await expectText(printerOf(page, 'H'), 'Printing');
  await page.getByRole('link', { name: /^Jobs/ }).click();
  const row = jobOf(page, 'J-H');
  await submit(
    await openByMenu(row, 'corner-bracket', 'Cancel job', 'Cancel job corner-bracket?'),
    'Cancel job',
  );
  await expectText(row, 'Cancelled');
  expect(printer.run?.state).toBe('cancelled');
});

it('pauses and cancels while the shop is read-only', async () => {
  const { shop, ui } = fixture();
  const printer = await addPrinter('G');
  // Printers are spread over the workstations, so some of these lose their owner.
  for (const id of ['I', 'K']) await addPrinter(id);
  await start('G');
  const page = await ui.open(1);
  const card = await openPanel(page, 'G');
  await expectText(card, 'Printing');
  await Promise.all([shop.kill(2), shop.kill(3)]);
  await noticeOf(page).waitFor();
  printer.advance(50 * MINUTE_MS);
  await expectText(card, '50%');
  await expect.poll(() => page.getByText(/via Workstation [23]/).count(), { timeout: 10_000 }).toBe(0);
  await button(card, 'Pause').click();
  await expectText(card, 'Paused');
  await submit(await openByButton(card, 'Cancel print', 'Cancel this print?'), 'Cancel print');
  await expectText(card, 'The print has ended.');
  expect(printer.run?.state).toBe('cancelled');
  await shop.startAll();
  await expectText(card, 'Print cancelled');
});
