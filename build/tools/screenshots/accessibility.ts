/** The accessibility checks of a page. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import type { RunOptions } from 'axe-core';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { findOverlaps } from './overlaps.ts';
import { findMotion } from './motion.ts';
import { waitForAnimations } from './page-driver.ts';

/** Injected into every page; half the size of `axe.source`. */
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** A 1280 × 900 window at 200% zoom. */
const ZOOMED = { width: 640, height: 450 };

/** Themes differ only in colour, so the other rules run once. */
const COLOUR_RULES: RunOptions = {
  runOnly: { type: 'rule', values: ['color-contrast', 'link-in-text-block'] },
};
const THEMES = [
  { colorScheme: 'light', only: {} },
  { colorScheme: 'dark', only: COLOUR_RULES },
] as const;

/**
 * Returns axe violations as rule and selectors. The region rule is off while a menu is open, because menus
 * render in a portal outside the landmarks.
 */
async function violations(page: Page, only: RunOptions): Promise<string[]> {
  await waitForAnimations(page);
  const { violations: found } = await page.evaluate(
    (options) =>
      (globalThis as unknown as { axe: typeof axe }).axe.run({
        rules: { region: { enabled: document.querySelector('[role=menu]') === null } },
        // Skip collecting details for the thousands of passing elements.
        resultTypes: ['violations'],
        ...options,
      }),
    only,
  );
  return found.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}

/** Horizontal overflow of the page or a dialog, in pixels. */
const overflow = (page: Page) =>
  page.evaluate(() =>
    Math.max(
      document.documentElement.scrollWidth - innerWidth,
      ...[...document.querySelectorAll('[role=dialog]')].map(
        (dialog) => dialog.scrollWidth - dialog.clientWidth,
      ),
    ),
  );

/** Checks for axe violations in both themes, clipping at 200% zoom and animation despite reduced motion. */
export async function expectAccessible(page: Page): Promise<void> {
  expect.soft(await page.evaluate(findMotion)).toEqual([]);
  await page.evaluate(AXE);
  for (const { colorScheme, only } of THEMES) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    expect.soft({ colorScheme, found: await violations(page, only) }).toEqual({ colorScheme, found: [] });
  }
  await page.setViewportSize(ZOOMED);
  expect.soft(await overflow(page)).toBeLessThanOrEqual(0);
  expect.soft(await page.evaluate(findOverlaps)).toEqual([]);
}
