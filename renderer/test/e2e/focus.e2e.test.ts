/** Keyboard users keep their position when the focused element disappears. */
import type { Locator } from 'playwright-core';
import { describe, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus } from '../support/keyboard.ts';
import {
  button,
  waitForDetached,
  goTo,
  jobOf,
  openByMenu,
  printerOf,
  expectText,
  spoolOf,
  submit,
} from '../support/pages.ts';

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

const fixture = setupE2e(
  [
    { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
    ...['S-1', 'S-2', 'S-3'].map(spool),
    { type: 'spool.move', id: 'S-1', printer: 'MK4S-1', slot: 1 },
    ...['J-1', 'J-2'].map(job),
  ],
  { workstations: 2 },
);

async function pressEnter(target: Locator): Promise<void> {
  await target.focus();
  await target.page().keyboard.press('Enter');
}

describe('focus', () => {
  it('follows a job that leaves the queue', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Jobs');
    const row = jobOf(page, 'J-1');
    await pressEnter(button(row, 'Start'));
    await expectText(row, 'Printing');
    await hasFocus(row);
    // On a busy machine the queue is recomputed slightly later.
    await waitForDetached(button(row, 'Start'));
    // Tabbing continues from the row.
    await page.keyboard.press('Tab');
    await hasFocus(row.getByRole('link'));
    await page.keyboard.press('Tab');
    await hasFocus(button(row, 'Finish'));
  });

  it('stays on the printer card when its button disappears', async () => {
    const page = await fixture().ui.open(1);
    const card = printerOf(page, 'MK4S-1');
    await pressEnter(button(card, 'Finish'));
    await expectText(card, 'Plate to clear');
    await hasFocus(card);
  });

  it('moves to the next row when another workstation removes the focused one', async () => {
    const { ui } = fixture();
    const page = await ui.open(1);
    const otherPage = await ui.open(2);
    await goTo(page, 'Filament');
    await goTo(otherPage, 'Filament');
    await button(spoolOf(page, 'S-2'), 'Weigh').focus();
    const confirmation = await openByMenu(spoolOf(otherPage, 'S-2'), 'S-2', 'Retire', /^Retire spool /);
    await submit(confirmation, 'Retire spool');
    await waitForDetached(spoolOf(page, 'S-2'));
    await hasFocus(spoolOf(page, 'S-3'));
  });
});
