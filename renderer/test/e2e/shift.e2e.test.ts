import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { addOwnName } from '../support/access.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  fieldOf,
  fill,
  goTo,
  waitForDetached,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  expectText,
  spoolOf,
  submit,
  toastOf,
  openPanel,
  jobsIn,
} from '../support/pages.ts';

const fixture = setupE2e(
  [
    {
      type: 'spool.create',
      id: 'S-TEAL',
      filament: { product: { maker: 'Polymaker', material: 'PETG', colour: 'Teal', hex: '#118c8c' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    },
  ],
  { workstations: 2 },
);

async function choose(page: Page, of: string, item: string): Promise<void> {
  await button(page.getByRole('main'), `More actions for ${of}`).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

it('runs a full shift, from selecting an operator to reviewing and undoing activity', async () => {
  const { ui } = fixture();
  const page = await ui.open(1);

  await addOwnName(page, 'Ada');

  // Add a two-slot printer and load slot 2.
  const printer = await openByButton(page, 'Add printer', 'Add printer');
  await fill(printer, {
    Manufacturer: 'Prusa',
    Model: 'XL',
    ID: 'XL-1',
    'Spool slots': '2',
    'Nozzles (mm)': '0.4, 0.6',
  });
  await submit(printer, 'Add printer');
  const card = printerOf(page, 'XL-1');
  const panel = await openPanel(page, 'XL-1');
  const slot = await openByButton(panel, 'Load slot 2', 'Spool for XL-1');
  await fill(slot, { 'New spool': 'S-TEAL' });
  await submit(slot, 'Load spool');
  await expectText(panel, /PETG Teal/, /1000 g/);
  await expectText(card, /PETG Teal/);

  // Queue two copies for any compatible printer and spool.
  await goTo(page, 'Jobs');
  const job = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(job, {
    File: 'clip.gcode',
    Material: 'PETG',
    Colour: 'Teal',
    'Filament needed (g)': '100',
    Copies: '2',
    ID: 'J-CLIP',
    'Print time': '2:00',
  });
  await submit(job, 'Create job');
  const row = jobOf(page, 'J-CLIP');
  await expectText(row, 'Ready on XL-1, Teal', /0 of 2/, /PETG Teal/, /200 g/, '4 h 00 min');
  expect(await button(row, 'Start').getAttribute('title')).toBe('Start on XL-1 with PETG Teal');

  // Start and fail a print. It has just begun, so the suggested usage is low; correct it.
  await button(row, 'Start').click();
  await expectText(row, /Printing/, /XL-1/);
  await goTo(page, 'Printers');
  await button(card, 'Failed…').click();
  const failed = dialogOf(page, 'Failed print on XL-1');
  expect(Number(await fieldOf(failed, 'Filament used (g)').inputValue())).toBeLessThan(5);
  expect(await fieldOf(failed, 'Print again').isChecked()).toBe(true);
  await fill(failed, { 'Filament used (g)': '12.5' });
  await fieldOf(failed, 'Plate is clear').uncheck();
  await submit(failed, 'Queue again');
  await expectText(card, /Plate to clear/, /Failed/, /clip.gcode/);

  // Clear the plate on its own first, and later as part of a start.
  await openPanel(page, 'XL-1');
  await button(panel, 'Plate is clear').click();
  await expectText(card, /Ready to start/);
  await button(panel, 'Start').click();
  await expectText(card, /Printing/);
  await button(card, 'Finish').click();
  await expectText(card, /Plate to clear/);
  // Undo a premature finish, then finish again.
  await button(toastOf(page, 'You finished job'), 'Undo').click();
  await expectText(card, /Printing/);
  await button(card, 'Finish').click();
  await expectText(card, /Plate to clear/);
  await button(panel, 'Plate is clear, start').click();
  await expectText(panel, /Printing/, /1 of 2, 1 failed/);
  await button(card, 'Finish').click();
  await goTo(page, 'Jobs');
  await expectText(row, /Done/, /2 of 2\s+1 failed/);
  await goTo(page, 'Filament');
  await expectText(spoolOf(page, 'S-TEAL'), /788 g of 1000 g/, /In XL-1, slot 2/);

  // Undo a weighing from its toast, and an edit from the Activity screen.
  const weigh = await openByButton(spoolOf(page, 'S-TEAL'), 'Weigh', /^Weigh spool /);
  await fill(weigh, { 'Remaining (g)': '78', Note: 'misread' });
  await submit(weigh, 'Save weight');
  await expectText(spoolOf(page, 'S-TEAL'), /78 g of 1000 g/);
  await button(toastOf(page, 'You weighed spool'), 'Undo').click();
  await expectText(spoolOf(page, 'S-TEAL'), /788 g of 1000 g/);
  await goTo(page, 'Printers');
  const edit = await openByMenu(card, 'XL-1', 'Edit', 'Edit printer XL-1');
  await fill(edit, { Note: 'By the door' });
  await submit(edit, 'Save');
  await expectText(card, /By the door/);

  await goTo(page, 'Activity');
  const main = page.getByRole('main');
  await expectText(
    main,
    /Ada added printer XL-1/,
    /Ada loaded spool PETG Teal into XL-1, slot 2/,
    /Ada added job clip\.gcode/,
    /Ada started job clip\.gcode on XL-1 with PETG Teal/,
    /Ada recorded a failed print of job clip\.gcode on XL-1: 12\.5 g used/,
    /Ada cleared the plate on XL-1/,
    /Ada finished job clip\.gcode on XL-1: 100 g used/,
    /Ada undid “finished job clip\.gcode on XL-1/,
    /Ada weighed spool PETG Teal: 787\.5 g → 78 g \(misread\)/,
    /Ada undid “weighed spool PETG Teal: 787\.5 g → 78 g/,
    /Ada edited printer XL-1: note set to By the door/,
  );
  const entry = main.getByRole('listitem').filter({ hasText: 'Ada edited printer XL-1' });
  await button(entry, 'Undo').click();
  await expectText(main, /Ada undid “edited printer XL-1: note set to By the door”/);
  await expectText(entry.first(), /undone/);
  await goTo(page, 'Printers');
  await expect.poll(() => card.innerText()).not.toContain('By the door');

  await goTo(page, 'Activity');
  await button(main, 'Import and export').click();
  const item = page.getByRole('menuitem', { name: 'Export as CSV' });
  const [file] = await Promise.all([page.waitForEvent('download'), item.click()]);
  expect(file.suggestedFilename()).toBe('activity.csv');
  const csv = await readFile(await file.path(), 'utf8');
  expect(csv.split('\r\n')[0]).toBe('\ufeffnumber,time,operator,workstation,action,detail');
  expect(csv).toContain(',cleared the plate on XL-1\r\n');

  // Search the same activity on another workstation.
  const otherPage = await ui.open(2);
  await goTo(otherPage, 'Activity');
  await otherPage.getByRole('searchbox', { name: 'Search activity' }).fill('weighed');
  await expectText(otherPage.getByRole('main'), /Ada weighed spool PETG Teal/);
  await expect.poll(() => otherPage.getByRole('main').innerText()).not.toContain('cleared the plate');
});

it('starts and ends printer maintenance', async () => {
  const page = await fixture().ui.open(1);
  const card = printerOf(page, 'XL-1');
  await choose(page, 'XL-1', 'Start maintenance');
  await expectText(card, /Maintenance/);
  await choose(page, 'XL-1', 'End maintenance');
  await expectText(card, /Idle/);
  const unload = button(await openPanel(page, 'XL-1'), 'Unload PETG Teal');
  await unload.click();
  await waitForDetached(unload);
});

it('starts a job on an incompatible printer by overriding the warnings', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(dialog, { File: 'w.gcode', Material: 'PETG', 'Filament needed (g)': '1', ID: 'J-WIDE' });
  await fill(dialog, { 'Nozzle (mm)': '0.8' });
  await submit(dialog, 'Create job');
  await choose(page, 'w.gcode', 'Start with options…');
  const start = dialogOf(page, 'Start w.gcode');
  await fill(start, { Printer: 'XL-1', Spool: 'S-TEAL' });
  await expectText(start, /Check before you start:/, /needs a 0\.8 mm nozzle, has 0\.4, 0\.6 mm/);
  await submit(start, 'Spool is loaded, start anyway');
  await expectText(jobOf(page, 'J-WIDE'), /Printing/, /XL-1/);
  await button(jobOf(page, 'J-WIDE'), 'Finish').click();
  await expectText(jobOf(page, 'J-WIDE'), /Done/);
  await goTo(page, 'Printers');
  await button(printerOf(page, 'XL-1'), 'Plate is clear').click();
  await expectText(printerOf(page, 'XL-1'), /Idle/);
});

it('reorders, holds and resumes queued jobs', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  for (const id of ['J-A', 'J-B', 'J-C']) {
    const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
    await fill(dialog, { File: `${id}.gcode`, Spool: 'S-TEAL', 'Filament needed (g)': '5', ID: id });
    await submit(dialog, 'Create job');
    await jobOf(page, id).waitFor();
  }
  const order = async () => (await jobsIn(page, 'Queued jobs')).join(' ');
  const expectOrder = (expected: string) => expect.poll(order).toBe(expected);
  await expectOrder('J-A J-B J-C');
  await choose(page, 'J-C.gcode', 'Move to top');
  await expectOrder('J-C J-A J-B');
  await choose(page, 'J-C.gcode', 'Move down');
  await expectOrder('J-A J-C J-B');
  await choose(page, 'J-B.gcode', 'Move up');
  await expectOrder('J-A J-B J-C');
  await choose(page, 'J-B.gcode', 'Hold');
  await expectText(jobOf(page, 'J-B'), /On hold/);
  await waitForDetached(button(jobOf(page, 'J-B'), 'Start'));
  await button(jobOf(page, 'J-B'), 'Resume').click();
  await button(jobOf(page, 'J-B'), 'Start').waitFor();
  await choose(page, 'J-A.gcode', 'Print again');
  await submit(dialogOf(page, 'Print again'), 'Add to queue');
  await expect.poll(() => jobsIn(page, 'Queued jobs')).toHaveLength(4);
});
