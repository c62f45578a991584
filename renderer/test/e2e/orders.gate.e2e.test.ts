/** An order, from dropped files to its delivery. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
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
  submit,
  waitForDetached,
} from '../support/pages.ts';

const fixture = setupE2e([
  // A printer and a spool for each material, both named after it.
  ...['PETG', 'PLA'].flatMap((id): CommandInput[] => [
    { type: 'printer.create', id, maker: 'Prusa', model: 'MK4S' },
    {
      type: 'spool.create',
      id,
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
      filament: { product: { material: id, colour: 'Orange' } },
    },
  ]),
  { type: 'job.create', id: 'Old', file: 'a.gcode', material: 'PLA', weightMg: 1_000, customer: 'Zed Ltd' },
]);

async function runFromPalette(page: Page, text: string, option: string | RegExp): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').waitFor();
  await page.keyboard.insertText(text);
  await page.getByRole('option', { name: option, selected: true }).waitFor();
  await page.keyboard.press('Enter');
}

it('takes three files in one form, and delivers the order by keyboard', async () => {
  const { ui, shop } = fixture();
  const page = await ui.open(1);
  const { keyboard } = page;

  await runFromPalette(page, 'new order', 'New order…');
  const form = dialogOf(page, 'New order');
  await hasFocus(fieldOf(form, 'Customer'));
  await keyboard.type('zed ltd.');
  await expectText(form, 'Will be saved as “Zed Ltd”.');
  const names = ['corner-bracket.gcode', 'cable-clips.gcode', 'spacer.gcode'];
  await dropFiles(page, ...names.map(samplePath));
  const lineOf = (name: string) => form.getByRole('group', { name });
  await lineOf('spacer').waitFor();
  await tabTo(page, 'Upload…');
  for (const name of names) {
    // Quantity, colour, unit price, and the button that removes the line.
    for (const text of ['1', '', '2.50', '']) {
      await keyboard.press('Tab');
      await keyboard.type(text);
    }
    await hasFocus(button(form, `Remove ${name.replace('.gcode', '')}`));
  }
  await keyboard.press('Tab');
  await keyboard.press('Enter');
  await expectFieldError(form, 'Material', 'Fill this in');
  await keyboard.insertText('PETG');
  await expectText(form.getByRole('region', { name: 'Estimate' }), 'Expected finish');
  await keyboard.press('Enter');
  await waitForDetached(form);

  const main = page.getByRole('main');
  await page.getByRole('heading', { level: 1, name: 'Zed Ltd', exact: true }).waitFor();
  await expectText(
    main,
    'Open',
    '0 of 3 parts',
    '7.50',
    /The cost needs the price of PETG Orange.*machine rate/,
  );
  await seedAsOwner(
    shop.url(1),
    Object.entries({ 'J-0001': 'PETG', 'J-0002': 'PLA', 'J-0003': 'PETG' }).flatMap(
      ([id, material]): CommandInput[] => [
        { type: 'job.start', id, printer: material, spool: material, anyway: true, cleared: true },
        { type: 'job.finish', id },
        { type: 'printer.clear', id: material },
      ],
    ),
  );
  // The clips were sliced in blue.
  await expectText(main, 'Open', '2 of 3 parts', /cable-clips: \d+ printed in Orange went to stock/);
  await tabTo(page, 'Accept for this order');
  await keyboard.press('Enter');
  await expectText(main, 'Ready', '3 of 3 parts');

  await tabTo(page, 'Packing slip');
  await keyboard.press('Enter');
  await dialogOf(page, 'Packing slip').waitFor();
  await tabTo(page, 'Print');
  await page.emulateMedia({ media: 'print' });
  const printed = await page.locator('body').innerText();
  await page.emulateMedia({ media: null });
  expect(printed).toMatch(
    /^Packing slip[^]+Zed Ltd[^]+corner-bracket\s+Orange\s+1\s+cable-clips\s+Orange\s+1\s+spacer\s+PETG\s+Orange\s+1\s*$/,
  );
  expect(printed).not.toMatch(/\d\.50|Cost|Profit/);
  await keyboard.press('Escape');
  await hasFocus(button(main, 'Packing slip'));

  await keyboard.press('Shift+Tab');
  await keyboard.press('Shift+Tab');
  await keyboard.press('Shift+Tab');
  await hasFocus(button(main, 'Mark as shipped'));
  await keyboard.press('Enter');
  await expectText(main, 'Shipped');
  await keyboard.type('go');
  await expectText(page.getByRole('row', { name: 'Order O-0001 for Zed Ltd' }), 'Shipped', '3 of 3');
  await runFromPalette(page, 'o-0001', /^O-0001/);
  await page.getByRole('heading', { level: 1, name: 'Zed Ltd' }).waitFor();
});

/** Four nuts, in a file that has neither labels nor a weight, and PrusaSlicer's default colour. */
function writeNuts(): string {
  const directory = mkdtempSync(join(tmpdir(), 'printraft-nuts-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'nut_0.4n_0.2mm_PLA_MK4S_12m.gcode');
  const lines = [
    '; generated by PrusaSlicer 2.5.0 on 2027-01-01 at 10:00:00 UTC',
    'G28',
    'G1 Z0.2',
    'G1 X10 Y10 E1',
    'M84',
    '; prusaslicer_config = begin',
    '; filament_colour = #29B2B2',
    '; filament_type = PLA',
    '; prusaslicer_config = end',
  ];
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

it('asks once how many a plate makes and what it weighs', async () => {
  const { ui, shop } = fixture();
  const page = await ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  const form = await openByButton(page, 'New order', 'New order');
  await dropFiles(page, writeNuts());
  const line = form.getByRole('group', { name: 'nut', exact: true });
  await fill(line, { Quantity: '8', 'Weight per plate (g)': '12' });
  await expectText(line, '1 per plate · 8 plates', 'How many does a plate make?');
  expect(await fieldOf(line, 'Colour').getAttribute('placeholder')).toBe('Any colour');
  expect(await line.locator('.swatch').count()).toBe(0);
  await line.locator('.plate-quantity input').fill('4');
  await fill(form, { Customer: 'Ada' });
  await expectText(line, '4 per plate · 2 plates');
  await expectText(form.getByRole('region', { name: 'Estimate' }), 'Expected finish');
  await submit(form, 'Create order');
  await page.getByRole('heading', { level: 1, name: 'Ada' }).waitFor();
  await expectText(page.getByRole('table', { name: 'Items' }), 'nut', 'Any colour');
  const jobs: unknown = await (await fetchAsOwner(`${shop.url(1)}/api/v2/jobs?customer=Ada`)).json();
  expect(jobs).toMatchObject({ items: [{ copies: 2, weightMg: 12_000 }] });

  await page.evaluate(() => (location.hash = '#/orders'));
  await openByButton(page, 'New order', 'New order');
  await fieldOf(form, 'Items').click();
  await page.keyboard.insertText('MK4S_12m');
  await page.getByRole('option', { name: 'nut', selected: true }).waitFor();
  await page.keyboard.press('Enter');
  await expectText(line, '4 per plate · 1 plate');
  expect(await line.innerText()).not.toMatch(/How many|Weight/);
});

it('tells the lines of parts with one name apart, and offers to add plates once', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders'));
  const form = await openByButton(page, 'New order', 'New order');
  const folder = await createTempDir();
  const source = readFileSync(samplePath('cable-clips.gcode'), 'utf8');
  const paths = ['MINI', 'XL'].map((model) => {
    const path = join(folder, `knob_0.2mm_PLA_${model}_1h.gcode`);
    writeFileSync(path, source.replaceAll('MK4S', model));
    return path;
  });
  await dropFiles(page, ...paths);
  for (const model of ['MINI', 'XL'])
    await expectText(form.getByRole('group', { name: new RegExp(`^knob .*${model}`) }), model);
  await expectText(form.getByRole('region', { name: 'Estimate' }), 'Slice knob for the idle');
  expect(await button(form, 'Add plates to knob').count()).toBe(1);
});

it('says why a plate is of no use, on its part and on an order that no printer can make', async () => {
  const { ui, shop } = fixture();
  const url = shop.url(1);
  const source = readFileSync(samplePath('cable-clips.gcode'), 'utf8');
  const plates = [];
  for (const model of ['MINI', 'MK4S']) {
    // The comment keeps the library from recognising a file of an earlier test.
    const body = `${source.replaceAll('MK4S', model)}; clip\n`;
    const response = await fetchAsOwner(`${url}/api/v2/files?name=${model}.gcode`, { method: 'POST', body });
    plates.push({ fileId: ((await response.json()) as { id: string }).id });
  }
  await seedAsOwner(url, [
    ...['PETG', 'PLA'].map((id): CommandInput => ({ type: 'printer.edit', id, widthMm: 10 })),
    { type: 'printer.create', id: 'XL', maker: 'Prusa', model: 'XL' },
    { type: 'part.create', id: 'clip', name: 'Clip', plates },
    {
      type: 'order.create',
      id: 'O',
      customer: 'Ada',
      lines: [{ part: 'clip', quantity: 4, colour: 'Orange' }],
    },
  ]);
  const page = await ui.open(1);
  await page.evaluate(() => (location.hash = '#/orders/O'));
  await button(page, 'Add plates to Clip').waitFor();
  await page.getByRole('table', { name: 'Items' }).getByRole('link', { name: 'Clip' }).click();
  await expectText(page.getByRole('region', { name: 'MK4S.gcode' }), 'cannot be printed on MK4S', 'Slice it');
  await expectText(page.getByRole('main'), /No usable plate yet for .*MK4S/);
});
