/** The everyday tasks from Today, with the clicks that each takes. */
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { newSpool } from '#electron/printers/simulator/printer.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { connectPrinter, uploadSample, waitForPrinter } from '../support/connected-printers.ts';
import { countInteractions } from '../support/count-interactions.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  openByButton,
  printerOf,
  submit,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e();

const read = async (path: string): Promise<unknown> =>
  (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();
const expectRecord = (path: string, fields: object) => expect.poll(() => read(path)).toMatchObject(fields);

const spool = (id: string, colour: string, material = 'PETG') =>
  ({
    type: 'spool.create',
    id,
    filament: { product: { maker: id.slice(0, 1), material, colour } },
    totalMg: 1e6,
    remainingMg: 1e6,
  }) as const;

/** A printer that is half-way through a plate of four parts, with a spare spool, and Today on screen. */
async function printing(id: string, autoDispatch = false) {
  const url = fixture().shop.url(1);
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0, printMs: HOUR_MS });
  onTestFinished(() => server.close());
  const fileId = await uploadSample(url, 'corner-bracket.gcode');
  await seedAsOwner(url, [
    { type: 'printer.create', id, maker: 'Prusa', model: 'MK4S', autoDispatch },
    spool(`${id}-old`, 'Orange'),
    spool(`${id}-blue`, 'Blue'),
    spool(`${id}-new`, 'Orange'),
    { type: 'spool.move', id: `${id}-old`, printer: id },
    { type: 'part.setPlate', id: 'PT-0001', fileId, quantity: 4 },
    { type: 'job.create', id: `J-${id}`, printer: id, fileId, copies: 2, customer: 'Zed Ltd' },
  ]);
  await connectPrinter(url, id, 'moonraker', server);
  await seedAsOwner(url, [{ type: 'job.start', id: `J-${id}`, cleared: true }]);
  await waitForPrinter(url, id, 'printing');
  server.printer.advance(HOUR_MS / 2);
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/today'));
  const rows = page.getByRole('listitem', { name: new RegExp(`^${id} `) });
  return { printer: server.printer, page, rows };
}

async function clicksFor(page: Page, task: () => Promise<void>): Promise<number> {
  const counted = await countInteractions(page);
  await task();
  return (await counted()).clicks;
}

// This comes first, because only a shop with few printers has large tiles.
it('clears a plate and starts the next job by hand in one click on a large tile', async () => {
  const { printer, page } = await printing('T');
  await page.evaluate(() => (location.hash = '#/printers'));
  printer.finish();
  const tile = printerOf(page, 'T');
  await button(tile, 'Only clear').waitFor();
  await button(tile, 'Plate is clear, start corner-bracket').click();
  await expect.poll(() => printer.starts).toHaveLength(2);
});

it('clears a good plate in one click, and takes bad parts in its dialog', async () => {
  const { printer, page, rows } = await printing('A', true);
  printer.finish();
  await expectText(rows, 'Zed Ltd');
  expect(await clicksFor(page, () => button(rows, 'Plate is clear, start corner-bracket').click())).toBe(1);
  await expect.poll(() => printer.starts).toHaveLength(2);
  await waitForPrinter(fixture().shop.url(1), 'A', 'printing');

  printer.finish();
  const dialog = await openByButton(rows, 'Bad parts…', 'Plate on A');
  await button(dialog, 'One more bad part').click();
  await page.reload();
  await expectText(dialog, 'Zed Ltd', '3 good parts');
  await submit(dialog, 'Plate is clear, start again');
  await expectRecord('jobs/J-A', { goodParts: 7, rejectedParts: 1, copies: 3 });
});

it('finishes a run-out in two clicks, and does not repeat it if the printer will not resume', async () => {
  const { printer, page, rows } = await printing('B');
  printer.runOut();
  await expectText(rows, /Bring .*Orange/, 'for < 1 min');
  printer.load(1, newSpool('PETG', '#ff8000'));
  const clicks = await clicksFor(page, async () =>
    submit(await openByButton(rows, 'Change spool', 'Spool for B'), 'Spool is loaded, resume'),
  );
  expect([clicks, printer.run?.state]).toEqual([2, 'printing']);
  await expectRecord('spools/B-old', { retired: true });
  await expectRecord('printers/B', { loaded: ['B-new'] });

  await seedAsOwner(fixture().shop.url(1), [spool('B-abs', 'Orange', 'ABS')]);
  printer.advance(HOUR_MS / 4);
  printer.runOut();
  const dialog = await openByButton(rows, 'Change spool', 'Spool for B');
  await fill(dialog, { 'New spool': 'B-abs' });
  await expectText(dialog, 'Prints in ABS instead of PETG', 'Use it anyway');
  await dialog.getByRole('combobox').press('Enter');
  await fill(dialog, { 'New spool': 'B-blue' });
  await expectText(dialog, 'Prints in Blue instead of Orange');
  await submit(dialog, 'Spool is loaded, resume');
  await expectText(rows, 'detects no filament');
  await expectRecord('spools/B-abs', { printer: null });
  printer.load(1, newSpool('PETG', '#0000ff'));
  await submit(await openByButton(rows, 'Resume', 'Resume this print?'), 'Resume');
  await expect.poll(() => printer.run?.state).toBe('printing');
  await expectRecord('spools/B-blue', { retired: false, printer: 'B' });
});

it('ends the job of a print that is no longer needed', async () => {
  const { printer, page } = await printing('N', true);
  await page.evaluate(() => (location.hash = '#/printers/N'));
  const dialog = await openByButton(page, 'Cancel print', 'Cancel the print on N?');
  await dialog.getByRole('radio', { name: 'No longer needed' }).check();
  await expectText(dialog, 'This cancels the job corner-bracket.');
  await submit(dialog, 'Cancel job');
  await expectRecord('jobs/J-N', { status: 'Cancelled', failed: 0 });
  expect(printer.starts).toHaveLength(1);
});

it('counts the parts of a print that failed near its end in one click, and of another only in the dialog', async () => {
  const { printer, page, rows } = await printing('D', true);
  printer.advance(HOUR_MS * 0.48);
  printer.fail();
  expect(await clicksFor(page, () => button(rows, 'The parts are good').click())).toBe(1);
  await expectRecord('jobs/J-D', { goodParts: 4, failed: 0 });
  await button(rows, 'Plate is clear, start corner-bracket').click();
  await expect.poll(() => printer.starts).toHaveLength(2);
  await waitForPrinter(fixture().shop.url(1), 'D', 'printing');

  printer.fail();
  const dialog = await openByButton(rows, 'Print again…', 'Failed print on D');
  await expectText(dialog, 'Ended after');
  expect(await button(rows, 'The parts are good').count()).toBe(0);
  await dialog.getByRole('radio', { name: 'The parts are good' }).check();
  await dialog.locator('button[type=submit]').click();
  await expectRecord('jobs/J-D', { status: 'Done', goodParts: 8 });
  await expectRecord('printers/D', { state: 'ready' });
});

it('holds the job of a print that is cancelled for good, and releases it from Today', async () => {
  const { printer, page, rows } = await printing('E');
  await page.evaluate(() => (location.hash = '#/printers/E'));
  await button(page, 'Cancel print').click();
  const dialog = dialogOf(page, 'Cancel the print on E?');
  await dialog.getByRole('radio', { name: 'Wrong file or settings' }).check();
  await submit(dialog, 'Cancel print');
  await expectRecord('jobs/J-E', { status: 'Queued', held: true });
  expect(printer.run?.state).toBe('cancelled');
  await page.evaluate(() => (location.hash = '#/today'));
  await expectText(rows, 'Then: Job on hold');
  await button(rows, 'Plate is clear').click();
  const row = page.getByRole('listitem').filter({ hasText: 'chose not to print it again' });
  await button(row, 'Release').click();
  await expectRecord('jobs/J-E', { held: false });
});

it('clears a plate and starts the next job by hand in one click', async () => {
  const { printer, page, rows } = await printing('F');
  printer.finish();
  expect(await clicksFor(page, () => button(rows, 'Plate is clear, start corner-bracket').click())).toBe(1);
  await expect.poll(() => printer.starts).toHaveLength(2);
});

it('leads through a thermal runaway and its failed print in one dialog', async () => {
  const { printer, rows } = await printing('G', true);
  printer.halt();
  await expectRecord('printers/G', { state: 'plate' });
  const dialog = await openByButton(rows, 'I have checked it', 'Fault on G');
  expect(await button(dialog, 'Back in service').isDisabled()).toBe(true);
  await button(dialog, 'Restart firmware').click();
  await expectText(dialog, 'no longer reports the fault');
  await dialog.getByRole('checkbox', { name: 'Plate is clear' }).check();
  await submit(dialog, 'Back in service, start corner-bracket');
  await expect.poll(() => printer.starts).toHaveLength(2);
  await waitForDetached(rows.filter({ has: rows.page().getByRole('button') }));
});

it('settles an unknown outcome and its plate in the same dialog as any failure', async () => {
  const { printer, page, rows } = await printing('H', true);
  printer.reboot();
  await rows.getByRole('button', { name: /what happened/i }).click();
  await page.getByRole('menuitem', { name: 'Failed…' }).click();
  await submit(dialogOf(page, 'Failed print on H'), 'Plate is clear, start again');
  await expectRecord('jobs/J-H', { failed: 1, running: 1 });
});

it('starts the job that a spool was fetched for', async () => {
  const { printer, rows } = await printing('I', true);
  const url = fixture().shop.url(1);
  printer.finish();
  await expectRecord('printers/I', { state: 'plate' });
  const { connection } = (await read('printers/I')) as { connection: { lastPrint: string } };
  await seedAsOwner(url, [
    { type: 'spool.move', id: 'I-old' },
    spool('I-abs', 'Black', 'ABS'),
    { type: 'spool.move', id: 'I-abs', printer: 'I' },
    { type: 'printer.clear', id: 'I', after: connection.lastPrint },
  ]);
  await expectText(rows, 'Spool to change', 'Bring');
  await submit(
    await openByButton(rows, 'Change spool', 'Spool for I'),
    'Spool is loaded, start corner-bracket',
  );
  await expect.poll(() => printer.starts).toHaveLength(2);
});

it('prints a failure again in three clicks, once, and asks why a print is cancelled', async () => {
  const { printer, page, rows } = await printing('C');
  printer.fail();
  const other = await fixture().ui.open(1);
  await other.evaluate(() => (location.hash = '#/today'));
  const late = await openByButton(
    other.getByRole('listitem', { name: /^C / }),
    'Print again…',
    'Failed print on C',
  );
  const clicks = await clicksFor(page, async () => {
    const dialog = await openByButton(rows, 'Print again…', 'Failed print on C');
    await dialog.getByRole('radio', { name: 'Warped' }).check();
    await submit(dialog, 'Plate is clear, start again');
  });
  expect(clicks).toBe(3);
  await expectText(late, 'Someone has already done this.');
  await waitForPrinter(fixture().shop.url(1), 'C', 'printing');
  await late.locator('button[type=submit]').click();
  await expectText(late.getByRole('alert'), 'Someone has already done this.');
  expect(printer.starts).toHaveLength(2);

  await page.evaluate(() => (location.hash = '#/printers/C'));
  await button(page, 'Cancel print').click();
  const dialog = dialogOf(page, 'Cancel the print on C?');
  await dialog.getByRole('radio', { name: 'Spaghetti' }).check();
  await button(dialog, 'Cancel print').click();
  await waitForDetached(dialog);
  await expectRecord('jobs/J-C', { status: 'Queued', failed: 2, held: false, copies: 2 });
  expect(printer.run?.state).toBe('cancelled');
});
