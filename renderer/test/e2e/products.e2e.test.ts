/** A product, from a dropped file to its stock. */
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, tabTo } from '../support/keyboard.ts';
import {
  button,
  dialogOf,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  openByButton,
  openByMenu,
  submit,
} from '../support/pages.ts';

const fixture = setupE2e([
  { type: 'filament.create', maker: 'eSun', material: 'PETG', colour: 'Lilac', hex: null },
  // Only a shop that keeps spools has shortages.
  {
    type: 'spool.create',
    filament: { product: { material: 'ABS', colour: 'Grey' } },
    totalMg: 1_000_000,
    remainingMg: 1_000,
  },
  { type: 'order.create', customer: 'Ada', lines: [{ sku: 'kit', quantity: 1 }] },
]);
const get = async (path: string): Promise<unknown> =>
  (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();

it('makes a product from dropped files by keyboard, and keeps its stock by colour', async () => {
  const page = await fixture().ui.open(1);
  const { keyboard } = page;
  const row = page.getByRole('row', { name: 'Shelf kit' });
  const figures = () =>
    row.locator('[data-label]').evaluateAll((cells) => cells.map((cell) => parseInt(cell.textContent)));
  const count = async (part: string, colour: string, quantity: string) => {
    const title = `Count stock of ${part}`;
    const dialog = await openByButton(page.getByRole('row', { name: part }).first(), title, title);
    await fill(dialog, { [colour]: quantity });
    await submit(dialog, 'Save');
  };
  await page.evaluate(() => (location.hash = '#/products'));
  await expectText(page.getByRole('main'), 'No products');

  await dropFiles(page, samplePath('corner-bracket.gcode'), samplePath('spacer.gcode'));
  const form = dialogOf(page, 'New product');
  await expectText(form.getByRole('group', { name: 'spacer' }), 'per plate');
  await hasFocus(fieldOf(form, 'Name'));
  for (const text of ['Shelf kit', 'KIT', '12.50', '3']) {
    await keyboard.type(text);
    await keyboard.press('Tab');
  }
  await tabTo(page, 'Upload…');
  await keyboard.press('Tab');
  await keyboard.type('2');
  await keyboard.press('Enter');
  await expectFieldError(form, 'Material', /Fill this in/);
  await keyboard.type('PLA');
  await keyboard.press('Enter');
  await expectText(row, 'KIT', '12.50', '3 parts');
  await expect.poll(figures).toEqual([0, 0, 3]);
  expect(await get('orders/O-0001')).toMatchObject({ unknownSkus: [], wantedParts: 3 });

  await tabTo(page, 'Show the stock of Shelf kit');
  await keyboard.press('Enter');
  await count('corner-bracket', 'PETG Orange', '7');
  await count('spacer', 'PLA', '9');
  await page.evaluate(() => (location.hash = '#/products'));
  // The order takes one kit.
  await expect.poll(figures).toEqual([3, 2, 3]);

  const edit = await openByMenu(row, 'Shelf kit', 'Edit', 'Edit Shelf kit');
  await fill(edit.getByRole('group', { name: 'corner-bracket' }), { 'Quantity per product': '1' });
  await submit(edit, 'Save');
  await expect.poll(figures).toEqual([7, 5, 3]);

  await page.evaluate(() => (location.hash = '#/orders'));
  const order = await openByButton(page, 'New order', 'New order');
  await fill(order, { Items: 'product:PD-0001' });
  const estimate = order.getByRole('region', { name: 'Estimate' });
  await expectText(estimate, 'Now', '2 parts from stock');
  await fill(order, { Quantity: '9' });
  await expectText(estimate, '13 parts from stock', /Filament to buy\s+[\d.]+\sg PETG/);
  await button(order.locator('footer'), 'Close').click();

  await page.evaluate(() => (location.hash = '#/products'));
  await openByMenu(row, 'Shelf kit', 'Edit', 'Edit Shelf kit');
  await button(edit, 'Add an option').click();
  await page.getByRole('menuitem', { name: 'Colour' }).click();
  await fill(edit.getByRole('group', { name: 'Value 1' }), { Value: 'Red' });
  await fill(edit.getByRole('group', { name: 'Value 2' }), { Value: 'Lilac' });
  await submit(edit, 'Save');
  await expectText(row, '3 each', /Red\s+0[^]+Lilac\s+0/);
  await row.getByRole('link', { name: 'Show the stock of Shelf kit' }).click();
  await count('corner-bracket', 'PETG Lilac', '4');
  await count('spacer', 'PLA Lilac', '6');
  await page.evaluate(() => (location.hash = '#/products'));
  await expectText(row, /Red\s+0[^]+Lilac\s+4/);

  await page.evaluate(() => (location.hash = '#/orders'));
  await openByButton(page, 'New order', 'New order');
  await fill(order, { Customer: 'Grace', Items: 'product:PD-0001' });
  await expectText(order, 'KIT · 0 free in stock');
  await fill(order, { Colour: 'Lilac' });
  await expectText(order, 'KIT · 4 free in stock');
  await submit(order, 'Create order');
  await expectText(page.getByRole('main'), 'Ready', /corner-bracket\s+Lilac/);
});
