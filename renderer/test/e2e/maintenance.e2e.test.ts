/** Maintenance tasks, spool labels and the scanner. */
import { expect, it } from 'vitest';
import { printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  goTo,
  openByButton,
  printerOf,
  submit,
  todayRow,
  waitForDetached,
} from '../support/pages.ts';
import { scan } from '../support/scanner.ts';

const fixture = setupE2e([
  printer('P1'),
  printer('P2'),
  printer('P3', { model: 'XL' }),
  spool('S-0001'),
  spool('S-0002'),
  spool('nylon-u'),
  { type: 'spool.move', id: 'S-0001', printer: 'P1' },
  { type: 'task.create', printer: 'P1', name: 'Oil', everyHours: 1, usedSeconds: 7_200 },
]);
const get = async (path: string): Promise<unknown> =>
  (await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/${path}`)).json();

it('logs a due task from Today, and adds a preset to every printer of a model', async () => {
  const page = await fixture().ui.open(1);
  await expectText(printerOf(page, 'P1'), 'Maintenance due');
  expect(await get('tasks/M-0001')).toMatchObject({ due: true });
  await goTo(page, 'Today');
  const done = await openByButton(page, 'Mark as done: Oil', 'Oil on P1');
  await fill(done, { 'Note for the log': 'Y was dry' });
  await submit(done, 'Mark as done');
  await waitForDetached(todayRow(page, 'P1 Maintenance due'));

  await goTo(page, 'Printers');
  await page.getByRole('link', { name: 'P1', exact: true }).click();
  await expectText(page.getByRole('region', { name: 'Maintenance' }), 'Oil: Y was dry', '0 of 1 print hour');
  const form = await openByButton(page, 'Add task', 'Add maintenance task for P1');
  await fill(form, { Task: 'oil' });
  await button(form, 'Add task').click();
  await expectFieldError(form, 'Task', /already in use/);
  await fill(form, { Preset: 'nozzle', 'Add to': 'model' });
  await submit(form, 'Add task');
  expect(await get('tasks')).toMatchObject({
    items: [
      { due: false },
      { printer: 'P1', everyHours: 800 },
      { printer: 'P2', name: 'Replace the nozzle' },
    ],
  });
});

it('opens a scanned spool without running shortcuts, and loads it in place of another', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Filament');
  for (const [code, title] of [
    ['web+spoolman:s-1', 'Spool S-0001'],
    ['nylon-u', 'Spool nylon-u'],
    ['https://sunlu.example/?n', 'Spool not found'],
  ] as const) {
    await scan(page, code);
    await submit(dialogOf(page, title).locator('footer'), 'Close');
  }
  const search = page.getByRole('searchbox');
  await search.focus();
  await scan(page, 'S-0001');
  await dialogOf(page, 'Spool S-0001').waitFor();
  await scan(page, 'S-0002');
  const form = await openByButton(dialogOf(page, 'Spool S-0002'), 'Load or move', /^Move spool /);
  await fill(form, { 'Move to': 'P1/1' });
  await submit(form, 'Move');
  expect(await get('printers/P1')).toMatchObject({ loaded: ['S-0002'] });
  expect(await search.inputValue()).toBe('');
});

it('understands a scanner with a US layout on a German computer', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  const minus = { key: 'ß', code: 'Minus' };
  const plus = { key: 'Dead', code: 'Equal', modifiers: 8 };
  const colon = { key: 'Ö', code: 'Semicolon', modifiers: 8 };
  for (const [keys, title] of [
    [['S', minus, '0002'], 'Spool S-0002'],
    [['n', { key: 'z', code: 'KeyY' }, 'lon', minus, 'u'], 'Spool nylon-u'],
    [['web', plus, 'spoolman', colon, 's', minus, '1'], 'Spool S-0001'],
  ] as const) {
    await scan(page, ...keys);
    await submit(dialogOf(page, title).locator('footer'), 'Close');
  }
});

it('leaves an open form as it is when a spool is scanned', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Jobs');
  await scan(page, 'S-0001');
  const form = await openByButton(page, 'Weigh', /^Weigh spool /);
  const note = form.locator('[name=note]');
  await note.focus();
  await scan(page, 'S-0002');
  expect(await note.inputValue()).toBe('');
  await submit(form.locator('footer'), 'Close');
});

it('prints only the labels, on pages of the right size', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Filament');
  await button(page, 'All spools').click();
  for (const id of ['S-0001', 'S-0002', 'nylon-u'])
    await page.getByRole('checkbox', { name: `Select ${id}` }).check();
  const dialog = await openByButton(page, 'Print labels…', 'Print 3 labels');
  const pageSizesMm = async () => {
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    return [...pdf.matchAll(/MediaBox \[0 0 (\S+) (\S+)\]/g)].map(([, ...points]) =>
      points.map((length) => Math.round((Number(length) * 25.4) / 72)).join('x'),
    );
  };
  await fill(dialog, { 'Label stock': 'L7160', 'Start at label': '20' });
  expect(await pageSizesMm()).toEqual(['210x297', '210x297']);
  await fieldOf(dialog, 'Label stock').selectOption('DK11209');
  expect(await pageSizesMm()).toEqual(['62x29', '62x29', '62x29']);
});
