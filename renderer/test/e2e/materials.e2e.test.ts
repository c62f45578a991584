/** Jobs with several materials, and jobs that wait for filament. */
import { expect, it } from 'vitest';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  spoolOf,
  submit,
  toastOf,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([
  printer('XL-1', { slots: 2 }),
  spool('S-PLA', {}, { material: 'PLA+', colour: 'Gray' }),
  { type: 'spool.move', id: 'S-PLA', printer: 'XL-1', slot: 2 },
  spool('S-SPARE', {}, { material: 'PETG', colour: 'Blue' }),
]);

it('queues two materials before one is in stock, then prints them and deducts from each spool', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  const form = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(form, { File: 'sign.gcode', Material: 'PLA', Colour: 'Grey', 'Filament needed (g)': '80' });
  for (const field of ['tool1_material', 'tool2_material']) {
    await button(form, 'Add material').click();
    await expect.poll(() => form.locator(':focus').getAttribute('name')).toBe(field);
  }
  await button(form, 'Remove material 3').click();
  const second = form.getByRole('group', { name: 'Material 2' });
  await fill(second, { Material: 'PETG', Colour: 'Red', 'Filament needed (g)': '20' });
  await expectText(second, 'Not in stock');
  await submit(form, 'Create job');
  const row = jobOf(page, 'J-0001');
  await expectText(row, 'PLA Grey', '100 g', '20 g short of PETG Red');

  await goTo(page, 'Filament');
  const reorder = page.getByRole('region', { name: 'To buy' });
  await expectText(reorder, 'PETG Red', '20 g short for queued jobs');
  const delivery = await openByButton(page.locator('header.screen-head'), 'Add spool', 'Add spool');
  await fill(delivery, { Material: 'PET-G', Colour: 'Rot', ID: 'S-RED' });
  await submit(delivery, 'Add spool');
  await waitForDetached(reorder);

  await goTo(page, 'Jobs');
  const start = await openByButton(row, 'Start', 'Start sign.gcode');
  await expectText(start, /PLA\+ Gray\s+Slot 2/, /PET-G Rot\s+Load it into slot 1/);
  await submit(start, 'Spool is loaded, start');
  await toastOf(page, 'with PLA+ Gray and PET-G Rot').waitFor();

  const change = await openByMenu(row, 'sign.gcode', 'Change spool…', 'Spool for XL-1');
  await change.getByRole('radio', { name: '1' }).check();
  await fill(change, { 'New spool': 'S-SPARE', 'Used from the old spool (g)': '5' });
  await submit(change, 'Change spool');
  await toastOf(page, 'into XL-1 in place of PET-G Rot').waitFor();

  const finish = await openByMenu(row, 'sign.gcode', 'Finish with details…', 'Finish sign.gcode on XL-1');
  await fill(finish, { 'Used from PLA+ Gray (g)': '82' });
  await submit(finish, 'Finish');
  await goTo(page, 'Filament');
  await expectText(spoolOf(page, 'S-PLA'), '918 g');
  await expectText(spoolOf(page, 'S-RED'), '995 g');
  await expectText(spoolOf(page, 'S-SPARE'), '985 g');
});
