/** The Stock page, and the figures that other screens share with it. */
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fieldOf,
  fill,
  openByButton,
  openByMenu,
  submit,
} from '../support/pages.ts';

const fixture = setupE2e([{ type: 'order.create', customer: 'Ada', lines: [{ sku: 'KIT', quantity: 4 }] }]);

/** In stock, set aside, free and the minimum. */
const figuresOf = (row: Locator) => () =>
  row.locator('[data-label]').evaluateAll((cells) => cells.map((cell) => parseInt(cell.textContent) || 0));

it('adds, orders, receives and counts parts, and shows one figure on every screen', async () => {
  const page = await fixture().ui.open(1);
  const go = (screen: string) => page.evaluate((hash) => (location.hash = hash), `#/${screen}`);
  const main = page.getByRole('main');
  const magnet = page.getByRole('row', { name: 'Magnet' });
  const bracket = page.getByRole('row', { name: 'corner-bracket' });
  const toBuy = page.getByRole('region', { name: 'To buy' });

  await go('stock');
  await expectText(main, 'Nothing in stock yet');
  const create = await openByButton(page, 'New bought part', 'New bought part');
  await fill(create, { Name: 'Magnet', 'Pieces per pack': '50', 'Reorder below': '20', 'In stock': '6' });
  await submit(create, 'Add part');
  await expect.poll(figuresOf(magnet)).toEqual([6, 0, 6, 20]);

  await go('filament');
  await expectText(main, 'Add spool');
  expect(await toBuy.count()).toBe(0);
  await go('stock');
  await button(toBuy, 'Mark as ordered').click();
  await expectText(magnet, '50 on order');
  const receive = await openByMenu(magnet, 'Magnet', 'Receive…', 'Receive Magnet');
  await fill(receive, { 'Pieces that have arrived': '30' });
  await submit(receive, 'Add to stock');
  await expectText(magnet, '20 on order');
  await button(toBuy, 'Arrived').click();
  await expect.poll(figuresOf(magnet)).toEqual([56, 0, 56, 20]);

  await go('products');
  await expectText(main, 'No products');
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  const product = dialogOf(page, 'New product');
  await expectText(product, 'per plate');
  await fill(product, { Name: 'Kit', SKU: 'KIT' });
  await submit(product, 'Add product');
  await page.getByRole('link', { name: 'Show the stock of Kit' }).click();
  await expectText(bracket, '4 queued');
  expect(await magnet.count()).toBe(0);

  const count = await openByButton(bracket, 'Count stock of corner-bracket', 'Count stock of corner-bracket');
  await fill(count, { 'PETG Orange': '10' });
  await submit(count, 'Save');
  await expect.poll(figuresOf(bracket)).toEqual([10, 4, 6, 0]);
  await go('files');
  await bracket.getByRole('link', { name: 'corner-bracket' }).click();
  await expectText(page.locator('.part-stock'), /PETG Orange\s*10/, '4 set aside');
  await go('products');
  await expect.poll(figuresOf(page.getByRole('row', { name: 'Kit' }))).toEqual([10, 6, 0]);

  await go('stock');
  await openByButton(bracket, 'Count stock of corner-bracket', 'Count stock of corner-bracket');
  expect(await fieldOf(count, 'PETG Orange').inputValue()).toBe('10');
  await expectText(count, 'Including 4 set aside.');
  await fill(count, { 'PETG Orange': '3' });
  await expectText(count, 'Orders lose 1 of their parts');
  await submit(count, 'Save');
  await expect.poll(figuresOf(bracket)).toEqual([3, 3, 0, 0]);
  await expectText(bracket, '1 queued');
});
