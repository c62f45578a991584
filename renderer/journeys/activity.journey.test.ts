/** Who did what: filtered, opened where much was done with one click, and from there to the printer that it was done to. */
import { describe, expect, it } from 'vitest';
import { startJourney } from '../testing/journey.ts';
import { button, dialogOf, fill, gone, goTo, openByMenu, says, submit, toastsOf } from '../testing/pages.ts';

const journey = startJourney(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
    { type: 'printer.edit', id: 'MK4S-1', note: 'By the door' },
  ],
  { workstations: 1 },
);

const spools = (count: number) =>
  `Material,Colour,Total,Remaining,Lot\n${Array.from({ length: count }, (_, n) => `PLA,Red,1000,900,L${n}\n`).join('')}`;

describe('the activity screen', () => {
  it('tells an import as one line, which opens to every entry', async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Filament');
    // There is none yet, so that it is the screen itself that offers it.
    await button(page.getByRole('main'), 'Import…').click();
    const dialog = dialogOf(page, 'Import');
    await dialog
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'spools.csv', mimeType: 'text/csv', buffer: Buffer.from(spools(12)) });
    await button(dialog, 'Import all').click();
    await button(dialog, 'Done').click();
    await gone(dialog);
    await goTo(page, 'Activity');
    const line = page.getByRole('listitem', { name: /^Entries \d+ to \d+$/ });
    await says(line, /added 12 spools at once/);
    expect(await line.getByRole('listitem').count()).toBe(0);
    await line.getByText('added 12 spools at once').click();
    await says(line, /added spool S-0001/, /added spool S-0012/);
  });

  it('takes all of it back with one click', async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Activity');
    const line = page.getByRole('listitem', { name: /^Entries / }).filter({ hasText: 'added 12 spools' });
    await button(line, 'Undo all').click();
    await says(toastsOf(page), 'You undid 12 changes');
    await gone(button(line, 'Undo all'));
    await goTo(page, 'Filament');
    await says(page.getByRole('main'), 'All filament is retired');
  });

  it('lets through what was done in some time, by somebody, about something', async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Activity');
    await page.getByLabel('Type', { exact: true }).selectOption({ label: 'Printers' });
    await page.getByLabel('Time', { exact: true }).selectOption({ label: 'Today' });
    await says(page.getByRole('main'), /edited printer MK4S-1: note none → By the door/);
    // What is let through is drawn a moment after it was chosen.
    await gone(page.getByText('added 12 spools at once'));
  });

  it('tells who changed who belongs to the shop, too', async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Shop');
    const name = 'Workstation 3';
    const card = page.getByRole('article', { name: `Workstation ${name}`, exact: true });
    const rename = await openByMenu(card, name, 'Rename…', `Rename ${name}`);
    await fill(rename, { Name: 'Front desk' });
    await submit(rename, 'Rename');
    await goTo(page, 'Activity');
    await page.getByLabel('Type', { exact: true }).selectOption({ label: 'Workstations' });
    await says(
      page.getByRole('main'),
      /Someone at Workstation 2 renamed a workstation: Workstation 3 → Front desk/,
    );
  });

  it('leads to the printer that something was done to', async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Activity');
    await page.getByRole('link', { name: 'MK4S-1', exact: true }).first().click();
    await expect.poll(() => page.url()).toMatch(/#\/printers\/MK4S-1$/);
  });
});
