/** Form input must survive any failure before it is submitted. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { OpenDialog } from '../../store/ui-store.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  filamentOf,
  waitForDetached,
  goTo,
  jobOf,
  openByButton,
  openByMenu,
  printerOf,
  expectText,
  setField,
  submitButton,
  spoolOf,
  openSettings,
} from '../support/pages.ts';
import type { ScreenName } from '../support/pages.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { sha256 } from '#electron/files/library/testing/gcode.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';
import { dropFiles } from '../support/drop-files.ts';

const spool = (id: string, remainingMg: number) =>
  ({ type: 'spool.create', id, filament: { id: 'F-1' }, totalMg: 1_000_000, remainingMg, note: '' }) as const;

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
    { type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL', note: '', slots: 2 },
    { type: 'filament.create', id: 'F-1', maker: 'eSun', material: 'PLA', colour: 'Red', hex: null },
    { type: 'task.create', printer: 'XL-1', name: 'Oil' },
    spool('S-1', 500_000),
    spool('S-2', 400_000),
    spool('S-EMPTY', 0),
    {
      type: 'job.create',
      id: 'J-1',
      printer: 'XL-1',
      spool: 'S-1',
      file: 'a.gcode',
      weightMg: 50_000,
      note: '',
      copies: 2,
    },
    {
      type: 'job.create',
      id: 'J-2',
      printer: null,
      spool: 'S-2',
      file: 'b.gcode',
      weightMg: 5_000,
      note: '',
    },
    {
      type: 'job.create',
      id: 'J-3',
      printer: 'XL-1',
      spool: 'S-1',
      file: 'c.gcode',
      weightMg: 1_000,
      copies: 2,
    },
    { type: 'job.create', id: 'J-4', file: 'd.gcode', material: 'PLA', weightMg: 1_000, approval: 'pending' },
    { type: 'job.start', id: 'J-3' },
    { type: 'job.finish', id: 'J-3' },
    { type: 'job.start', id: 'J-1', cleared: true },
    {
      type: 'order.create',
      id: 'O-1',
      customer: 'Grace',
      externalId: '#1',
      lines: [{ sku: 'MUG', quantity: 1 }],
    },
  ],
  { workstations: 3 },
);

/** Opens a dialog for order O-1. */
async function openAfterReload(page: Page, form: string, name: string): Promise<Locator> {
  const ui = JSON.stringify({ state: { dialog: { form, id: 'O-1' } }, version: 1 });
  await page.evaluate((text) => sessionStorage.setItem('printraft.ui', text), ui);
  await page.reload();
  const dialog = page.getByRole('dialog', { name });
  await dialog.waitFor();
  return dialog;
}

type Fields = Readonly<Record<string, string>>;

/** Distinctive values, by field name. */
const INPUTS: Fields = {
  // Choosing a part would overwrite the other fields.
  part: '',
  maker: 'Creality',
  model: 'K1 <b>Max</b>',
  note: 'half a thought 🧵 שלום',
  plate: 'Smooth',
  tags: 'a, b',
  group: 'Cellar',
  materials: 'PLA, PETG',
  nozzlesUm: '0.25, 0.8',
  slots: '3',
  widthMm: '251',
  depthMm: '252',
  heightMm: '253',
  colour: 'Teal',
  hex: '#123456',
  moreHexes: '#654321',
  netMg: '750',
  emptyReelMg: '187.5',
  priceCents: '19.95',
  reorderBelowMg: '333',
  nozzleC: '231',
  bedC: '71',
  diameterUm: '2.85',
  densityMgPerCm3: '1.27',
  article: 'A-17',
  material: 'PETG',
  totalMg: '800',
  remainingMg: '412,5',
  grossMg: '612.5',
  location: 'Shelf Z9',
  lot: 'L-5',
  count: '2',
  openedAt: '2026-03-01T08:30',
  driedAt: '2026-03-02T09:45',
  dueAt: '2027-03-01',
  file: 'x'.repeat(300),
  customer: 'Ada',
  weightMg: '12.5',
  copies: '4',
  priority: '1',
  usedMg: '3,5',
  estimateSeconds: '2:45',
  nozzleUm: '0.6',
  filament: 'F-1',
  printer: 'XL-1',
  spool: 'S-2',
  to: '',
  id: '',
  used0: '7.5',
  weight: '88',
  label: 'For the cellar',
  parts: '',
  partsPerPlate: '1',
  badParts: '2',
  reason: 'Warped',
  declineReason: 'Too large',
  printerModel: 'XL',
  slicerModels: 'K1, K1C',
  preset: 'belts',
  everyHours: '120',
  everyDays: '14',
  scope: 'all',
  hourlyRateCents: '1.25',
  powerWatts: '140',
  usageFrom: 'prints',
  electricityCentsPerMwh: '0.31',
  markupPercent: '80',
  labourRateCents: '18',
  labourMinutes: '5',
  taxPercent: '19',
  businessName: 'North Prints',
  shopAddress: '1 Mill Lane\nLeeds',
  taxNumber: 'GB123',
  quoteTerms: 'Half in advance',
  setupCents: '7',
  discountCents: '2',
  shippingCents: '4',
  postageCents: '4.5',
  refundCents: '3',
  feeCents: '0.4',
  shopifyPercent: '3',
  shopifyPerOrder: '0.3',
  etsyPercent: '9',
  etsyPerOrder: '0.2',
  woocommercePercent: '2',
  woocommercePerOrder: '0.1',
  leadDays: '6',
  expiresAt: '2031-03-18',
  staggerSeconds: '45',
  failureLimit: '4',
  folder: 'Acme',
  addTags: 'spare',
  removeTags: 'draft',
  uses: '5',
  hours: '168',
  name: 'Cellar-PC',
};

type Form = Readonly<{
  open: (page: Page) => Promise<Locator>;
  title: string | RegExp;
  /** The workstation to open the form on, if it matters. */
  at?: number;
  /** Values that make the submission fail, by a shop refusal if possible. */
  refused: Fields;
  /** The expected error, or null if no input is refused. */
  expectedError: RegExp | null;
}>;

const screen = async (page: Page, name: ScreenName) => {
  await goTo(page, name);
  // The browser remembers the last view.
  if (name === 'Filament') await button(page, 'By filament').click();
  return page;
};
const head = async (page: Page) => (await screen(page, 'Filament')).locator('header.screen-head');
const jobs = async (page: Page) => (await screen(page, 'Jobs')).getByRole('main');
const duplicateId = /There is already a \w+ with the ID \S+/;

const job = async (page: Page, id: string) => jobOf(await screen(page, 'Jobs'), id);
const spoolRow = async (page: Page, id: string) => spoolOf(await screen(page, 'Filament'), id);

const workstation = async (page: Page, name: string) =>
  (await screen(page, 'Computers')).getByRole('article', { name: `Computer ${name}`, exact: true });

async function maintenance(page: Page): Promise<Locator> {
  await page.getByRole('link', { name: 'XL-1', exact: true }).click();
  return page.getByRole('region', { name: 'Maintenance' });
}

/** Selects two spools in the list and opens a bulk action. */
async function withTwoSpools(page: Page, action: string, title: string): Promise<Locator> {
  await screen(page, 'Filament');
  await button(page, 'All spools').click();
  for (const id of ['S-1', 'S-2'])
    await page.getByRole('checkbox', { name: `Select ${id}`, exact: true }).check();
  return openByButton(page.getByRole('region', { name: 'Selected spools', exact: true }), action, title);
}

/** Adds a file that does not name its material, and returns its row. */
async function fileRow(page: Page): Promise<Locator> {
  await dropFiles(await screen(page, 'Library'), samplePath('spacer.gcode'));
  return page.getByRole('row', { name: 'spacer', exact: true });
}

async function selectedFile(page: Page): Promise<Locator> {
  await (await fileRow(page)).getByRole('checkbox').check();
  return page.getByRole('region', { name: 'Selection' });
}

const SPACER = sha256(readFileSync(samplePath('spacer.gcode')));
const PRODUCT_INPUTS: Fields = {
  sku: 'SP-2',
  minimumStock: '6',
  aliases: 'S2, SP2',
};

/** Adds a product unless it exists, and returns its row. */
async function productRow(page: Page): Promise<Locator> {
  await (await fileRow(page)).waitFor();
  await page.evaluate(() => (location.hash = '#/products'));
  await page.getByRole('button', { name: 'New product' }).waitFor();
  const row = page.getByRole('row', { name: 'Spacer' });
  const parts = [{ fileId: SPACER, quantity: 1, material: 'PLA' }];
  if ((await row.count()) === 0)
    await seedAsOwner(fixture().shop.url(1), [{ type: 'product.create', sku: 'SP', name: 'Spacer', parts }]);
  return row;
}

/** Its ticks are for the models that wait at the moment. */
type MixForm = 'file.mix';
/** Confirmations and the import dialog have no text input. */
type FormsWithoutInput =
  | 'import'
  | 'product.listings'
  | 'printer.disconnect'
  | 'printer.importHistory'
  | 'printer.record'
  | `${string}.retire`
  | `part.${'merge' | 'approve' | 'revise' | 'scale'}`
  | 'spool.scan'
  | 'spools.label'
  | 'orders.pack'
  | `order.${'cancel' | 'quote' | 'slip'}`
  | `${'file' | 'files'}.delete`
  | 'member.remove'
  | 'shop.leave'
  | `recovery.${string}`;
/** The onboarding page, which the first-run tests cover. */
type OnboardingForm = 'shop.enter';
/** They contain a key, so they have no draft. */
type ConnectionForm = 'printer.connect' | 'printer.plug' | 'printers.create' | 'people.create';
/** They need parts that are ready or shipped. The test of shipping restores one of them. */
type ShippingForm = `order.${'ship' | 'postage' | 'return'}`;
/** The test of imported orders restores it. */
type AnswersForm = 'orders.answer';
/** They need a plate or a connected printer. The tests of the tasks restore one of them. */
type TaskForm =
  | `printer.${'clear' | 'release' | 'linkSpool' | 'loadSpools' | 'ejection' | 'refill'}`
  | 'spools.addReported';

/** They need a bought part, which would add a field to the product's forms. */
type BoughtForm = `bought.${'edit' | 'order' | 'receive'}`;

const BOUGHT_INPUTS = {
  name: 'Magnet',
  priceCents: '3.5',
  packSize: '0',
  stock: '7',
  reorderBelow: '5',
};

/** The type requires an entry for every form with fields. */
const FORMS: {
  [
    F in Exclude<
      OpenDialog['form'],
      | FormsWithoutInput
      | MixForm
      | OnboardingForm
      | ConnectionForm
      | AnswersForm
      | ShippingForm
      | TaskForm
      | BoughtForm
    >
  ]: Form;
} & Readonly<Record<string, Form>> = {
  'printer.create': {
    title: 'Add printer',
    open: (page) => openByButton(page, 'Add printer', 'Add printer'),
    refused: { id: 'MK4S-1' },
    expectedError: duplicateId,
  },
  'printer.edit': {
    title: 'Edit printer MK4S-1',
    open: (page) => openByMenu(printerOf(page, 'MK4S-1'), 'MK4S-1', 'Edit', 'Edit printer MK4S-1'),
    refused: { maker: '' },
    expectedError: /Fill this in/,
  },
  'file.edit': {
    title: 'Edit file',
    open: async (page) => openByMenu(await fileRow(page), 'spacer', 'Edit file', 'Edit file'),
    refused: { name: '' },
    expectedError: /Fill this in/,
  },
  'part.edit': {
    title: 'Rename',
    open: async (page) => openByMenu(await fileRow(page), 'spacer', 'Rename', 'Rename'),
    refused: { name: '' },
    expectedError: /Fill this in/,
  },
  'order.create': {
    title: 'New order',
    open: async (page) => openByButton(await selectedFile(page), 'New order', 'New order'),
    refused: {
      externalId: '#1',
      'linen1-quantity': '7',
      'linen1-colour': 'Teal',
      'linen1-priceCents': '2.5',
      'linen1-discountCents': '1',
      'linen1-material': 'PETG',
    },
    expectedError: /already in use/,
  },
  'order.edit': {
    title: 'Edit order #1',
    open: async (page) =>
      openByMenu((await screen(page, 'Orders')).getByRole('main'), '#1', 'Edit', 'Edit order #1'),
    refused: {
      externalId: '#2',
      'line1-quantity': '0',
      'line1-priceCents': '2.5',
      'line1-discountCents': '1',
    },
    expectedError: /or more/,
  },
  'order.decline': {
    title: 'Decline the order of Grace?',
    // Only a submitter's model offers it, so it is opened as after a reload.
    open: (page) => openAfterReload(page, 'order.decline', 'Decline the order of Grace?'),
    refused: {},
    expectedError: null,
  },
  'order.reject': {
    title: 'Reject parts for Grace',
    // Only an order with parts offers it.
    open: (page) => openAfterReload(page, 'order.reject', 'Reject parts for Grace'),
    refused: { badParts: '2' },
    expectedError: /0 or less/,
  },
  'order.refund': {
    title: 'Refund to Grace',
    open: (page) => openAfterReload(page, 'order.refund', 'Refund to Grace'),
    refused: { refundCents: '0' },
    expectedError: /Enter an amount/,
  },
  'product.create': {
    title: 'New product',
    open: async (page) => openByButton(await selectedFile(page), 'Make a product', 'New product'),
    refused: {
      ...PRODUCT_INPUTS,
      'linen1-quantity': '0',
      'linen1-material': 'PETG',
    },
    expectedError: /or more/,
  },
  'product.edit': {
    title: 'Edit Spacer',
    open: async (page) => openByMenu(await productRow(page), 'Spacer', 'Edit', 'Edit Spacer'),
    refused: { ...PRODUCT_INPUTS, 'line0-quantity': '0', 'line0-material': 'PETG' },
    expectedError: /or more/,
  },
  'part.count': {
    title: 'Count stock of spacer',
    async open(page) {
      await (await fileRow(page)).waitFor();
      await page.evaluate(() => (location.hash = '#/files/PT-0001'));
      return openByButton(page, 'Count…', 'Count stock of spacer');
    },
    refused: { 'PT-0001/': '2', 'PT-0001/PLA': '3', colour: 'Teal', stock: '-1' },
    expectedError: /Enter 0 or more/,
  },
  'bought.create': {
    title: 'New bought part',
    open: (page) => openAfterReload(page, 'bought.create', 'New bought part'),
    refused: BOUGHT_INPUTS,
    expectedError: /or more/,
  },
  'files.move': {
    title: 'Move 1 file',
    open: async (page) => openByButton(await selectedFile(page), 'Move to folder…', 'Move 1 file'),
    refused: { folder: 'x'.repeat(90) },
    expectedError: /Shorten this/,
  },
  'files.tag': {
    title: 'Tag 1 file',
    open: async (page) => openByButton(await selectedFile(page), 'Tag…', 'Tag 1 file'),
    refused: { addTags: 'x'.repeat(90) },
    expectedError: /Shorten this/,
  },
  'file.queue': {
    title: 'Queue spacer.gcode',
    open: async (page) => openByButton(await fileRow(page), 'Add to queue', 'Queue spacer.gcode'),
    refused: { 'plate1-tool0-material': 'x'.repeat(90) },
    expectedError: /Shorten this/,
  },
  'cost.settings': {
    open: async (page) => openByButton(await screen(page, 'Reports'), 'Cost settings', 'Cost settings'),
    title: 'Cost settings',
    refused: { currency: 'USD', hourlyRateCents: '-1' },
    expectedError: /or more/,
  },
  'price.correct': {
    open: async (page) => {
      const settings = await openByButton(await screen(page, 'Reports'), 'Cost settings', 'Cost settings');
      return openByButton(settings, 'Correct a price…', 'Correct a price');
    },
    title: 'Correct a price',
    refused: { price: '', wrong: '200', right: '20' },
    expectedError: /Choose/,
  },
  'orders.settings': {
    open: async (page) => {
      await openSettings(page, 'general');
      return openByButton(page, 'Order settings', 'Order settings');
    },
    title: 'Order settings',
    refused: { leadDays: '366' },
    expectedError: /Enter 365 or less/,
  },
  'shop.details': {
    open: async (page) => {
      await openSettings(page, 'general');
      return openByButton(page, 'Shop details', 'Shop details');
    },
    title: 'Shop details',
    refused: { taxNumber: '1'.repeat(61) },
    expectedError: /60/,
  },
  'dispatch.settings': {
    open: async (page) => {
      await openSettings(page, 'general');
      return openByButton(page, 'Auto-start settings', 'Auto-start settings');
    },
    title: 'Auto-start settings',
    refused: { failureLimit: '101' },
    expectedError: /Enter 100 or less/,
  },
  'task.create': {
    title: 'Add maintenance task for XL-1',
    open: async (page) => openByButton(await maintenance(page), 'Add task', 'Add maintenance task for XL-1'),
    refused: { note: 'x'.repeat(501) },
    expectedError: /Shorten this to 500/,
  },
  'task.edit': {
    title: 'Edit maintenance task',
    open: async (page) => openByMenu(await maintenance(page), 'Oil', 'Edit', 'Edit maintenance task'),
    refused: { note: 'x'.repeat(501) },
    expectedError: /Shorten this to 500/,
  },
  'task.complete': {
    title: 'Oil on XL-1',
    open: async (page) => openByButton(await maintenance(page), 'Mark as done: Oil', 'Oil on XL-1'),
    refused: { note: 'x'.repeat(501) },
    expectedError: /Shorten this to 500/,
  },
  'filament.edit': {
    title: /^Edit filament /,
    open: async (page) =>
      openByMenu(filamentOf(await screen(page, 'Filament'), 'F-1'), 'F-1', 'Edit', /^Edit filament /),
    refused: { hex: 'teal' },
    expectedError: /Enter a colour/,
  },
  'spool.create': {
    title: 'Add spool',
    open: async (page) => openByButton(await head(page), 'Add spool', 'Add spool'),
    refused: { id: 'S-1', count: '1' },
    expectedError: duplicateId,
  },
  'spool.edit': {
    title: /^Edit spool /,
    open: async (page) => openByMenu(await spoolRow(page, 'S-2'), 'S-2', 'Edit', /^Edit spool /),
    refused: { emptyReelMg: '1,000' },
    expectedError: /Do you mean 1000 or 1\.0/,
  },
  'spool.weigh': {
    title: /^Weigh spool /,
    open: async (page) => openByButton(await spoolRow(page, 'S-2'), 'Weigh', /^Weigh spool /),
    refused: { grossMg: '100' },
    expectedError: / weighs 187\.5 g when empty/,
  },
  'spool.move': {
    title: /^Move spool /,
    open: async (page) => openByMenu(await spoolRow(page, 'S-2'), 'S-2', 'Move…', /^Move spool /),
    refused: { location: 'x'.repeat(81) },
    expectedError: /Shorten this to 80/,
  },
  'job.repeat': {
    title: 'Print again',
    open: async (page) => openByMenu(await job(page, 'J-2'), 'b.gcode', 'Print again', 'Print again'),
    refused: { copies: '0' },
    expectedError: /Enter 1 or more/,
  },
  'job.create': {
    title: 'New job',
    open: async (page) => openByButton(await jobs(page), 'New job', 'New job'),
    refused: { id: 'J-1' },
    expectedError: duplicateId,
  },
  'job.create, of any spool': {
    title: 'New job',
    open: async (page) => openByButton(await jobs(page), 'New job', 'New job'),
    refused: { spool: '', material: 'PLA', colour: 'Red', id: 'J-1' },
    expectedError: duplicateId,
  },
  'job.edit': {
    title: 'Edit job b.gcode',
    open: async (page) => openByMenu(await job(page, 'J-2'), 'b.gcode', 'Edit', 'Edit job b.gcode'),
    refused: { weightMg: '5000' },
    expectedError: /g needed/,
  },
  'job.start': {
    title: 'Start b.gcode',
    open: async (page) =>
      openByMenu(await job(page, 'J-2'), 'b.gcode', 'Start with options…', 'Start b.gcode'),
    refused: { printer: 'XL-1', spool: 'S-2' },
    expectedError: null,
  },
  'job.finish': {
    title: 'Finish a.gcode on XL-1',
    open: (page) =>
      openByMenu(printerOf(page, 'XL-1'), 'XL-1', 'Finish with details…', 'Finish a.gcode on XL-1'),
    refused: { usedMg: '-1' },
    expectedError: /Enter a number like 12.5/,
  },
  'print.fail': {
    title: 'Failed print on XL-1',
    open: (page) => openByButton(printerOf(page, 'XL-1'), 'Failed…', 'Failed print on XL-1'),
    refused: { usedMg: '-1' },
    expectedError: /Enter a number like 12.5/,
  },
  'printer.changeSpool': {
    title: 'Spool for XL-1',
    open: async (page) => openByMenu(await job(page, 'J-1'), 'a.gcode', 'Change spool…', 'Spool for XL-1'),
    refused: { usedMg: '-1' },
    expectedError: /Enter a number like 12.5/,
  },
  'job.reject': {
    title: 'Reject parts of c.gcode',
    open: async (page) =>
      openByMenu(await job(page, 'J-3'), 'c.gcode', 'Reject parts…', 'Reject parts of c.gcode'),
    refused: { badParts: '2' },
    expectedError: /Only one part of c.gcode/,
  },
  'print.show': {
    title: 'c.gcode',
    async open(page) {
      await printerOf(page, 'XL-1').getByRole('link', { name: 'XL-1', exact: true }).click();
      await page.locator('.past-name', { hasText: 'c.gcode' }).first().click();
      const dialog = dialogOf(page, 'c.gcode');
      await dialog.waitFor();
      return dialog;
    },
    refused: { row0_usedMg: '-1', row0_spool: 'S-2', duration: '1:05', outcome: 'failed' },
    expectedError: /Enter a number like 12.5/,
  },
  'job.decline': {
    title: 'Decline job d.gcode?',
    open: async (page) => openByButton(await job(page, 'J-4'), 'Decline job', 'Decline job d.gcode?'),
    refused: {},
    expectedError: null,
  },
  'job.cancel': {
    title: 'Cancel job a.gcode?',
    open: async (page) => openByMenu(await job(page, 'J-1'), 'a.gcode', 'Cancel job', 'Cancel job a.gcode?'),
    refused: { used0: 'much' },
    expectedError: /Enter a number like 12.5/,
  },
  'spools.move': {
    title: 'Move 2 spools',
    open: (page) => withTwoSpools(page, 'Move to…', 'Move 2 spools'),
    refused: { location: 'x'.repeat(81) },
    expectedError: /Shorten this to 80/,
  },
  'spools.edit': {
    title: 'Edit 2 spools',
    open: (page) => withTwoSpools(page, 'Edit…', 'Edit 2 spools'),
    refused: { lot: 'x'.repeat(81) },
    expectedError: /Shorten this to 80/,
  },
  'spools.weigh': {
    title: 'Weigh spools',
    open: (page) => withTwoSpools(page, 'Weigh one by one…', 'Weigh spools'),
    refused: { weight: 'abc' },
    expectedError: /Enter a number like 12.5/,
  },
  'shop.invite': {
    title: 'Add a computer',
    open: async (page) => openByButton(await screen(page, 'Computers'), 'Add a computer', 'Add a computer'),
    refused: {},
    expectedError: null,
  },
  'member.rename': {
    title: 'Rename Workstation 2',
    open: async (page) =>
      openByMenu(
        await workstation(page, 'Workstation 2'),
        'Workstation 2',
        'Rename…',
        'Rename Workstation 2',
      ),
    refused: { name: 'Workstation 3' },
    expectedError: /Another computer is already named "Workstation 3"/,
  },
  'member.find': {
    title: 'Find Workstation 1',
    at: 2,
    async open(page) {
      await fixture().shop.kill(1);
      const card = await workstation(page, 'Workstation 1');
      await expectText(card, /Offline/);
      return openByMenu(card, 'Workstation 1', 'Find by address…', 'Find Workstation 1');
    },
    refused: { address: '127.0.0.1:9' },
    expectedError: /Workstation 1 is not responding at 127\.0\.0\.1:9\./,
  },
  'member.replace': {
    title: 'Replace Workstation 1',
    at: 3,
    open: async (page) =>
      openByMenu(
        await workstation(page, 'Workstation 1'),
        'Workstation 1',
        'Replace…',
        'Replace Workstation 1',
      ),
    // Any selection would be accepted.
    refused: {},
    expectedError: null,
  },
};

/** Returns all field values by name; checkboxes by label. */
const readFields = (dialog: Locator): Promise<Readonly<Record<string, string>>> =>
  dialog.evaluate((element) => {
    const fields = [
      ...element.querySelectorAll<HTMLInputElement | HTMLSelectElement>(
        'input, select, textarea.prose, button[name]',
      ),
    ];
    return Object.fromEntries(
      fields.map((field) => {
        const label = field.labels?.[0]?.textContent ?? field.ariaLabel ?? '';
        if (field.type === 'checkbox' || field.type === 'radio')
          return [label, String('checked' in field && field.checked)];
        return [field.name === '' ? label : field.name, field.value];
      }),
    );
  });

/** Fills every field, including those revealed by other fields. */
async function fillAll(dialog: Locator, refused: Fields): Promise<void> {
  const closed = dialog.locator('details:not([open]) > summary');
  while ((await closed.count()) > 0) await closed.first().click();
  for (const box of await dialog.getByRole('checkbox').all()) await box.click();
  const done = new Set<string>();
  // The picker that adds an order's lines keeps no value, and a connection has a key, so it has no draft.
  const names = () =>
    dialog
      .locator('[name]:not([type=radio], [name=add], [name=kind])')
      .evaluateAll((all) => all.map((item) => item.getAttribute('name') ?? ''));
  for (;;) {
    const name = (await names()).find((item) => !done.has(item));
    if (name === undefined) return;
    done.add(name);
    const value = refused[name] ?? INPUTS[name];
    const field = dialog.locator(`[name="${name}"]`);
    const isSelect = (await field.evaluate((element) => element.tagName)) === 'SELECT';
    // Workstation ids are random.
    if (isSelect && name === 'by')
      await field.selectOption((await field.locator('option').nth(1).getAttribute('value')) ?? '');
    else if (value === undefined) throw new Error(`nothing to type into ${name}`);
    else await setField(field, value);
  }
}

/** Waits for the dialog to show the given values, and returns it. */
async function expectRestored(
  page: Page,
  title: string | RegExp,
  values: Readonly<Record<string, string>>,
): Promise<Locator> {
  const dialog = dialogOf(page, title);
  await dialog.waitFor();
  await expect.poll(() => readFields(dialog), { timeout: UI_TIMEOUT_MS }).toEqual(values);
  return dialog;
}

/** One form of each screen, for a crash and a lost leader, which are slow and treat all forms alike. */
const SAMPLE = ['printer.create', 'filament.edit', 'job.create'] as const;

beforeEach(async () => {
  await fixture().shop.startAll();
  await fixture().shop.waitForLeader();
});
afterEach(async () => {
  await fixture().shop.startAll();
});

describe('every form', () => {
  it.each(Object.entries(FORMS))(
    '%s keeps its input through a refusal and a closed window',
    async (kind, { open, title, refused, expectedError, at = 1 }) => {
      const first = await fixture().ui.open(at);
      const filled = await open(first);
      await fillAll(filled, refused);
      const values = await readFields(filled);
      if (expectedError !== null) {
        await submitButton(filled).click();
        await expectText(filled, expectedError);
        expect(await readFields(filled)).toEqual(values);
      }

      let page = first;
      if (SAMPLE.some((sampleKind) => sampleKind === kind)) {
        page = await fixture().ui.crash(first);
        await expectRestored(page, title, values);
      }
      const opened = await fixture().ui.reopen(page);
      const dialog = await expectRestored(opened, title, values);

      // Closing the dialog discards the draft, like Cancel.
      await button(dialog, 'Close').first().click();
      await waitForDetached(dialog);
      await opened.reload();
      await opened.getByRole('navigation', { name: 'Screens' }).waitFor();
      expect(await opened.getByRole('dialog').count()).toBe(0);
    },
  );
});

describe('leader failure', () => {
  it.each(SAMPLE)('%s keeps its input', async (kind) => {
    const { shop, ui } = fixture();
    const leader = await shop.waitForLeader();
    const page = await ui.open(shop.numbers.find((number) => number !== leader) ?? 1);
    const dialog = await FORMS[kind].open(page);
    await fillAll(dialog, {});
    const values = await readFields(dialog);
    await shop.kill(leader);
    await shop.waitForLeader();
    await expectRestored(page, FORMS[kind].title, values);
  });
});

describe('two tabs', () => {
  it("keep separate drafts, and a closed tab's draft is offered in the same form", async () => {
    const { ui } = fixture();
    const first = await ui.open(1);
    const other = await ui.open(1);
    const abandoned = await FORMS['spool.edit'].open(first);
    await fillAll(abandoned, { note: 'typed in one' });
    const values = await readFields(abandoned);
    const active = await FORMS['printer.create'].open(other);
    await fillAll(active, { note: 'typed in the other' });
    await first.close();

    const otherValues = await readFields(active);
    expect(otherValues.note).toBe('typed in the other');
    await button(active.locator('footer'), 'Close').click();
    const reopened = await FORMS['spool.edit'].open(other);
    await expectText(reopened.locator('.unfinished'), /You have an unsaved draft/);
    expect((await readFields(reopened)).note).toBe('');
    await button(reopened, 'Restore draft').click();
    const dialog = await expectRestored(other, /^Edit spool /, values);

    await button(dialog.locator('footer'), 'Close').click();
    await waitForDetached(dialog);
    const fresh = await FORMS['spool.edit'].open(other);
    await expect.poll(() => fresh.locator('.unfinished').innerText()).toBe('');
  });
});
