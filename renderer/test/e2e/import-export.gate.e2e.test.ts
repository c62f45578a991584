/** Import and export through the UI. Imports are previewed, then applied atomically. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { writeXlsx } from 'hucre';
import { describe, expect, it } from 'vitest';
import { MAX_FILE_BYTES } from '#shared/contract/limits.ts';
import { exportShop } from '#shared/transfer/export.ts';
import { shopifyCsv } from '#shared/transfer/testing/order-files.ts';
import { shopOf } from '#shared/transfer/testing/shops.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  filamentOf,
  fill,
  waitForDetached,
  goTo,
  printerOf,
  expectText,
  spoolOf,
  toastsOf,
  type ScreenName,
  openSettings,
} from '../support/pages.ts';
import { storedFileNames } from '../support/stored-files.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: 'By the door' },
    {
      type: 'spool.create',
      id: 'S-1',
      totalMg: 1_000_000,
      remainingMg: 900_000,
      filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'White' } },
    },
  ],
  { workstations: 3 },
);

async function fromMenu(page: Page, item: string): Promise<void> {
  await button(page.getByRole('main'), 'Import and export').click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
}

async function openImport(page: Page, screen: ScreenName = 'Printers'): Promise<Locator> {
  await goTo(page, screen);
  await fromMenu(page, 'Import…');
  const dialog = dialogOf(page, 'Import');
  await dialog.waitFor();
  return dialog;
}

const selectFile = (dialog: Locator, name: string, content: string | Buffer) =>
  dialog
    .getByLabel('File', { exact: true })
    .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });

/** The files that are kept with drafts. */
const countStoredFiles = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const opening = indexedDB.open('printraft');
        opening.onsuccess = () => {
          const counting = opening.result.transaction('files').objectStore('files').count();
          counting.onsuccess = () => resolve(counting.result);
        };
      }),
  );

describe('CSV import', () => {
  it('detects, previews, imports and replicates a file', async () => {
    const { ui } = fixture();
    const page = await ui.open(1);
    const dialog = await openImport(page);
    await selectFile(
      dialog,
      'mine.csv',
      'ID;Maker;Model;Note\nMK4S-1;Prusa;MK4S;In the corner\nV-24;Voron;2.4;\n',
    );
    await expectText(dialog, /mine\.csv/, /1 printer will be added, 1 printer will be updated\./);
    await expectText(dialog, /V-24/, /Voron 2\.4/, /MK4S-1/, /Note: By the door → In the corner/);
    expect(await dialog.getByLabel('File type').inputValue()).toBe('printers');
    expect(await printerOf(page, 'V-24').count()).toBe(0);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /Imported: 1 printer added, 1 printer updated\./);
    await button(dialog, 'Done').click();
    await waitForDetached(dialog);
    await expectText(printerOf(page, 'MK4S-1'), /In the corner/);
    await printerOf(await ui.open(2), 'V-24').waitFor();
  });

  it('imports nothing from an invalid file and locates the error', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page, 'Filament');
    await selectFile(
      dialog,
      'filament.csv',
      'ID,Material,Colour,Hex\nF-A,PLA,Red,#ff0000\nF-B,PLA,Blue,#GGG\n',
    );
    await expectText(dialog, /1 error found/, /Line 3, Hex/);
    expect(await button(dialog, 'Import all').count()).toBe(0);
    // Select the corrected file.
    await selectFile(
      dialog,
      'filament.csv',
      'ID,Material,Colour,Hex\nF-A,PLA,Red,#ff0000\nF-B,PLA,Blue,#0000ff\n',
    );
    await expectText(dialog, /2 filaments will be added\./);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /2 filaments added/);
    await button(dialog, 'Done').click();
    await filamentOf(page, 'F-B').waitFor();
    // The import is also undone as a whole.
    await expectText(toastsOf(page), 'You added 2 filaments');
    await page.keyboard.press('Control+z');
    await Promise.all([waitForDetached(filamentOf(page, 'F-A')), waitForDetached(filamentOf(page, 'F-B'))]);
  });

  it('maps an unknown column and asks for the date order, also across a reload', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    await selectFile(dialog, 'stock.csv', 'Material,Color,Total,Gone,Opened\nHIPS,Ivory,750,200,4/3/26\n');
    await expectText(dialog, /ignored: Gone/, /could be 2026-03-04 or 2026-04-03/);
    await dialog.locator('summary').click();
    await dialog.getByLabel('Import “Gone” as').selectOption('usedMg');
    await expectText(dialog, /5 of 5 mapped/);
    await dialog.getByLabel('Date order').selectOption('mdy');
    await expectText(dialog, /550 g of 750 g/);
    await page.reload();
    await expectText(dialog, /550 g of 750 g/);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /1 spool added/);
  });

  it('imports orders without storing their file, and asks at once what they wait for', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    await selectFile(dialog, 'printers.csv', 'Maker,Model\nPrusa,XL\n');
    await expectText(dialog, /1 printer will be added/);
    expect(await countStoredFiles(page)).toBe(1);
    await selectFile(dialog, 'orders_export.csv', shopifyCsv({}, { Name: '#1002' }, { Name: '#1003' }));
    await expectText(dialog, /Recognised as a Shopify export/, /3 orders will be added/);
    await dialog.getByRole('checkbox', { name: 'Print #1003' }).uncheck();
    expect(await countStoredFiles(page)).toBe(0);
    await button(dialog, 'Import all').click();
    await waitForDetached(dialog);

    const questions = dialogOf(page, 'Questions about orders');
    await fill(questions, { Product: 'leaveOut' });
    await expectText(questions, /2 orders have no other lines/);
    await page.reload();
    await expectText(questions, '1 of 1 answered');
    await button(questions, 'Save answers').click();
    await waitForDetached(questions);
    await expectText(page.getByRole('main'), '0 open');
  });

  it('asks which sheet of a workbook to import', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    const sheets = [
      {
        name: 'Machines',
        rows: [
          ['Maker', 'Model'],
          ['Prusa', 'XL'],
        ],
      },
      {
        name: 'Stock',
        rows: [['Stock'], [], ['Material', 'Colour', 'Weight', 'Left'], ['PA', 'Jade', 1, 2.5]],
      },
    ];
    await selectFile(dialog, 'shop.xlsx', Buffer.from(await writeXlsx({ sheets })));
    await expectText(dialog, /Choose a sheet/);
    await dialog.getByLabel('Sheet').selectOption('Machines');
    await expectText(dialog, /1 printer will be added/);
    await dialog.getByLabel('Sheet').selectOption('Stock');
    await expectText(dialog, /Line 4/, /really left/);
    await dialog.getByLabel('These weights are right').check();
    await expectText(dialog, /PA Jade/);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /1 spool added/);
  });

  it('lets the user choose the type of an ambiguous file', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    await selectFile(dialog, 'notes.csv', 'ID,Note\nMK4S-1,Said so\n');
    await expectText(dialog, /Detected automatically/);
    await dialog.getByLabel('File type').selectOption('printers');
    await expectText(dialog, /1 printer will be updated\./);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /1 printer updated/);
  });
});

describe('unsupported files', () => {
  it.each([
    ['an empty file', 'empty.csv', '', /The file is empty/],
    ['a picture', 'photo.png', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 1]), /not a text file/],
    ['half a workbook', 'book.xlsx', Buffer.from([0x50, 0x4b, 3, 4]), /workbook is damaged/],
    ['a letter', 'letter.txt', 'Dear Ada,\nhow are you?\n', /No known columns/],
    ['half a file', 'half.json', '{"spools":[{', /damaged/],
    ['too much', 'log.csv', 'x'.repeat(5 * 1024 * 1024), /the limit is 4 MB/],
    ['too many rows', 'rows.csv', `Maker,Model\n${'Prusa,MK4S\n'.repeat(1_001)}`, /parts of 1000 rows/],
  ])('shows an error for %s', async (_what, name, content, message) => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    await selectFile(dialog, name, content);
    await expectText(dialog, message);
    expect(await button(dialog, 'Import all').count()).toBe(0);
  });
});

describe('third-party formats', () => {
  it('imports a Spoolman export', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page, 'Filament');
    const vendor = { id: 1, name: 'Prusament' };
    const filament = { id: 3, name: 'Orange', material: 'PETG', density: 1.27, diameter: 1.75, weight: 1000 };
    const spool = { id: 7, initial_weight: 1000, used_weight: 200, filament: { ...filament, vendor } };
    await selectFile(dialog, 'spools.json', JSON.stringify([spool]));
    await expectText(dialog, /2 records will be added/, /S-SM-7/);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /2 records added/);
    await button(dialog, 'Done').click();
    await expectText(spoolOf(page, 'S-SM-7'), /800 g/);
  });

  it('imports a legacy state file', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openImport(page);
    const state = { printers: { OLD: { company: 'Anet', model: 'A8' } }, filaments: {}, print_jobs: {} };
    await selectFile(dialog, 'state_node_5001.json', JSON.stringify(state));
    await expectText(dialog, /1 record will be added/, /Anet A8/);
    await button(dialog, 'Import all').click();
    await expectText(dialog, /1 record added/);
  });
});

it('keeps the selected file across a crash and a new window until the dialog is closed', async () => {
  const { ui } = fixture();
  const page = await ui.open(1);
  const dialog = await openImport(page);
  await selectFile(dialog, 'left.csv', 'Maker,Model\nVoron,Trident\n');
  await expectText(dialog, /1 printer will be added\./);
  await expect.poll(() => storedFileNames(page)).toContain('left.csv');
  const crashed = await ui.crash(page);
  await expectText(dialogOf(crashed, 'Import'), /left\.csv/, /1 printer will be added\./);
  const next = await ui.reopen(crashed);
  const again = dialogOf(next, 'Import');
  await expectText(again, /left\.csv/, /1 printer will be added\./);
  await button(again.locator('footer'), 'Close').click();
  await waitForDetached(again);
  const fresh = await openImport(next);
  expect(await fresh.getByText('left.csv').count()).toBe(0);
  await button(fresh.locator('footer'), 'Close').click();
});

it('applies an interrupted import exactly once when retried', async () => {
  const { shop, ui } = fixture();
  const page = await ui.open(3);
  const dialog = await openImport(page);
  await selectFile(dialog, 'many.csv', `Maker,Model\n${'Bambu Lab,X1C\n'.repeat(300)}`);
  await expectText(dialog, /300 printers will be added\./);
  // With two of three nodes down, the import cannot commit.
  await Promise.all([shop.kill(1), shop.kill(2)]);
  await button(dialog, 'Import all').click();
  await expectText(dialog, /Nothing was imported|could not be confirmed/);
  await Promise.all([shop.start(1), shop.start(2)]);
  await expect
    .poll(
      async () => {
        // A busy button may become Done before it is pressed.
        const again = dialog
          .getByRole('button', { name: /^(Import all|Check again)$/ })
          .and(page.locator(':not([aria-busy=true])'));
        if ((await again.count()) > 0) await again.click();
        return dialog.innerText();
      },
      { timeout: 60_000, interval: 1_500 },
    )
    .toMatch(/was imported\.|Imported: 300 printers added/);
  await button(dialog, 'Done').click();
  await expectText(page.getByRole('main'), /Bambu Lab X1C/);
  // The screen does not render all 300 at once, so check the export.
  const csv = await (await fetchAsOwner(`${shop.url(3)}/api/v2/export/printers`)).text();
  expect(csv.match(/,Bambu Lab,X1C,/g)).toHaveLength(300);
  // The entries span several pages but still form one row.
  await goTo(page, 'Activity');
  await expectText(page.getByRole('main'), /added 300 printers/);
});

it('exports records that re-import without changes', async () => {
  const page = await fixture().ui.open(1);
  const download = async (press: () => Promise<void>) => {
    const [file] = await Promise.all([page.waitForEvent('download'), press()]);
    return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
  };
  await goTo(page, 'Filament');
  const spools = await download(() => fromMenu(page, 'Export spools as CSV'));
  expect(spools.name).toBe('spools.csv');
  expect(spools.text).toMatch(/^\uFEFFID,Filament,Maker/);
  const filament = await download(() => fromMenu(page, 'Export filament as CSV'));
  expect(filament).toMatchObject({ name: 'filament.csv' });
  await goTo(page, 'Jobs');
  expect((await page.getByRole('button', { name: 'Import…' }).count()) > 0).toBe(true);
  await goTo(page, 'Printers');
  const printers = await download(() => fromMenu(page, 'Export as CSV'));
  expect(printers.text).toContain('V-24,Voron,2.4');
  await openSettings(page, 'backups');
  const all = await download(() => button(page, 'Export everything (JSON)').click());
  expect(all.name).toBe('printraft.json');
  expect((JSON.parse(all.text) as { format: string }).format).toBe('printraft-export');
  const dialog = await openImport(page, 'Filament');
  await selectFile(dialog, 'spools.csv', spools.text);
  await expectText(dialog, /Already up to date/);
});

it('imports a full export in parts, regardless of history size', async () => {
  const spools = Array.from({ length: 1_100 }, (_, n) => ({
    type: 'spool.create' as const,
    id: `Kept-${n}`,
    totalMg: 1_000_000,
    remainingMg: 1_000 + n,
    filament: { id: 'Kept' },
  }));
  const lost = shopOf([{ type: 'filament.create', id: 'Kept', material: 'ASA', colour: 'Teal' }, ...spools]);
  const past = JSON.stringify({ note: 'x'.repeat(MAX_FILE_BYTES) });
  const text = [...exportShop(lost)].join('').replace('"activity":[', `$&\n${past},`);
  const dialog = await openImport(await fixture().ui.open(1));
  await selectFile(dialog, 'printraft.json', text);
  await expectText(dialog, /996 records will be added\. 105 more records/, /activity are not imported/);
  await button(dialog, 'Import this part').click();
  await expectText(dialog, /105 records will be added, 996 records are unchanged\./);
  await button(dialog, 'Import all').click();
  await expectText(dialog, /Imported: 105 records added\./);
});
