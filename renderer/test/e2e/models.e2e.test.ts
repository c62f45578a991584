/** Models in a shop without a slicer. */
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { binaryStlOf, box } from '#electron/files/models/testing/models.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { uploadSample } from '../support/connected-printers.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fieldOf,
  fill,
  goTo,
  openSettings,
  submit,
  todayRow,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' }]);

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'printraft-models-'));
  return () => rm(folder, { recursive: true });
});

async function writeModel(name: string, ...size: Parameters<typeof box>): Promise<string> {
  const path = join(folder, name);
  await writeFile(path, binaryStlOf(box(...size)));
  return path;
}

const read = async (path: string): Promise<unknown> =>
  (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();

it('orders a dropped model, lists it as to slice, and gives it the sliced file that comes back', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  await dropFiles(page, await writeModel('wall_hook.stl', 40, 20, 10));
  const form = dialogOf(page, 'New order');
  await expectText(form, 'wall hook', '40 × 20 × 10', 'No estimate');
  await fill(form, { Customer: 'Ada', Quantity: '8' });
  await submit(form, 'Create order');
  await expectText(page.getByRole('main'), 'To slice: wall hook', 'The cost leaves out');

  await goTo(page, 'Today');
  const row = todayRow(page, /wall hook/);
  await expectText(row, 'To slice', 'Ada');
  await row.locator('.thumbnail img').waitFor();
  const sliced = join(folder, 'wall_hook_0.4n_0.2mm_PLA_MK4S_48m.gcode');
  await copyFile(samplePath('cable-clips.gcode'), sliced);
  await dropFiles(page, sliced);
  await button(page, 'Yes, use it for wall hook').click();
  await waitForDetached(page.getByRole('region', { name: 'Uploads' }));
  expect(await read('jobs')).toMatchObject({ items: [{ order: 'O-0001', parts: 8 }] });
});

it('converts a model from inches, and gives its size on the side that is chosen', async () => {
  await uploadSample(fixture().shop.url(1), 'corner-bracket.gcode');
  const page = await fixture().ui.open(1);
  await openSettings(page, 'slicing');
  await button(page, 'Add a profile').click();
  await page.getByRole('menuitem', { name: /^corner-bracket/ }).click();
  const main = page.getByRole('main');
  await expectText(main, 'PETG', 'First slices are checked');

  await goTo(page, 'Library');
  await dropFiles(page, await writeModel('knob.stl', 2, 1, 0.5));
  await main.getByRole('link', { name: 'knob' }).click();
  await button(main, 'Convert from inches').click();
  await expectText(main, '50.8 × 25.4 × 12.7');
  await fieldOf(main, 'Side on the bed').selectOption('Left');
  await expectText(main, '12.7 × 25.4 × 50.8');

  await button(main, 'Add to queue').click();
  const form = dialogOf(page, 'New order');
  expect(await fieldOf(form, 'Material').inputValue()).toBe('PETG');
  await submit(form, 'Create order');
});
