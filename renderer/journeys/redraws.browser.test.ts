/** Counts re-renders. Browser only, because the counter must be installed before React loads. */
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

/** Opens the Printers screen and resets the render counter. */
async function openCounted(): Promise<Page> {
  const page = await journey().consoles.open(1);
  await page.addInitScript(COUNT_REDRAWS);
  await page.reload();
  await expect.poll(() => page.getByRole('article').count()).toBe(PRINTERS);
  // The initial render proves that the counter works.
  expect(new Set(await takeRedraws(page)).size).toBe(PRINTERS + 1);
  return page;
}

const carryOut = (command: CommandInput) => fillShop(journey().shop.url(2), [command]);

describe("changing one of many printers", () => {
  it("re-renders only that printer for a note edit", async () => {
    const page = await openCounted();
    await carryOut({ type: 'printer.edit', id: 'P-7', note: 'nozzle 215 °C' });
    await says(page.getByRole('article', { name: CHANGED, exact: true }), 'nozzle 215 °C');
    expect(await takeRedraws(page)).toEqual([CHANGED]);
  });

  it("re-renders its card and the summary for a state change", async () => {
    const page = await openCounted();
    await carryOut({ type: 'printer.maintain', id: 'P-7', on: true });
    await says(page.getByRole('article', { name: CHANGED, exact: true }), 'Maintenance');
    const redraws = await takeRedraws(page);
    expect(new Set(redraws)).toEqual(new Set(['screen', CHANGED]));
  });
});
