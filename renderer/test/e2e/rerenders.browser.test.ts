/** Counts re-renders. Browser only, because the counter must be installed before React loads. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { expectText } from '../support/pages.ts';
import { RENDER_TRACKER_SCRIPT, takeRenders } from '../support/render-tracker.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';

const PRINTERS = 30;
const numbers = Array.from({ length: PRINTERS }, (_, n) => n + 1);
const CHANGED = 'Printer P-7';

const fixture = setupE2e(
  numbers.map((n) => ({
    ...({ type: 'printer.create', id: `P-${n}`, maker: 'Prusa', model: 'MK4S', note: '' } as const),
    group: n % 2 === 0 ? 'Hall 1' : 'Hall 2',
  })),
);

/** Opens the Printers screen and resets the render counter. */
async function openCounted(): Promise<Page> {
  const page = await fixture().ui.open(1);
  await page.addInitScript(RENDER_TRACKER_SCRIPT);
  await page.reload();
  await expect.poll(() => page.getByRole('article').count()).toBe(PRINTERS);
  // The initial render proves that the counter works.
  expect(new Set(await takeRenders(page)).size).toBe(PRINTERS + 1);
  return page;
}

const execute = (command: CommandInput) => seedAsOwner(fixture().shop.url(1), [command]);

describe('changing one of many printers', () => {
  it('re-renders only that printer for a note edit', async () => {
    const page = await openCounted();
    await execute({ type: 'printer.edit', id: 'P-7', note: 'nozzle 215 °C' });
    // A large shop's tiles do not show the note, so there is no text to wait for.
    await expect.poll(async () => new Set(await takeRenders(page))).toEqual(new Set([CHANGED]));
  });

  it('re-renders its tile and the summary for a state change', async () => {
    const page = await openCounted();
    await execute({ type: 'printer.maintain', id: 'P-7', on: true });
    await expectText(page.getByRole('article', { name: CHANGED, exact: true }), 'Maintenance');
    const renders = await takeRenders(page);
    expect(new Set(renders)).toEqual(new Set(['screen', CHANGED]));
  });
});
