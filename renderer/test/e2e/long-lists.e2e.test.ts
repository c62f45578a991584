import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { hasFocus, untilFocused } from '../support/keyboard.ts';
import { button, goTo, expectText } from '../support/pages.ts';

const JOBS = 160;
const SPOOLS = 120;

const fixture = setupE2e([
  {
    type: 'spool.create',
    count: SPOOLS,
    filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
    totalMg: 1_000_000,
    remainingMg: 900_000,
  },
  ...Array.from({ length: JOBS }, (_, n) => ({
    ...({ type: 'job.create', id: `J-${n + 1}`, material: 'PLA', weightMg: 1_000 } as const),
    file: `bracket-${n + 1}.gcode`,
  })),
]);

/** More rows than fit in the viewport plus overscan. */
const MAX_ROWS = 70;

const rowsOf = (table: Locator) => table.locator('tbody').getByRole('row');
const rowAt = (table: Locator, position: number) => table.locator(`tr[aria-rowindex="${position + 1}"]`);

describe('a long list', () => {
  it.each([
    ['Jobs', 'Queued jobs', JOBS, `bracket-${JOBS - 5}.`],
    // The row that unfolds the spools comes first.
    ['Filament', 'Spools of F-0001', SPOOLS + 1, `Spool S-0${SPOOLS - 5}`],
  ] as const)('on %s mounts only the rows near the viewport', async (screen, name, length, id) => {
    const page = await fixture().ui.open(1);
    await goTo(page, screen);
    const table = page.getByRole('table', { name, exact: true });
    if (screen === 'Filament') await button(table, `${SPOOLS} spools`).click();
    await rowAt(table, 5).waitFor();
    expect(await table.getAttribute('aria-rowcount')).toBe(String(length + 1));
    expect(await rowsOf(table).count()).toBeLessThan(MAX_ROWS);
    await rowsOf(table).last().scrollIntoViewIfNeeded();
    await expect.poll(() => rowAt(table, length - 5).getAttribute('aria-label')).toContain(id);
    expect(await rowAt(table, 5).count()).toBe(0);
    expect(await rowsOf(table).count()).toBeLessThan(MAX_ROWS);
  });

  it('extends a selection by keyboard and keeps the focus when the row scrolls out of view', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Filament');
    await button(page, 'All spools').click();
    const table = page.getByRole('table', { name: 'All spools', exact: true });
    await rowAt(table, 1).getByRole('checkbox').check();
    for (let position = 1; position < 60; position += 1) await page.keyboard.press('Shift+ArrowDown');
    await expectText(page.getByRole('region', { name: 'Selected spools' }), '60 selected');
    await page.evaluate(() => scrollTo(0, 0));
    await rowAt(table, 55).waitFor({ state: 'detached' });
    expect(await rowAt(table, 5).getByRole('checkbox').isChecked()).toBe(true);
    await page.keyboard.press('ArrowDown');
    await hasFocus(rowAt(table, 61).getByRole('checkbox'));
  });

  it('moves a job past the rows that were mounted when it was picked up', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Jobs');
    const table = page.getByRole('table', { name: 'Queued jobs', exact: true });
    const hint = page.locator('.sort-hint');
    await button(table, 'Move bracket-3.gcode').focus();
    const target = (await rowsOf(table).count()) + 5;
    await page.keyboard.press('Space');
    await expectText(hint, 'bracket-3.gcode');
    const position = async () => Number(/(\d+) of/.exec(await hint.innerText())?.[1]);
    for (let next = 4; next <= target; next += 1) {
      await page.keyboard.press('ArrowDown');
      await expect.poll(position).toBe(next);
    }
    await page.keyboard.press('Space');
    await expect.poll(() => rowAt(table, target).getAttribute('aria-label')).toBe('Job bracket-3.gcode');
    await untilFocused(page, 'Move bracket-3.gcode');
  });
});
