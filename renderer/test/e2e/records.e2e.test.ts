import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  fieldOf,
  fill,
  waitForDetached,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  expectFieldError,
  expectText,
  spoolOf,
  submit,
  toastsOf,
  openPanel,
} from '../support/pages.ts';

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
    { type: 'printer.create', id: 'OLD-1', maker: 'Anet', model: 'A8', note: '' },
    { type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL', note: '' },
    {
      type: 'spool.create',
      id: 'S-BLACK',
      filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
      note: '',
    },
    {
      type: 'spool.create',
      id: 'S-WHITE',
      filament: { product: { maker: 'Polymaker', material: 'PLA', colour: 'Cotton White', hex: '#f5f1e6' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
      note: '',
    },
  ],
  { workstations: 2 },
);

describe('creating records', () => {
  it('shows a new printer on another workstation without a reload', async () => {
    const { ui } = fixture();
    const [page, otherPage] = await Promise.all([ui.open(1), ui.open(2)]);
    await printerOf(otherPage, 'MK4S-1').waitFor();
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, { Manufacturer: 'Voron', Model: '2.4 350', ID: 'Voron-24', Note: 'Enclosed' });
    await submit(dialog, 'Add printer');
    await printerOf(page, 'Voron-24').waitFor();
    await expectText(printerOf(otherPage, 'Voron-24'), /Voron 2\.4 350/, /Enclosed/);
  });

  it('names a printer after its model', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, { Manufacturer: 'Creality', Model: 'K1 Max' });
    await submit(dialog, 'Add printer');
    await expectText(page.getByRole('main'), /Creality K1 Max/);
    await printerOf(page, 'K1 Max').waitFor();
  });

  it('shows a printer’s new name on another workstation', async () => {
    const { ui } = fixture();
    const [page, otherPage] = await Promise.all([ui.open(1), ui.open(2)]);
    const added = await openByButton(page, 'Add printer', 'Add printer');
    await fill(added, { Manufacturer: 'Prusa', Model: 'XL', Name: 'David' });
    await submit(added, 'Add printer');
    const edited = await openByMenu(printerOf(page, 'David'), 'David', 'Edit', 'Edit printer David');
    await fill(edited, { Name: 'Goliath' });
    await submit(edited, 'Save');
    await expectText(printerOf(otherPage, 'Goliath'), /Goliath/, /Prusa XL/);
    await goTo(otherPage, 'Activity');
    await expectText(otherPage.getByRole('main'), /added printer Goliath/);
  });

  it('adds a spool of a new filament, and another of the same', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    const first = await openByButton(page.locator('header.screen-head'), 'Add spool', 'Add spool');
    await fill(first, {
      Manufacturer: 'eSun',
      Material: 'ABS',
      Colour: 'Fire Engine Red',
      'Hex colour': '#C1121F',
      'Price per spool': '19.90',
    });
    await submit(first, 'Add spool');
    const card = page.getByRole('article').filter({ hasText: 'Fire Engine Red' });
    await expectText(card, /eSun ABS/);

    const spool = await openByButton(card, 'Add spool', 'Add spool');
    await expectText(fieldOf(spool, 'Filament'), 'Fire Engine Red');
    expect(await fieldOf(spool, 'Price per spool').inputValue()).toBe('19.90');
    await fill(spool, { 'Initial weight (g)': '1000', 'Remaining (g)': '412,5', ID: 'S-RED' });
    await submit(spool, 'Add spool');
    await expectText(spoolOf(page, 'S-RED'), /413 g of 1000 g/);

    const weigh = await openByButton(spoolOf(page, 'S-RED'), 'Weigh', /^Weigh spool /);
    await fill(weigh, { 'Remaining (g)': '80' });
    await submit(weigh, 'Save weight');
    await expectText(spoolOf(page, 'S-RED'), /80 g of 1000 g/, /Low/);
  });

  it('adds a delivery of several colours from one form', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    const dialog = await openByButton(page.locator('header.screen-head'), 'Add spool', 'Add spool');
    await fill(dialog, { Manufacturer: 'Polymaker', Material: 'PETG', Colour: 'Lime', Quantity: '3' });
    await dialog.getByLabel('Add another').check();
    await button(dialog, 'Add spool').click();
    await expect.poll(() => fieldOf(dialog, 'Colour').inputValue()).toBe('');
    await dialog.getByLabel('Add another').uncheck();
    await fill(dialog, { Colour: 'Teal', ID: 'S-TEAL' });
    await submit(dialog, 'Add spool');
    const card = page.getByRole('article').filter({ has: spoolOf(page, 'S-TEAL') });
    await expectText(card, /Teal/, /Polymaker PETG/);
  });
});

describe('jobs', () => {
  it('creates, edits, starts and finishes a job and deducts its filament', async () => {
    const { ui } = fixture();
    const [page, wall] = await Promise.all([ui.open(1), ui.open(2)]);
    await goTo(page, 'Jobs');
    const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
    await fill(dialog, {
      File: 'bracket-v3.gcode',
      Printer: 'MK4S-1',
      Spool: 'S-BLACK',
      'Filament needed (g)': '120.5',
      ID: 'J-LIFE',
    });
    await submit(dialog, 'Create job');
    await expectText(jobOf(page, 'J-LIFE'), /MK4S-1/, /bracket-v3\.gcode/, /121 g/);

    const edit = await openByMenu(
      jobOf(page, 'J-LIFE'),
      'bracket-v3.gcode',
      'Edit',
      'Edit job bracket-v3.gcode',
    );
    await fill(edit, { Note: 'for Ada' });
    await submit(edit, 'Save');
    await expectText(jobOf(page, 'J-LIFE'), /for Ada/);

    await button(await openPanel(wall, 'MK4S-1'), 'Start').click();
    await expectText(printerOf(wall, 'MK4S-1'), /Printing/);
    await expectText(jobOf(page, 'J-LIFE'), /Printing/);

    await button(jobOf(page, 'J-LIFE'), 'Finish').click();
    await expectText(jobOf(page, 'J-LIFE'), /Done/);
    await expectText(printerOf(wall, 'MK4S-1'), /Plate to clear/);
    await button(printerOf(wall, 'MK4S-1'), 'Plate is clear').click();
    await expectText(printerOf(wall, 'MK4S-1'), /Idle/);
    await goTo(wall, 'Filament');
    await expectText(spoolOf(wall, 'S-BLACK'), /880 g of 1000 g/);
  });

  it('confirms cancellation and releases the reservation', async () => {
    const page = await fixture().ui.open(1);
    const panel = await openPanel(page, 'XL-1');
    const dialog = await openByButton(panel, 'New job', 'New job');
    expect(await fieldOf(dialog, 'Printer').inputValue()).toBe('XL-1');
    await fill(dialog, { File: 'vase.gcode', Spool: 'S-WHITE', 'Filament needed (g)': '300', ID: 'J-VASE' });
    await submit(dialog, 'Create job');
    await expectText(panel.getByRole('region', { name: 'Next' }), 'vase.gcode');
    await goTo(page, 'Jobs');
    const cancel = () =>
      openByMenu(jobOf(page, 'J-VASE'), 'vase.gcode', 'Cancel job', 'Cancel job vase.gcode?');
    const confirmation = await cancel();
    await button(confirmation.locator('footer'), 'Close').click();
    await waitForDetached(confirmation);
    await cancel();
    await submit(confirmation, 'Cancel job');
    await expectText(jobOf(page, 'J-VASE'), /Cancelled/);
    await goTo(page, 'Filament');
    await expectText(spoolOf(page, 'S-WHITE'), /1000 g of 1000 g/);
    expect(await spoolOf(page, 'S-WHITE').innerText()).not.toContain('reserved');
  });

  it('explains in the row why a job cannot start', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Jobs');
    for (const id of ['J-FIRST', 'J-SECOND']) {
      const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
      await fill(dialog, {
        File: `${id}.gcode`,
        Printer: 'XL-1',
        Spool: 'S-WHITE',
        'Filament needed (g)': '5',
        ID: id,
      });
      await submit(dialog, 'Create job');
    }
    await button(jobOf(page, 'J-FIRST'), 'Start').click();
    await expectText(jobOf(page, 'J-FIRST'), /Printing/);
    await expectText(jobOf(page, 'J-SECOND'), 'Waiting for XL-1');
    await waitForDetached(button(jobOf(page, 'J-SECOND'), 'Start'));
  });
});

describe('retiring', () => {
  it('hides a retired spool and filament by default', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    const dialog = await openByButton(page.locator('header.screen-head'), 'Add spool', 'Add spool');
    await fill(dialog, { Colour: 'Old Grey', ID: 'S-OLD' });
    await submit(dialog, 'Add spool');
    const card = page.getByRole('article').filter({ hasText: 'Old Grey' });
    await submit(
      await openByMenu(spoolOf(page, 'S-OLD'), 'S-OLD', 'Retire', /^Retire spool /),
      'Retire spool',
    );
    await waitForDetached(spoolOf(page, 'S-OLD'));
    const id = (await card.getAttribute('aria-label'))?.replace('Filament ', '') ?? '';
    await submit(await openByMenu(card, id, 'Retire', /^Retire filament /), 'Retire filament');
    await waitForDetached(card);
    await page.getByRole('checkbox', { name: 'Show retired' }).check();
    await expectText(spoolOf(page, 'S-OLD'), /Retired/);
  });

  it('refuses to retire a printer with open jobs', async () => {
    const page = await fixture().ui.open(1);
    const confirmation = await openByMenu(printerOf(page, 'XL-1'), 'XL-1', 'Retire', 'Retire printer XL-1?');
    await button(confirmation, 'Retire printer').click();
    await expectText(confirmation.getByRole('alert'), /Printer XL-1 still has jobs\./);
    await button(confirmation.locator('footer'), 'Close').click();
    await waitForDetached(confirmation);
    await printerOf(page, 'XL-1').waitFor();
  });

  it('can be undone, and removes the printer from the job form', async () => {
    const page = await fixture().ui.open(1);
    const retire = async () => {
      const confirmation = await openByMenu(
        printerOf(page, 'OLD-1'),
        'OLD-1',
        'Retire',
        'Retire printer OLD-1?',
      );
      await submit(confirmation, 'Retire printer');
      await waitForDetached(printerOf(page, 'OLD-1'));
    };
    await retire();
    await expectText(toastsOf(page), /You retired printer OLD-1/);
    await button(toastsOf(page), 'Undo').click();
    await printerOf(page, 'OLD-1').waitFor();
    await expectText(toastsOf(page), /You undid “retired printer OLD-1”/);
    await retire();
    await goTo(page, 'Jobs');
    const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
    const offered = await fieldOf(dialog, 'Printer').locator('option').allTextContents();
    expect(offered.some((text) => text.startsWith('XL-1'))).toBe(true);
    expect(offered.some((text) => text.startsWith('OLD-1'))).toBe(false);
  });
});

describe('refusals', () => {
  it('shows a duplicate id on the ID field and keeps the input', async () => {
    const page = await fixture().ui.open(1);
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, { Manufacturer: 'Prusa', Model: 'XL', ID: 'XL-1', Note: 'second' });
    await button(dialog, 'Add printer').click();
    await expectFieldError(dialog, 'ID', /There is already a printer with the ID XL-1\./);
    expect(await fieldOf(dialog, 'Note').inputValue()).toBe('second');
    await fill(dialog, { ID: 'XL-2' });
    await submit(dialog, 'Add printer');
    await expectText(printerOf(page, 'XL-2'), /second/);
  });

  it('shows insufficient filament on the weight field', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Jobs');
    const dialog = await openByButton(page.getByRole('main'), 'New job', 'New job');
    await fill(dialog, {
      File: 'big.gcode',
      Printer: 'XL-1',
      Spool: 'S-BLACK',
      'Filament needed (g)': '5000',
    });
    await button(dialog, 'Create job').click();
    await expectFieldError(dialog, 'Filament needed (g)', /5000 g needed/);
    expect(await fieldOf(dialog, 'File').inputValue()).toBe('big.gcode');
  });
});
