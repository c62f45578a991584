/** What a change draws anew. Needs the page before React is there, which the window of an app does not give. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { fillShop } from '../../electron/demo-fill.ts';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { startBrowserJourney } from '../testing/journey.ts';
import { says } from '../testing/pages.ts';
import { COUNT_REDRAWS, takeRedraws } from '../testing/redraws.ts';

const PRINTERS = 30;
const numbers = Array.from({ length: PRINTERS }, (_, n) => n + 1);
const CHANGED = 'Printer P-7';

const journey = startBrowserJourney(
  numbers.map((n) => ({
    ...({ type: 'printer.create', id: `P-${n}`, maker: 'Prusa', model: 'MK4S', note: '' } as const),
    group: n % 2 === 0 ? 'Hall 1' : 'Hall 2',
  })),
);

/** The Printers screen with all of its cards, and nothing counted so far. */
async function openCounted(): Promise<Page> {
  const page = await journey().consoles.open(1);
  await page.addInitScript(COUNT_REDRAWS);
  await page.reload();
  await expect.poll(() => page.getByRole('article').count()).toBe(PRINTERS);
  // All of them were drawn once: it counts.
  expect(new Set(await takeRedraws(page)).size).toBe(PRINTERS + 1);
  return page;
}

const carryOut = (command: CommandInput) => fillShop(journey().shop.url(2), [command]);

describe('a change of one printer of many', () => {
  it('draws nothing but its own words where somebody writes about it', async () => {
    const page = await openCounted();
    await carryOut({ type: 'printer.edit', id: 'P-7', note: 'nozzle 215 °C' });
    await says(page.getByRole('article', { name: CHANGED, exact: true }), 'nozzle 215 °C');
    expect(await takeRedraws(page)).toEqual([CHANGED]);
  });

  it('draws its card, and how many do what, where it does something else', async () => {
    const page = await openCounted();
    await carryOut({ type: 'printer.maintain', id: 'P-7', on: true });
    await says(page.getByRole('article', { name: CHANGED, exact: true }), 'Maintenance');
    const redraws = await takeRedraws(page);
    expect(new Set(redraws)).toEqual(new Set(['screen', CHANGED]));
  });
});
