/** Setting the system clock back an hour must not corrupt the display or lose input. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { TICK_MS } from '../../lib/clock.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  fieldOf,
  fill,
  goTo,
  openByButton,
  printerOf,
  expectText,
  submit,
  toastsOf,
} from '../support/pages.ts';

const fixture = setupE2e([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
  { type: 'printer.create', id: 'XL-1', maker: 'Prusa', model: 'XL', note: '' },
  { type: 'filament.create', id: 'F-1', maker: 'eSun', material: 'PLA', colour: 'Red', hex: null },
  {
    type: 'spool.create',
    id: 'S-1',
    filament: { id: 'F-1' },
    totalMg: 1_000_000,
    remainingMg: 500_000,
  },
  {
    type: 'job.create',
    id: 'J-1',
    printer: 'MK4S-1',
    spool: 'S-1',
    file: 'a.gcode',
    weightMg: 5_000,
    estimateSeconds: 7_200,
  },
  { type: 'job.start', id: 'J-1' },
]);

/** Text that indicates a broken time calculation. */
const BROKEN_TIME = /NaN|Invalid|Infinity|undefined|-\d+ (s|min|h|days?)\b|-\d+%/;

/** Offsets the page's clock without affecting timers. */
async function setClock(page: Page, byMs: number): Promise<void> {
  await page.evaluate((ms) => {
    const real = Date;
    const off = (globalThis as { clockOffMs?: number }).clockOffMs;
    (globalThis as { clockOffMs?: number }).clockOffMs = ms;
    if (off !== undefined) return;
    const now = () => real.now() + ((globalThis as { clockOffMs?: number }).clockOffMs ?? 0);
    globalThis.Date = new Proxy(real, {
      construct: (target, parts: unknown[]) =>
        Reflect.construct(target, parts.length === 0 ? [now()] : parts) as Date,
      get: (target, name) => (name === 'now' ? now : (Reflect.get(target, name) as unknown)),
    });
  }, byMs);
}

/** Shortens the page's clock tick to 500 ms. */
async function speedUpTicks(page: Page): Promise<void> {
  await page.addInitScript((tick) => {
    const every = window.setInterval.bind(window);
    Reflect.set(window, 'setInterval', (work: () => void, ms: number) => every(work, ms === tick ? 500 : ms));
  }, TICK_MS);
  await page.reload();
}

it('keeps working when the clock is set back an hour', async () => {
  const page = await fixture().ui.open(1);
  await speedUpTicks(page);
  const card = printerOf(page, 'MK4S-1');
  await expectText(card, /≈ \d+%/);

  // Jump half an hour into the print, then back to before it started.
  await setClock(page, HOUR_MS / 2);
  await expectText(card, /≈ 2[45]%/);
  await setClock(page, -HOUR_MS / 2);
  await expectText(card, '≈ 0%');
  expect(await page.locator('body').innerText()).not.toMatch(BROKEN_TIME);

  // A new action still shows a toast, can be undone and sorts first in the activity list.
  await button(printerOf(page, 'XL-1'), 'More actions for XL-1').click();
  await page.getByRole('menuitem', { name: 'Start maintenance', exact: true }).click();
  const done = toastsOf(page).locator('.toast');
  await done.first().waitFor();
  await setClock(page, -HOUR_MS);
  await page.keyboard.press('F8');
  await page.keyboard.press('Enter');
  await expectText(printerOf(page, 'XL-1'), 'Idle');
  await goTo(page, 'Activity');
  await expectText(page.getByRole('listitem', { name: /^Entry / }).first(), 'undid');
  expect(await page.locator('main h2').allInnerTexts()).toHaveLength(1);
  for (const screen of ['Filament', 'Jobs', 'Computers', 'Settings', 'Printers'] as const) {
    await goTo(page, screen);
    expect(await page.locator('body').innerText()).not.toMatch(BROKEN_TIME);
  }
});

it('restores a draft saved before the clock was set back', async () => {
  const page = await fixture().ui.open(1);
  await setClock(page, HOUR_MS);
  const dialog = await openByButton(page, 'Add printer', 'Add printer');
  await fill(dialog, { Manufacturer: 'Creality', Model: 'K1', Note: 'from the future' });
  // The new page has the real clock, an hour behind the draft's timestamp.
  const reopened = await fixture().ui.reopen(page);
  const restored = reopened.getByRole('dialog', { name: 'Add printer', exact: true });
  await restored.waitFor();
  expect(await fieldOf(restored, 'Note').inputValue()).toBe('from the future');
  await submit(restored, 'Add printer');
  await reopened.getByRole('article').filter({ hasText: 'from the future' }).waitFor();
});
