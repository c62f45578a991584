import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, untilFocused } from '../support/keyboard.ts';
import {
  button,
  dialogOf,
  fill,
  waitForDetached,
  goTo,
  expectText,
  spoolOf,
  submit,
  toastOf,
  toastsOf,
} from '../support/pages.ts';

const spool = (id: string, colour: string, grams: number, location = '') =>
  ({
    type: 'spool.create',
    id,
    filament: { product: { maker: 'Prusament', material: 'PLA', colour } },
    totalMg: 1_000_000,
    remainingMg: grams * 1_000,
    location,
  }) as const;

const fixture = setupE2e(
  [
    spool('S-1', 'Azure', 900, 'Shelf A1'),
    spool('S-2', 'Azure', 300),
    spool('S-3', 'Azure', 600),
    spool('S-4', 'Black', 50),
    spool('S-10', 'Black', 700),
    { type: 'job.create', id: 'J-1', spool: 'S-10', file: 'bracket.gcode', weightMg: 10_000 },
  ],
  { workstations: 2 },
);

const list = (page: Page) => page.getByRole('table', { name: 'All spools', exact: true });
const checkboxOf = (page: Page, id: string) =>
  page.getByRole('checkbox', { name: `Select ${id}`, exact: true });
const bar = (page: Page) => page.getByRole('region', { name: 'Selected spools', exact: true });
const columnHeader = (page: Page, name: string) =>
  list(page).getByRole('columnheader', { name, exact: true });

/** Row ids in display order. */
const idsIn = (page: Page) =>
  list(page)
    .locator('tbody th a')
    .evaluateAll((links) => links.map((link) => link.getAttribute('href')?.split('/').at(-1)));

/** Sorting is deferred; `aria-sort` updates together with the rows. */
const sortedBy = (page: Page, name: string, direction: 'ascending' | 'descending') =>
  expect.poll(() => columnHeader(page, name).getAttribute('aria-sort')).toBe(direction);

async function openList(number: number): Promise<Page> {
  const page = await fixture().ui.open(number);
  await goTo(page, 'Filament');
  await button(page, 'All spools').click();
  await list(page).waitFor();
  return page;
}

describe('spool list', () => {
  let page: Page;
  beforeEach(async () => {
    page = await openList(1);
  });

  it('sorts by column from the keyboard and sets aria-sort', async () => {
    const id = columnHeader(page, 'ID').getByRole('button');
    await id.focus();
    await page.keyboard.press('Enter');
    await sortedBy(page, 'ID', 'ascending');
    expect(await idsIn(page)).toEqual(['S-1', 'S-2', 'S-3', 'S-4', 'S-10']);
    await page.keyboard.press('Enter');
    await sortedBy(page, 'ID', 'descending');
    expect(await idsIn(page)).toEqual(['S-10', 'S-4', 'S-3', 'S-2', 'S-1']);
    await columnHeader(page, 'Remaining').getByRole('button').click();
    await expect.poll(() => idsIn(page)).toEqual(['S-4', 'S-2', 'S-3', 'S-10', 'S-1']);
  });

  it('reverses the order on a second click before the first has rendered', async () => {
    await columnHeader(page, 'ID')
      .getByRole('button')
      .evaluate((sort: HTMLElement) => {
        sort.click();
        sort.click();
      });
    await sortedBy(page, 'ID', 'descending');
  });

  it('filters and searches, and offers a reset if nothing matches', async () => {
    const search = page.getByRole('searchbox', { name: 'Search filament' });
    await search.fill('azure');
    await expect.poll(() => idsIn(page)).toHaveLength(3);
    await expectText(page.getByRole('main'), '3 of 5 spools');
    await page.getByRole('checkbox', { name: 'Low stock only' }).check();
    await expectText(page.getByRole('main'), 'No results');
    await button(page, 'Show all spools').click();
    await expect.poll(() => idsIn(page)).toHaveLength(5);
    expect(await search.inputValue()).toBe('');
  });

  it('remains the active view after a reload', async () => {
    await page.reload();
    await goTo(page, 'Filament');
    await list(page).waitFor();
  });
});

describe('bulk actions', () => {
  it('moves spools selected by keyboard and replicates the change', async () => {
    const page = await openList(1);
    const otherPage = await openList(2);
    await columnHeader(page, 'ID').getByRole('button').click();
    await sortedBy(page, 'ID', 'ascending');
    await checkboxOf(page, 'S-1').focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('Shift+ArrowDown');
    await page.keyboard.press('Shift+ArrowDown');
    await expectText(bar(page), '3 selected');
    await button(bar(page), 'Move to…').press('Enter');
    const dialog = dialogOf(page, 'Move 3 spools');
    await dialog.waitFor();
    await expectText(dialog, 'Azure');
    await page.keyboard.type('Shelf C7');
    await page.keyboard.press('Enter');
    await waitForDetached(dialog);
    for (const id of ['S-1', 'S-2', 'S-3']) await expectText(spoolOf(otherPage, id), 'Shelf C7');
    expect(await spoolOf(otherPage, 'S-4').innerText()).not.toContain('Shelf C7');
    await expectText(bar(page), '3 selected');
    // One click undoes the whole bulk action.
    await button(toastOf(page, 'You moved 3 spools'), 'Undo').click();
    await expectText(spoolOf(otherPage, 'S-1'), 'Shelf A1');
    for (const id of ['S-1', 'S-2', 'S-3'])
      await expect.poll(() => spoolOf(otherPage, id).innerText()).not.toContain('Shelf C7');
    await expectText(toastsOf(page), 'You undid 3 changes');
  });

  it('refuses the whole batch, names the blocking spool and keeps the selection', async () => {
    const page = await openList(1);
    await page.getByRole('checkbox', { name: 'Select all shown' }).focus();
    await page.keyboard.press('ControlOrMeta+a');
    await expectText(bar(page), '5 selected');
    await button(bar(page), 'Retire…').click();
    const confirmation = dialogOf(page, 'Retire 5 spools?');
    await button(confirmation, 'Retire 5 spools').click();
    await expectText(confirmation.getByRole('alert'), /Spool P.+ still has jobs\./);
    await button(confirmation.locator('footer'), 'Close').click();
    await waitForDetached(confirmation);
    await expectText(bar(page), '5 selected');
    await checkboxOf(page, 'S-10').uncheck();
    await button(bar(page), 'Retire…').click();
    await submit(dialogOf(page, 'Retire 4 spools?'), 'Retire 4 spools');
    await expect.poll(() => idsIn(page)).toEqual(['S-10']);
    await expectText(bar(page), '4 selected', '4 hidden by filters');
    await button(bar(page), 'Restore').click();
    await expect.poll(() => idsIn(page)).toHaveLength(5);
  });

  it('edits a range selected with Shift', async () => {
    const page = await openList(1);
    await page.getByRole('searchbox', { name: 'Search filament' }).fill('azure');
    await expect.poll(() => idsIn(page)).toHaveLength(3);
    const [first = '', , last = ''] = await idsIn(page);
    await checkboxOf(page, first).click();
    await checkboxOf(page, last).click({ modifiers: ['Shift'] });
    await expectText(bar(page), '3 selected');
    await button(bar(page), 'Edit…').click();
    const dialog = dialogOf(page, 'Edit 3 spools');
    await fill(dialog, { Note: 'Dry before use' });
    await submit(dialog, 'Save');
    for (const id of ['S-1', 'S-2', 'S-3']) await expectText(spoolOf(page, id), 'Dry before use');
    await expectText(toastsOf(page), 'You edited 3 spools');
    await page.keyboard.press('ControlOrMeta+z');
    for (const id of ['S-1', 'S-2', 'S-3'])
      await expect.poll(() => spoolOf(page, id).innerText()).not.toContain('Dry before use');
    await expectText(toastsOf(page), 'You undid 3 changes');
  });

  it('shows a saving indicator on the affected rows', async () => {
    const page = await openList(1);
    await checkboxOf(page, 'S-1').check();
    await checkboxOf(page, 'S-3').check();
    await button(bar(page), 'Edit…').click();
    const dialog = dialogOf(page, 'Edit 2 spools');
    await fill(dialog, { Note: 'Last one' });
    const seen = await page.evaluateHandle(() => {
      const rows = new Set<string>();
      new MutationObserver(() => {
        for (const saving of document.querySelectorAll('tr .saving'))
          rows.add(saving.closest('tr')?.getAttribute('aria-label') ?? '');
      }).observe(document.body, { childList: true, subtree: true });
      return rows;
    });
    await submit(dialog, 'Save');
    for (const id of ['S-1', 'S-3']) await expectText(spoolOf(page, id), 'Last one');
    expect(await seen.evaluate((rows) => [...rows].sort())).toEqual(['Spool S-1', 'Spool S-3']);
    expect(await spoolOf(page, 'S-1').locator('.saving').count()).toBe(0);
  });

  it('weighs spools one by one and keeps invalid input for correction', async () => {
    const page = await openList(1);
    await page.getByRole('searchbox', { name: 'Search filament' }).fill('black');
    await expect.poll(() => idsIn(page)).toHaveLength(2);
    const [first = '', second = ''] = await idsIn(page);
    await page.getByRole('checkbox', { name: 'Select all shown' }).check();
    await button(bar(page), 'Weigh one by one…').click();
    const dialog = dialogOf(page, 'Weigh spools');
    await expectText(dialog, 'PLA Black', '1 of 2');
    await page.keyboard.type('abc');
    await page.keyboard.press('Enter');
    await expectText(dialog.getByRole('alert'), 'Enter a number like 12.5');
    const field = dialog.getByRole('textbox', { name: 'Remaining (g)' });
    expect(await field.inputValue()).toBe('abc');
    await field.fill('1,000');
    await page.keyboard.press('Enter');
    await expectText(dialog.getByRole('alert'), 'Do you mean');
    await field.fill('412,5');
    await page.keyboard.press('Enter');
    await expectText(dialog, '2 of 2', /PLA Black.*: 412\.5 g left\./);
    // The focus moves shortly after the text appears.
    await hasFocus(field);
    await page.keyboard.type('88');
    await page.keyboard.press('Enter');
    await expectText(dialog, '2 spools weighed.');
    await untilFocused(page, 'Close');
    await page.keyboard.press('Enter');
    await waitForDetached(dialog);
    await expectText(spoolOf(page, first), '413 g of 1000 g');
    await expectText(spoolOf(page, second), '88 g of 1000 g', 'Low');
  });
});
