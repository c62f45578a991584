/** The Activity screen: filters, grouped entries and links to records. */
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  fill,
  waitForDetached,
  goTo,
  openByMenu,
  expectText,
  submit,
  toastsOf,
} from '../support/pages.ts';

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
    { type: 'printer.edit', id: 'MK4S-1', note: 'By the door' },
  ],
  { workstations: 3 },
);

const spools = (count: number) =>
  `Material,Colour,Total,Remaining,Lot\n${Array.from({ length: count }, (_, n) => `PLA,Red,1000,900,L${n}\n`).join('')}`;

describe('Activity screen', () => {
  it('groups an import into one expandable row', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    // With no filament yet, the empty state has the Import button.
    await button(page.getByRole('main'), 'Import…').click();
    const dialog = dialogOf(page, 'Import');
    await dialog
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'spools.csv', mimeType: 'text/csv', buffer: Buffer.from(spools(12)) });
    await button(dialog, 'Import all').click();
    await button(dialog, 'Done').click();
    await waitForDetached(dialog);
    await goTo(page, 'Activity');
    const line = page.getByRole('listitem', { name: /^Entries \d+ to \d+$/ });
    await expectText(line, /added 12 spools/);
    expect(await line.getByRole('listitem').count()).toBe(0);
    await line.getByText('added 12 spools').click();
    await expectText(line, /(added spool P[^]*){12}/);
  });

  it('undoes the whole group with one click', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Activity');
    const line = page.getByRole('listitem', { name: /^Entries / }).filter({ hasText: 'added 12 spools' });
    await button(line, 'Undo all').click();
    await expectText(toastsOf(page), 'You undid 12 changes');
    await waitForDetached(button(line, 'Undo all'));
    await goTo(page, 'Filament');
    await expectText(page.getByRole('main'), 'All filament is retired');
  });

  it('filters by type and time', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Activity');
    await page.getByLabel('Type', { exact: true }).selectOption({ label: 'Printers' });
    await page.getByLabel('Time', { exact: true }).selectOption({ label: 'Today' });
    await expectText(page.getByRole('main'), /edited printer MK4S-1: note set to By the door/);
    // The filtered list renders asynchronously.
    await waitForDetached(page.getByText('added 12 spools'));
  });

  it('lists membership changes', async () => {
    const page = await fixture().ui.open(2);
    await goTo(page, 'Computers');
    const name = 'Workstation 3';
    const card = page.getByRole('article', { name: `Computer ${name}`, exact: true });
    const rename = await openByMenu(card, name, 'Rename…', `Rename ${name}`);
    await fill(rename, { Name: 'Front desk' });
    await submit(rename, 'Rename');
    await goTo(page, 'Activity');
    await page.getByLabel('Type', { exact: true }).selectOption({ label: 'Computers' });
    await expectText(
      page.getByRole('main'),
      /Someone at Workstation 2 renamed a computer: Workstation 3 → Front desk/,
    );
  });

  it('links to the affected printer', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Activity');
    await page.getByRole('link', { name: 'MK4S-1', exact: true }).first().click();
    await expect.poll(() => page.url()).toMatch(/#\/printers\/MK4S-1$/);
  });
});
