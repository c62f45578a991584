/** A print service's first request, in an empty shop. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { binaryStlOf, box } from '#electron/files/models/testing/models.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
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

const fixture = setupE2e([]);

const SVG = `<svg xmlns="http://www.w3.org/2000/svg" width="200" height="80">
  <script>top.document.title = 'ran'</script><circle cx="160" cy="40" r="36" fill="teal"/></svg>`;

async function saved(name: string, contents: string | Uint8Array): Promise<string> {
  const path = join(await createTempDir(), name);
  await writeFile(path, contents);
  return path;
}

async function choose(opener: Locator, path: string): Promise<void> {
  const [chooser] = await Promise.all([opener.page().waitForEvent('filechooser'), opener.click()]);
  await chooser.setFiles(path);
}

it('sends a quote for a ZIP of models and drawings, and keeps it through a new version', async () => {
  const page = await fixture().ui.open(1);
  const main = page.getByRole('main');
  const leg = binaryStlOf(box(20, 20, 90));
  const request = zipSync({
    ...Object.fromEntries([1, 2, 3, 4].map((n) => [`${n}/leg.stl`, leg])),
    'top.stl': binaryStlOf(box(120, 80, 12)),
    'drawing.svg': Buffer.from(SVG),
  });
  await main.waitFor();
  await dropFiles(page, await saved('request.zip', request), await saved('notes.txt', 'M4 holes'));
  const form = dialogOf(page, 'New order');
  const line = (name: string) => page.getByRole('dialog').getByRole('group', { name, exact: true });
  await expectText(form, 'drawing.svg', 'notes.txt', 'Expected finish');
  expect(await fieldOf(line('leg'), 'Quantity').inputValue()).toBe('4');
  await fill(line('leg'), { 'Unit price': '5' });
  await fill(line('top'), { 'Unit price': '30' });
  await fill(form, { Customer: 'Lindner Cycles', 'Shipping charged': '5', 'Tax on a quote (%)': '19' });
  await button(form, 'Add work').click();
  await fill(form, { Work: 'Design <b>', Amount: '45' });

  await page.keyboard.press('Escape');
  await page.evaluate(() => (location.hash = '#/orders'));
  await openByButton(main, 'New order', 'New order');
  await button(form, 'Restore draft').click();
  await button(form, 'Save as quote').click();

  const preview = dialogOf(page, 'Print quote');
  await expectText(preview, 'does not show your address', '3 days from your order');
  const details = await openByButton(preview, 'Shop details', 'Shop details');
  await choose(button(details, 'Choose logo…'), await saved('logo.png', '<html>'));
  await expectText(details, 'cannot be read as a picture');
  await choose(button(details, 'Choose logo…'), await saved('logo.svg', SVG));
  await details.getByRole('img', { name: 'Logo' }).waitFor();
  await fill(details, {
    'Address and contact': '1 Mill Lane\nLeeds',
    'Tax number': 'GB123',
    Conditions: 'Half in advance.',
  });
  await button(details, 'Save').click();
  const sheet = [
    '1 Mill Lane',
    'GB123',
    /Design <b>\s*€45\.00/,
    /Total\s*€119\.00/,
    '3 days',
    'Half in advance.',
  ];
  await expectText(preview, ...sheet);
  expect(await preview.locator('.quote-head img').getAttribute('src')).toMatch(/^data:image\/png/);
  await page.keyboard.press('Escape');
  await expectText(main, /Lead time \(days\)\s*3/);
  await button(main, 'Accept quote').click();
  await expectText(main, 'Open', 'Due', /Income\s*€100\.00/, /Quoted with tax\s*€119\.00/);

  const edit = await openByButton(main, 'Edit', /^Edit order/);
  await choose(button(edit, 'Upload…'), await saved('leg_v2.stl', binaryStlOf(box(22, 22, 90))));
  await edit.locator('.part-suggestion').getByRole('button').click();
  const question = page.getByRole('dialog').filter({ has: page.locator('.version-choices') });
  await question.getByRole('radio', { name: /^A new version/ }).check();
  await question.locator('button[type=submit]').click();
  await edit.waitFor();
  await expect.poll(() => edit.locator('.order-line').count()).toBe(2);
  expect(await fieldOf(line('leg'), 'Quantity').inputValue()).toBe('4');
  await fill(line('top'), { Quantity: '2' });
  await submit(edit, 'Save');
  await expectText(main, /Income\s*€130\.00/);

  await dropFiles(page, await saved('holes.csv', 'x,y'));
  await button(main, 'Download holes.csv').waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(main, 'Download drawing.svg').click(),
  ]);
  expect([download.suggestedFilename(), await readFile(await download.path(), 'utf8')]).toEqual([
    'drawing.svg',
    SVG,
  ]);
  await expectText(await openByMenu(main, 'O-0001', 'Print quote', 'Print quote'), ...sheet);
  expect(await page.title()).not.toBe('ran');
});
