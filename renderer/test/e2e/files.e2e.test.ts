/** Sliced files, from a drop on the window to their print history. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { sha256 } from '#electron/files/library/testing/gcode.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { findOverflow } from '../support/layout.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  goTo,
  openByButton,
  openByMenu,
  printerOf,
  submit,
  toastsOf,
  waitForDetached,
  openPanel,
} from '../support/pages.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';

const fixture = setupE2e([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
  {
    type: 'spool.create',
    id: 'S-1',
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
    filament: { product: { maker: 'Prusament', material: 'PETG', colour: 'Orange' } },
  },
  { type: 'spool.move', id: 'S-1', printer: 'MK4S-1', slot: 1 },
]);

const partOf = (page: Page, name: string) => page.getByRole('row', { name, exact: true });
const jobsOf = (page: Page, file: string) => page.getByRole('row').filter({ hasText: file });
const uploadsOf = (page: Page) => page.getByRole('region', { name: 'Uploads' });
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: UI_TIMEOUT_MS });

const expectThumbnail = (within: Locator) =>
  poll(() => within.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(
    0,
  );

async function expectPictureOnPhone(page: Page, within: Locator): Promise<void> {
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 844 });
  await poll(() => page.evaluate(findOverflow)).toEqual([]);
  expect(await within.locator('.thumbnail').isVisible()).toBe(true);
  await page.setViewportSize(size);
}

it('turns a dropped file into a job, and prints it again from its history', async () => {
  const name = 'corner-bracket';
  const file = `${name}.gcode`;
  const page = await fixture().ui.open(1);
  await dropFiles(page, samplePath(file));
  const printer = printerOf(page, 'MK4S-1');
  await expectThumbnail(printer);
  await expectPictureOnPhone(page, printer);
  await goTo(page, 'Jobs');
  await expectText(jobsOf(page, name), 'MK4S-1', 'PETG', /\d g/);
  await expectThumbnail(jobsOf(page, name));

  await goTo(page, 'Printers');
  await button(await openPanel(page, 'MK4S-1'), 'Start').click();
  await button(printer, 'Finish').click();
  await goTo(page, 'Library');
  await expectText(partOf(page, name), 'MK4S', 'PETG');
  await expectPictureOnPhone(page, partOf(page, name));
  await page.getByRole('link', { name }).click();
  const plate = page.getByRole('region', { name: file });
  await plate.locator('summary').click();
  await expectText(plate, '0.4 mm', 'On this computer only');
  const history = page.getByRole('table', { name: 'Jobs' });
  await expectText(history, 'Done', 'MK4S-1');
  await button(history, 'Print again').click();
  await submit(dialogOf(page, 'Print again'), 'Add to queue');
  await expectText(history, 'Done', '0 of 1');

  const header = page.getByRole('main').locator('header').first();
  const dialog = await openByMenu(header, name, 'Delete', `Delete ${file}?`);
  await button(dialog, 'Delete file').click();
  await expectText(dialog, /the job .* needs it/);
});

it('queues every plate of the good files, explains the bad ones, and undoes the drop in one step', async () => {
  const { ui } = fixture();
  const folder = await createTempDir();
  const model = join(folder, 'cube.stl');
  const cut = join(folder, 'cut.gcode.3mf');
  await writeFile(model, 'solid cube\nfacet normal 0 0 1\nendfacet\nendsolid cube\n');
  await writeFile(cut, (await readFile(samplePath('parts-box.gcode.3mf'))).subarray(0, 20_000));
  const page = await ui.open(1);
  await goTo(page, 'Jobs');
  await dropFiles(
    page,
    model,
    samplePath('parts-box.gcode.3mf'),
    cut,
    folder,
    samplePath('cable-clips.gcode'),
  );
  const jobs = jobsOf(page, 'parts-box').or(jobsOf(page, 'cable-clips'));
  await poll(() => jobs.count()).toBe(3);
  await expectText(
    uploadsOf(page),
    /cube\.stl\s+.*no shape/,
    /3mf\s+.*incomplete or damaged/,
    'If it is a folder',
  );
  await page.keyboard.press('Control+z');
  await poll(() => jobs.filter({ hasNotText: 'Cancelled' }).count()).toBe(0);
  await goTo(page, 'Printers');
  await uploadsOf(page).waitFor({ state: 'detached' });
  // A browser logs each refused upload.
  expect(ui.takeFaults().filter((fault) => !/\b(415|422)\b/.test(fault))).toEqual([]);
});

it('asks only for what a picked file does not state', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  await button(page, 'New job').click();
  const choose = button(dialogOf(page, 'New job'), 'Choose files…');
  const [picker] = await Promise.all([page.waitForEvent('filechooser'), choose.click()]);
  await picker.setFiles(samplePath('spacer.gcode'));
  const dialog = dialogOf(page, 'Queue spacer.gcode');
  await fill(dialog, { Material: 'PETG' });
  expect(await dialog.locator('input').count()).toBe(1);
  await submit(dialog, 'Add to queue');
  await expectText(jobsOf(page, 'spacer'), 'PETG', /\d g/);
});

it('only stores a file dropped on the library, where it can be renamed, found, downloaded and deleted', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Library');
  await dropFiles(page, samplePath('pen-cup.ufp'), samplePath('first-aid-sign.gcode'));
  await partOf(page, 'first-aid-sign').waitFor();
  const dialog = await openByMenu(partOf(page, 'pen-cup'), 'pen-cup', 'Edit file', 'Edit file');
  await fill(dialog, { Tags: 'office, gifts' });
  await submit(dialog, 'Save');
  const rename = await openByMenu(partOf(page, 'pen-cup'), 'pen-cup', 'Rename', 'Rename');
  await fill(rename, { Name: 'Cup' });
  await submit(rename, 'Save');
  await page.getByRole('searchbox').fill('gifts pen-cup.ufp');
  await waitForDetached(partOf(page, 'first-aid-sign'));
  const card = partOf(page, 'Cup');
  await button(card, 'More actions for Cup').click();
  const item = page.getByRole('menuitem', { name: 'Download' });
  const [download] = await Promise.all([page.waitForEvent('download'), item.click()]);
  expect((await readFile(await download.path())).equals(await readFile(samplePath('pen-cup.ufp')))).toBe(
    true,
  );
  // A job would make this fail.
  await submit(await openByMenu(card, 'Cup', 'Delete', 'Delete pen-cup.ufp?'), 'Delete file');
  await waitForDetached(card);
});

it('moves, tags, queues and deletes several files at once', async () => {
  const xl = 'corner-bracket-xl';
  const sign = 'first-aid-sign';
  const page = await fixture().ui.open(1);
  const bar = page.getByRole('region', { name: 'Selection' });
  const select = (name: string) => partOf(page, name).getByRole('checkbox').check();
  await goTo(page, 'Library');
  await dropFiles(page, samplePath(`${xl}.gcode`), samplePath(`${sign}.gcode`));
  await select(xl);
  await select(sign);
  const move = await openByButton(bar, 'Move to folder…', 'Move 2 files');
  await move.getByLabel('Folder').fill('Acme');
  await submit(move, 'Move');
  const tag = await openByButton(bar, 'Tag…', 'Tag 2 files');
  await fill(tag, { 'Add tags': 'spare' });
  await submit(tag, 'Save');
  await expectText(partOf(page, sign), 'spare');
  await button(bar, 'Add to queue').click();
  await waitForDetached(bar);

  await button(page, 'Acme 2').click();
  await dropFiles(page, samplePath('pen-cup.ufp'));
  await partOf(page, 'pen-cup').waitFor();
  const rename = await openByButton(page, 'Rename folder', 'Rename folder');
  await rename.getByLabel('Folder', { exact: true }).fill('Zed');
  await submit(rename, 'Save');
  await page.getByRole('button', { name: 'Zed 3', pressed: true }).waitFor();
  await page.getByRole('checkbox', { name: 'Select all shown' }).check();
  const remove = await openByButton(bar, 'Delete…', 'Delete 1 file?');
  await expectText(remove, '2 selected files stay');
  await submit(remove, 'Delete');
  await button(page, 'Zed 2').waitFor();
});

/** Writes a sample as if it were another model, sliced for another printer. */
async function sliced(name: string, model: string): Promise<string> {
  const sample = await readFile(samplePath('corner-bracket.gcode'), 'utf8');
  const path = join(await createTempDir(), `${name}_0.4n_0.2mm_PETG_${model}_25m.gcode`);
  await writeFile(path, `${sample.replaceAll('MK4S', model)}; ${name}\n`);
  return path;
}

it('makes one part of six files with one answer, then splits, merges and adds a plate', async () => {
  const models = ['MK4S', 'MK3.5', 'MINIIS', 'COREONE', 'XL', 'MK3S'];
  const page = await fixture().ui.open(1);
  await goTo(page, 'Library');
  await dropFiles(page, ...(await Promise.all(models.map((model) => sliced('hook', model)))));
  await poll(() => partOf(page, 'hook').count()).toBe(6);
  await button(page.getByRole('region', { name: 'hook: The same thing?' }), 'Merge').click();
  await poll(() => partOf(page, 'hook').count()).toBe(1);
  await expectText(partOf(page, 'hook'), 'MK4S', 'MK3.5', /MINI\b/, 'CORE One', 'XL', 'MK3S');

  await page.getByRole('link', { name: 'hook', exact: true }).click();
  const plates = page.getByRole('region', { name: 'Plates' }).getByRole('region');
  await plates
    .last()
    .getByRole('button', { name: /^More actions/ })
    .click();
  await page.getByRole('menuitem', { name: 'Split off as its own part' }).click();
  await poll(() => plates.count()).toBe(5);
  const merge = await openByMenu(page.getByRole('main'), 'hook', 'Merge with…', 'Merge into hook');
  await merge.getByRole('combobox').fill('hook (MK3S)');
  await submit(merge, 'Merge');
  await poll(() => plates.count()).toBe(6);
  await dropFiles(page, await sliced('untitled', 'K1C'));
  await poll(() => plates.count()).toBe(7);
  await button(toastsOf(page).locator('.toast', { hasText: 'added a plate to' }), 'Undo').click();
  await poll(() => plates.count()).toBe(6);
});

it('asks about a corrected file, goes back to the earlier one, and adds a dropped file to an order', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Today');
  const first = await sliced('knob', 'MK4S');
  await dropFiles(page, first);
  await expectText(uploadsOf(page), 'Job queued');
  await dropFiles(page, await sliced('knob_v2', 'MK4S'));
  const question = dialogOf(page, 'A new version of knob?');
  await expectText(question, '1 copy of the old version');
  await question.getByRole('radio', { name: 'A new version' }).check();
  await submit(question, 'Save');

  // A link to a file leads to its part.
  await page.evaluate((id) => (location.hash = `#/files/${id}`), sha256(await readFile(first)));
  await expectText(page.getByRole('table', { name: 'Jobs' }), 'Cancelled', '0 of 1');
  await page.getByText('1 earlier version').click();
  await button(page, 'Use this version again…').click();
  await submit(question, 'Save');
  await expectText(page.getByRole('region', { name: 'Plates' }).getByRole('region').first(), 'knob_0.4n');

  await seedAsOwner(fixture().shop.url(1), [
    {
      type: 'order.create',
      id: 'O',
      customer: 'Ada',
      lines: [{ fileId: sha256(await readFile(first)), quantity: 1 }],
    },
  ]);
  await page.evaluate(() => (location.hash = '#/orders/O'));
  await page.getByRole('heading', { name: /Ada/ }).waitFor();
  await dropFiles(page, await sliced('washer', 'MK4S'));
  await submit(page.getByRole('dialog', { name: /^Edit/ }), 'Save');
  await expectText(page.getByRole('main'), 'knob', 'washer');
});

it('asks on Today how many a plate makes once an order relies on a guess', async () => {
  const { ui, shop } = fixture();
  const page = await ui.open(1);
  const path = await sliced('nut', 'MK4S');
  const unlabelled = (await readFile(path, 'utf8')).replace(/^.*printing object.*\n/gm, '');
  await writeFile(path, unlabelled);
  await goTo(page, 'Library');
  await dropFiles(page, path);
  await partOf(page, 'nut').waitFor();
  const lines = [{ fileId: sha256(Buffer.from(unlabelled)), quantity: 8 }];
  await seedAsOwner(shop.url(1), [{ type: 'order.create', customer: 'Ada', lines }]);
  await goTo(page, 'Today');
  const question = page.getByRole('listitem', { name: 'nut How many per plate?' });
  await question.getByRole('textbox').fill('4');
  await question.getByRole('textbox').press('Enter');
  await waitForDetached(question);
  await page.getByRole('link', { name: 'Library' }).click();
  await page.getByRole('link', { name: 'nut', exact: true }).click();
  await expectText(page.getByRole('table', { name: 'Jobs' }), '0 of 8', '24 min');
});

it('opens the import dialog for a dropped table', async () => {
  const table = join(await createTempDir(), 'printers.csv');
  await writeFile(table, 'ID,Maker,Model\nV-24,Voron,2.4\n');
  const page = await fixture().ui.open(1);
  await dropFiles(page, table);
  await expectText(dialogOf(page, 'Import'), '1 printer will be added');
});
