import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  countSubmissions,
  fieldOf,
  filamentOf,
  fill,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  expectFieldError,
  spoolOf,
  submit,
} from '../support/pages.ts';
import { fetchRecords } from '../support/rest-records.ts';

const fixture = setupE2e([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
  { type: 'filament.create', id: 'F-1', maker: 'eSun', material: 'PLA', colour: 'Red', hex: null },
  {
    type: 'spool.create',
    id: 'S-1',
    filament: { id: 'F-1' },
    totalMg: 1_000_000,
    remainingMg: 500_000,
    note: '',
  },
  {
    type: 'job.create',
    id: 'J-1',
    printer: 'MK4S-1',
    spool: 'S-1',
    file: 'a.gcode',
    weightMg: 5_000,
    note: '',
  },
]);

/** A few cases of each kind. The schema unit tests cover the rules exhaustively. */
const empty = ['', /Fill this in/] as const;
const control = ['a\u0007b', /Type this again: it has hidden characters/] as const;
const bidiOverride = ['a\u202eb', /Type this again: it has hidden characters/] as const;
const tooLong = (limit: number) => ['x'.repeat(limit + 1), `Shorten this to ${limit} characters`] as const;
const id = [['__proto__', /uses this word itself/], control, tooLong(64)] as const;
const name = [empty, tooLong(80), bidiOverride] as const;
const note = [tooLong(500), control] as const;
const notANumber = ['-1', '1e308', 'NaN'].map((text) => [text, /Enter a number like 12.5/] as const);
const tooHeavy = ['9'.repeat(400), /Enter 100 kg or less/] as const;
const grams = [...notANumber, tooHeavy, empty] as const;
const slots = [
  ['', /Fill this in/],
  ['none', /Enter a number like 3/],
  ['65', /Enter 64 or less/],
] as const;
const nozzles = [
  ['0.4 and 0.6', /Enter numbers/],
  ['0.4, 9', /Enter 5 mm or less/],
] as const;
const copies = [
  ['', /Fill this in/],
  ['0', /Enter 1 or more/],
  ['1.5', /Enter a whole number/],
] as const;
const material = [['', /Fill this in/]] as const;
const measure = [
  ['wide', /Enter a number like 3/],
  ['1.5', /Enter a whole number/],
  ['0', /Enter 1 or more/],
] as const;
const tags = [
  tooLong(40),
  control,
  [Array.from({ length: 21 }, (_, n) => `t${n}`).join(','), /List no more than 20/],
] as const;
const count = [
  ['0', /Enter 1 or more\./],
  ['501', /Enter 500 or less/],
] as const;
const ambiguous = ['1,000', /Do you mean 1000 or 1\.0/] as const;
const colourValue = ['red', '#12345'].map((text) => [text, /Enter a colour/] as const);

type InvalidCases = readonly (readonly [value: string, reason: string | RegExp])[];
type Form = Readonly<{
  open: (page: Page) => Promise<Locator>;
  submit: string;
  /** Valid values for the fields not under test. */
  good: Readonly<Record<string, string>>;
  bad: Readonly<Record<string, InvalidCases>>;
}>;

const main = (page: Page) => page.getByRole('main');
const head = (page: Page) => page.locator('header.screen-head');
const on = async (page: Page, screen: 'Filament' | 'Jobs') => {
  await goTo(page, screen);
  return page;
};

const FORMS: Readonly<Record<string, Form>> = {
  'Add printer': {
    open: (page) => openByButton(page, 'Add printer', 'Add printer'),
    submit: 'Add printer',
    good: {
      Manufacturer: 'Prusa',
      Model: 'XL',
      ID: 'XL-1',
      Note: '',
      'Spool slots': '1',
      'Nozzles (mm)': '',
    },
    bad: {
      Manufacturer: name,
      Model: name,
      ID: id,
      Note: note,
      'Spool slots': slots,
      'Nozzles (mm)': nozzles,
      'Build plate': [tooLong(40), bidiOverride],
      'Width (mm)': measure,
      Materials: [tooLong(40)],
      Tags: tags,
      Group: [tooLong(40), control],
    },
  },
  'Edit printer': {
    open: (page) => openByMenu(printerOf(page, 'MK4S-1'), 'MK4S-1', 'Edit', 'Edit printer MK4S-1'),
    submit: 'Save',
    good: { Manufacturer: 'Prusa', Model: 'MK4', Note: '' },
    bad: { Manufacturer: name, Model: name, Note: note },
  },
  'Edit filament': {
    open: async (page) =>
      openByMenu(filamentOf(await on(page, 'Filament'), 'F-1'), 'F-1', 'Edit', /^Edit filament /),
    submit: 'Save',
    good: { Manufacturer: 'eSun', Colour: 'Blue', 'Hex colour': '' },
    bad: {
      Manufacturer: [tooLong(80), control],
      Colour: name,
      'Hex colour': colourValue,
      'Empty spool (g)': [...notANumber, tooHeavy, ambiguous],
      'Article number': [tooLong(80)],
      'Price per spool': [['free', /Enter a number like 24\.90/]],
      'Bed (°C)': [['601', /Enter 600 or less/]],
      'Additional colours': [['#fff', /Enter a colour like #1a2b3c/]],
    },
  },
  'Add spool': {
    open: async (page) => openByButton(head(await on(page, 'Filament')), 'Add spool', 'Add spool'),
    submit: 'Add spool',
    good: {
      Filament: 'F-1',
      'Initial weight (g)': '1000',
      'Remaining (g)': '',
      ID: '',
      Note: '',
      Quantity: '1',
    },
    bad: {
      'Initial weight (g)': [...grams, ['0', /Enter more than 0/]],
      'Remaining (g)': [...notANumber, tooHeavy, ambiguous],
      Lot: [tooLong(80), control],
      Location: [tooLong(80)],
      Quantity: count,
      ID: id,
      Note: note,
    },
  },
  'Add spool of a new filament': {
    open: async (page) => openByButton(head(await on(page, 'Filament')), 'Add spool', 'Add spool'),
    submit: 'Add spool',
    good: { Manufacturer: 'eSun', Material: 'PLA', Colour: 'Blue' },
    bad: { Manufacturer: [tooLong(80), bidiOverride], Material: [empty, tooLong(40)], Colour: name },
  },
  'Move spool': {
    open: async (page) =>
      openByMenu(spoolOf(await on(page, 'Filament'), 'S-1'), 'S-1', 'Move…', /^Move spool /),
    submit: 'Move',
    good: { Location: '' },
    bad: { Location: [tooLong(80), control, bidiOverride] },
  },
  'Edit spool': {
    open: async (page) =>
      openByMenu(spoolOf(await on(page, 'Filament'), 'S-1'), 'S-1', 'Edit', /^Edit spool /),
    submit: 'Save',
    good: { Note: '' },
    bad: { Note: note },
  },
  'Weigh spool': {
    open: async (page) => openByButton(spoolOf(await on(page, 'Filament'), 'S-1'), 'Weigh', /^Weigh spool /),
    submit: 'Save weight',
    good: { 'Remaining (g)': '400' },
    bad: { 'Remaining (g)': grams },
  },
  'New job': {
    open: async (page) => openByButton(main(await on(page, 'Jobs')), 'New job', 'New job'),
    submit: 'Create job',
    good: { File: 'b.gcode', Printer: 'MK4S-1', Spool: 'S-1', 'Filament needed (g)': '10', ID: '', Note: '' },
    bad: {
      File: [empty, tooLong(1024), control],
      'Filament needed (g)': [...grams, ['0', /Enter more than 0/]],
      ID: id,
      Note: note,
    },
  },
  'New job for any spool': {
    open: async (page) => openByButton(main(await on(page, 'Jobs')), 'New job', 'New job'),
    submit: 'Create job',
    good: {
      File: 'b.gcode',
      Printer: '',
      Spool: '',
      Material: 'PLA',
      'Filament needed (g)': '10',
      Copies: '2',
    },
    bad: {
      Material: material,
      Copies: copies,
      Customer: [tooLong(80), control],
      Tags: tags,
      'Print time': [['1 hour', /Enter hours and minutes, like 2:30/]],
      'Nozzle (mm)': [['0.4mm', /Enter a number like 0\.4/]],
      'Build plate': [tooLong(40)],
    },
  },
  'Edit job': {
    open: async (page) =>
      openByMenu(jobOf(await on(page, 'Jobs'), 'J-1'), 'a.gcode', 'Edit', 'Edit job a.gcode'),
    submit: 'Save',
    good: { File: 'b.gcode', Note: '' },
    bad: { File: [empty, tooLong(1024), control], Note: note },
  },
};

/** Submits with Enter, or with the button for fields where Enter does not submit. */
async function send(dialog: Locator, label: string, submit: string): Promise<void> {
  if (['Filament', 'Material', 'Printer', 'Spool'].includes(label)) await button(dialog, submit).click();
  else await fieldOf(dialog, label).press('Enter');
}

describe.each(Object.entries(FORMS))('%s', (_title, form) => {
  it('shows errors on invalid fields, keeps the input and sends nothing', async () => {
    const { shop, ui } = fixture();
    const before = await fetchRecords(shop, 1);
    const page = await ui.open(1);
    const dialog = await form.open(page);
    const sent = await countSubmissions(dialog);
    await fill(dialog, form.good);
    for (const [label, bad] of Object.entries(form.bad)) {
      for (const [value, message] of bad) {
        await fill(dialog, { [label]: value });
        await send(dialog, label, form.submit);
        await expectFieldError(dialog, label, message);
        expect(await fieldOf(dialog, label).inputValue()).toBe(value);
      }
      await fill(dialog, { [label]: form.good[label] ?? '' });
    }
    await expect.poll(() => dialog.locator('[aria-invalid=true]').count()).toBe(0);
    expect(await sent()).toBe(0);
    expect(await fetchRecords(shop, 1)).toBe(before);
  });
});

it('renders markup in names as plain text', async () => {
  const { ui } = fixture();
  const page = await ui.open(1);
  const dialog = await openByButton(page, 'Add printer', 'Add printer');
  const markup = '<img src=x onerror=alert(1)>';
  await fill(dialog, {
    Manufacturer: markup,
    Model: '{{7*7}} ${7*7}',
    ID: '<b>XSS</b>',
    Note: '"><script>alert(1)</script>',
  });
  const sent = await countSubmissions(dialog);
  await submit(dialog, 'Add printer');
  expect(await sent()).toBe(1);
  const card = printerOf(page, '<b>XSS</b>');
  await card.waitFor();
  expect(await card.innerText()).toContain(`${markup} {{7*7}} \${7*7}`);
  expect(await card.locator('img, script, b').count()).toBe(0);
});
