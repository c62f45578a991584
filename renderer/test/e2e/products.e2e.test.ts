/** A product, from a dropped file to its stock. */
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, tabTo, untilFocused } from '../support/keyboard.ts';
import {
  dialogOf,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  openByButton,
  openByMenu,
  submit,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([{ type: 'order.create', customer: 'Ada', lines: [{ sku: 'kit', quantity: 1 }] }], {
  workstations: 1,
});
const get = async (path: string): Promise<unknown> =>
  (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();

it('makes a product from dropped files by keyboard, and keeps its stock when a file is replaced', async () => {
  const page = await fixture().ui.open(1);
  const { keyboard } = page;
  const row = page.getByRole('row', { name: 'Shelf kit' });
  const figures = () =>
    row.locator('[data-label]').evaluateAll((cells) => cells.map((one) => parseInt(one.textContent)));
  await page.evaluate(() => (location.hash = '#/products'));
  await expectText(page.getByRole('main'), 'No products');

  await dropFiles(page, samplePath('corner-bracket.gcode'), samplePath('spacer.gcode'));
  const form = dialogOf(page, 'New product');
  await expectText(form.getByRole('group', { name: 'Part 2' }), 'spacer.gcode');
  await hasFocus(fieldOf(form, 'Name'));
  for (const text of ['Shelf kit', 'KIT', '12.50', '3']) {
    await keyboard.type(text);
    await keyboard.press('Tab');
  }
  await untilFocused(page, 'Remove part 1');
  await keyboard.press('Tab');
  await keyboard.press('Tab');
  await keyboard.type('2');
  await keyboard.press('Enter');
  await expectFieldError(form, 'Material', /must not be empty/);
  await keyboard.type('PLA');
  await keyboard.press('Enter');
  await expectText(row, 'KIT', '12.50', '3 parts');
  await expect.poll(figures).toEqual([0, 3, 3]);
  expect(await get('orders/O-0001')).toMatchObject({ unknownSkus: [], wantedParts: 3 });

  await tabTo(page, 'Count stock of Shelf kit');
  await keyboard.press('Enter');
  await hasFocus(fieldOf(dialogOf(page, 'Count stock of Shelf kit'), 'corner-bracket.gcode'));
  await keyboard.type('7');
  await keyboard.press('Tab');
  await keyboard.type('9');
  await keyboard.press('Enter');
  // The order takes one kit.
  await expect.poll(figures).toEqual([2, 3, 1]);

  const replace = await openByMenu(row, 'Shelf kit', 'Replace a file…', 'Replace a file of Shelf kit');
  await dropFiles(page, samplePath('cable-clips.gcode'));
  await expectText(replace, 'cable-clips.gcode');
  await waitForDetached(replace.getByRole('list', { name: 'Uploads' }));
  await submit(replace, 'Replace');
  const edit = await openByMenu(row, 'Shelf kit', 'Edit', 'Edit Shelf kit');
  await fill(edit.getByRole('group', { name: 'Part 1' }), { 'Quantity per product': '1' });
  await submit(edit, 'Save');
  await expect.poll(figures).toEqual([5, 3, NaN]);
  expect(await get('parts')).toMatchObject({
    items: [{ name: 'cable-clips.gcode', stock: 5 }, { stock: 8 }],
  });

  await page.evaluate(() => (location.hash = '#/orders'));
  const order = await openByButton(page, 'New order', 'New order');
  await fill(order, { Items: 'PD-0001' });
  const estimate = order.getByRole('region', { name: 'Estimate' });
  await expectText(estimate, 'Now', '2 parts from stock');
  await fill(order, { Quantity: '9' });
  await expectText(estimate, '13 parts from stock', /Filament to buy\s+[\d.]+\sg PLA/);
});
