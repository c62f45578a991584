/** Keyboard users keep their position when the focused element disappears. */
import type { Locator } from 'playwright-core';
import { describe, it } from 'vitest';
import { startJourney } from '../testing/journey.ts';
import { hasFocus } from '../testing/keyboard.ts';
import { button, gone, goTo, jobOf, openByMenu, printerOf, says, spoolOf, submit } from '../testing/pages.ts';

const spool = (id: string) =>
  ({
    type: 'spool.create',
    id,
    filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'White' } },
    totalMg: 1_000_000,
    remainingMg: 900_000,
  }) as const;
const job = (id: string) =>
  ({ type: 'job.create', id, file: `${id}.gcode`, material: 'PLA', weightMg: 1_000 }) as const;

const journey = startJourney([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
  ...['S-1', 'S-2', 'S-3'].map(spool),
  { type: 'spool.move', id: 'S-1', printer: 'MK4S-1', slot: 1 },
  ...['J-1', 'J-2'].map(job),
]);

async function enter(it: Locator): Promise<void> {
  await it.focus();
  await it.page().keyboard.press('Enter');
}

describe("focus", () => {
  it("follows a job that leaves the queue", async () => {
    const page = await journey().consoles.open(1);
    await goTo(page, 'Jobs');
    const row = jobOf(page, 'J-1');
    await enter(button(row, 'Start'));
    await says(row, 'Printing');
    await hasFocus(row);
    // On a busy machine the queue is recomputed slightly later.
    await gone(button(row, 'Start'));
    // Tabbing continues from the row.
    await page.keyboard.press('Tab');
    await hasFocus(button(row, 'Finish'));
  });

  it("stays on the printer card when its button disappears", async () => {
    const page = await journey().consoles.open(2);
    const card = printerOf(page, 'MK4S-1');
    await enter(button(card, 'Finish'));
    await says(card, 'Plate to clear');
    await hasFocus(card);
  });

  it("moves to the next row when another workstation removes the focused one", async () => {
    const { consoles } = journey();
    const page = await consoles.open(1);
    const there = await consoles.open(2);
    await goTo(page, 'Filament');
    await goTo(there, 'Filament');
    await button(spoolOf(page, 'S-2'), 'Weigh').focus();
    const ask = await openByMenu(spoolOf(there, 'S-2'), 'S-2', 'Retire', 'Retire spool S-2?');
    await submit(ask, 'Retire spool');
    await gone(spoolOf(page, 'S-2'));
    await hasFocus(spoolOf(page, 'S-3'));
  });
});
