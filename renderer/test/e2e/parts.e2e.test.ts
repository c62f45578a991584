/** A job made from library files, counted in good parts. */
import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  submit,
  valuesOf,
  openPanel,
} from '../support/pages.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';

const fixture = setupE2e([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'Original Prusa MK4S' },
  {
    type: 'spool.create',
    id: 'S-1',
    filament: { product: { material: 'PLA', colour: 'White' } },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  },
  { type: 'spool.move', id: 'S-1', printer: 'MK4S-1', slot: 1 },
]);

async function upload(name: string): Promise<string> {
  const body = await readFile(samplePath(name));
  const response = await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/files?name=${name}`, {
    method: 'POST',
    body,
  });
  return ((await response.json()) as { id: string }).id;
}

it("fills in a job from a part, prints the printer's plate and replaces rejected parts", async () => {
  const lengthOnly = 'PT-0001';
  const forX1 = 'PT-0003';
  await upload('spacer.gcode');
  await upload('parts-box.gcode.3mf');
  const fourForMk4 = await upload('cable-clips.gcode');
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');

  const form = await openByButton(page.getByRole('main'), 'New job', 'New job');
  const weight = () => form.locator('[name=weightMg]').inputValue();
  await fill(form, { Part: lengthOnly });
  expect(await weight()).toBe('');
  await fill(form, { Material: 'PLA' });
  await expect.poll(weight).toMatch(/^\d/);
  await fill(form, { Part: forX1, 'Parts wanted': '3' });
  expect(await valuesOf(form, ['Material'])).toEqual({ Material: 'PLA' });
  expect(await fieldOf(form, 'Colour').inputValue()).toMatch(/^[A-Z]/);
  await expectText(fieldOf(form, 'Plates'), '3');
  await submit(form, 'Create job');
  const row = jobOf(page, 'J-0001');
  await expectText(row, '0 of 3', /\d g/, 'Sliced for Bambu Lab X1 Carbon');

  const name = 'parts-box #2';
  await seedAsOwner(fixture().shop.url(1), [{ type: 'part.setPlate', id: forX1, fileId: fourForMk4 }]);
  await goTo(page, 'Printers');
  const card = printerOf(page, 'MK4S-1');
  const panel = await openPanel(page, 'MK4S-1');
  await expectText(panel.getByRole('region', { name: 'Next' }), name);
  await button(panel, 'Start').click();
  await expectText(panel, 'Printing', name);
  expect(await card.locator('.thumbnail img').getAttribute('src')).toContain(fourForMk4);
  await goTo(page, 'Jobs');
  await button(row, 'Finish').waitFor();
  const finish = await openByMenu(row, name, 'Finish with details…', `Finish ${name} on MK4S-1`);
  await fill(finish, { 'Bad parts': '1' });
  await submit(finish, 'Finish');
  await expectText(row, 'Done', '3 of 3', '1 rejected');

  const reject = await openByMenu(row, name, 'Reject parts…', `Reject parts of ${name}`);
  await fill(reject, { 'Bad parts': '4', Reason: 'Cracked' });
  await button(reject, 'Reject parts').click();
  await expectFieldError(reject, 'Bad parts', 'Only 3 parts');
  await fill(reject, { 'Bad parts': '2' });
  await submit(reject, 'Reject parts');
  await expectText(row, '1 of 3', '3 rejected');
  await goTo(page, 'Activity');
  await expectText(page.getByRole('main'), 'rejected 2 parts of job parts-box #2 (Cracked)', '1 bad part');
});

it('takes the figures from the plate for the chosen material', async () => {
  const plates = [
    { fileId: await upload('screw-tray.gcode') },
    { fileId: await upload('corner-bracket.gcode') },
  ];
  const url = fixture().shop.url(1);
  await seedAsOwner(url, [{ type: 'part.create', id: 'mixed', name: 'Mixed', plates }]);
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  const form = await openByButton(page.getByRole('main'), 'New job', 'New job');
  await fill(form, { Part: 'mixed' });
  await form.getByText('More', { exact: true }).click();
  await expectText(form, 'are for the Creality K1C');
  await fill(form, { Material: 'PETG' });
  await expectText(form, 'are for the Original Prusa MK4S');
  const grams = Number(await form.locator('[name=weightMg]').inputValue());
  await submit(form, 'Create job');
  expect(await (await fetchAsOwner(`${url}/api/v2/jobs?part=mixed`)).json()).toMatchObject({
    items: [{ ...plates[1], material: 'PETG', printerModel: 'MK4S', weightMg: Math.round(grams * 1_000) }],
  });
});
