/** Wall display layout on a television and in smaller windows. */
import type { Page } from 'playwright-core';
import { afterEach, describe, expect, it } from 'vitest';
import { findClippedText } from '#build/tools/screenshots/clipped-text.ts';
import { findLowContrast } from '#build/tools/screenshots/contrast.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, dialogOf, fieldOf, waitForDetached, expectText, switchLanguage } from '../support/pages.ts';
import type { UiLanguage } from '../support/pages.ts';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';

const PRINTERS = 24;
const TELEVISION = { width: 1920, height: 1080 };
const numbers = Array.from({ length: PRINTERS }, (_, n) => n);

/** Cycles through the states: failed, plate to clear, overdue, printing, idle, maintenance. */
function activity(n: number): readonly CommandInput[] {
  const id = `Printer-${n + 1}`;
  const kind = n % 6;
  if (kind === 4) return [];
  if (kind === 5) return [{ type: 'printer.maintain', id, on: true }];
  const job = `J-${n + 1}`;
  return [
    {
      type: 'job.create',
      id: job,
      file: `drone-arm-reinforced-left_v3_0.2mm_${n}.gcode`,
      printer: id,
      spool: `S-${String(n + 1).padStart(4, '0')}`,
      weightMg: 10_000,
      estimateSeconds: kind === 2 ? 60 : 36_000,
    },
    { type: 'job.start', id: job },
    ...(kind === 0 ? [{ type: 'job.fail', id: job, usedMg: 1_000 } as const] : []),
    ...(kind === 1 ? [{ type: 'job.finish', id: job } as const] : []),
  ];
}

const fixture = setupE2e(
  [
    ...numbers.map(
      (n) =>
        ({
          type: 'printer.create',
          id: `Printer-${n + 1}`,
          maker: 'Prusa',
          model: 'MK4S',
          note: '',
        }) as const,
    ),
    {
      type: 'spool.create',
      count: PRINTERS,
      filament: { product: { maker: 'Prusament', material: 'PLA', colour: 'Galaxy Black', hex: '#2a2a2e' } },
      totalMg: 1_000_000,
      remainingMg: 1_000_000,
    },
    ...numbers.flatMap(activity),
  ],
  { workstations: 3 },
);

const LATER_MS = 30 * 60_000;
let page: Page;

/** Opens the wall with the clock half an hour ahead, so the short estimates have passed. */
async function openWall(
  size: typeof TELEVISION,
  colorScheme: 'light' | 'dark',
  language: UiLanguage = 'en',
): Promise<void> {
  page = await fixture().ui.open(1, { colorScheme });
  await page.setViewportSize(size);
  if (language !== 'en') await switchLanguage(page, language);
  await page.clock.install({ time: Date.now() + LATER_MS });
  await page.evaluate(() => (location.hash = '#/wall'));
  await page.reload();
  await page.getByRole('article').first().waitFor();
}

// Windows share the language setting, so reset it.
afterEach(() => switchLanguage(page, 'en'));

/** Each tile's state label and its font size in px. */
const statesOf = (page: Page) =>
  page
    .locator('.tile .state-band')
    .evaluateAll((states) =>
      states.map((state) => ({ text: state.textContent, px: parseFloat(getComputedStyle(state).fontSize) })),
    );

describe('24 printers on a television', () => {
  it.each([
    ['en', 'light', ['Plate to clear', '# min over estimate', '# h # min left', 'Idle', 'Maintenance']],
    ['en', 'dark', ['Plate to clear', '# min over estimate', '# h # min left', 'Idle', 'Maintenance']],
    ['de', 'light', ['Platte räumen', '# min über Schätzung', 'noch # h # min', 'Frei', 'Wartung']],
    ['de', 'dark', ['Platte räumen', '# min über Schätzung', 'noch # h # min', 'Frei', 'Wartung']],
  ] as const)('are legible from a distance without scrolling: %s, %s', async (language, theme, labels) => {
    await openWall(TELEVISION, theme, language);
    await expect.poll(() => page.getByRole('article').count(), { timeout: UI_TIMEOUT_MS }).toBe(PRINTERS);
    for (const tile of await page.getByRole('article').all()) {
      const box = await tile.boundingBox();
      expect(box).not.toBeNull();
      expect(box!.x).toBeGreaterThanOrEqual(0);
      expect(box!.y).toBeGreaterThanOrEqual(0);
      expect(box!.x + box!.width).toBeLessThanOrEqual(TELEVISION.width);
      expect(box!.y + box!.height).toBeLessThanOrEqual(TELEVISION.height);
    }
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    const states = await statesOf(page);
    // Printers that need attention come first.
    const texts = states.map(({ text }) => text.replace(/\d+/g, '#').replace(/\s/g, ' '));
    expect([...new Set(texts)]).toEqual(labels);
    expect(new Set(states.map(({ px }) => px)).size).toBe(1);
    expect(Math.min(...states.map(({ px }) => px))).toBeGreaterThanOrEqual(28);
    expect(await page.evaluate(findClippedText)).toEqual([]);
    expect(await page.evaluate(findLowContrast, 7)).toEqual([]);
  });
});

describe('paginated wall', () => {
  it('changes page automatically, by key and by button, and can be paused', async () => {
    await openWall({ width: 1280, height: 800 }, 'light');
    const first = page.getByRole('article', { name: 'Printer Printer-1', exact: true });
    const shows = (text: string) => expectText(page.getByRole('main'), text);
    await shows('Page 1 of 2');
    expect(await first.count()).toBe(1);
    await page.keyboard.press('ArrowRight');
    await shows('Page 2 of 2');
    expect(await first.count()).toBe(0);
    await button(page, 'Next page').click();
    await shows('Page 1 of 2');
    await page.clock.runFor(15_000);
    await shows('Page 2 of 2');
    await button(page, 'Pause').click();
    await page.clock.runFor(16_000);
    await shows('Page 2 of 2');
    await button(page, 'Resume').click();
    await page.clock.runFor(15_000);
    await shows('Page 1 of 2');
  });

  it('ignores keys while a dialog is open', async () => {
    await openWall({ width: 1280, height: 800 }, 'light');
    const main = page.getByRole('main');
    await expectText(main, 'Page 1 of 2');
    await page.keyboard.press('n');
    const dialog = dialogOf(page, 'New job');
    await dialog.waitFor();
    const file = fieldOf(dialog, 'File');
    await file.focus();
    await page.keyboard.type('left arm');
    await page.keyboard.press('ArrowRight');
    expect(await file.inputValue()).toBe('left arm');
    await page.keyboard.press('Escape');
    await waitForDetached(dialog);
    await expectText(main, 'Page 1 of 2', 'Pause');
    await page.keyboard.press('Escape');
    await page.getByRole('heading', { level: 1, name: 'Printers' }).waitFor();
  });

  it('toggles full screen', async () => {
    await openWall(TELEVISION, 'light');
    await button(page, 'Full screen').click();
    await button(page, 'Exit full screen').click();
    await button(page, 'Full screen').waitFor();
  });
});

it('shows the read-only banner on the wall', async () => {
  const { shop } = fixture();
  await openWall(TELEVISION, 'dark');
  await Promise.all([shop.kill(2), shop.kill(3)]);
  await page.getByRole('region', { name: 'Notice', exact: true }).waitFor();
  expect(await page.getByRole('article').count()).toBe(PRINTERS);
  expect(await page.evaluate(findLowContrast, 7)).toEqual([]);
  // The banner shrinks the tiles, and their text is refitted shortly after.
  await expect.poll(() => page.evaluate(findClippedText)).toEqual([]);
  await shop.startAll();
});
