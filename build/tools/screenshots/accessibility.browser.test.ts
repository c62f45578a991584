/**
 * Checks every scene in both themes for axe violations, clipping at 200% zoom and animation despite reduced
 * motion.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import type { RunOptions } from 'axe-core';
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isFuzzing } from '#shared/testing/depth.ts';
import { z } from 'zod';
import { findBrowser, launchOptions } from '../test/browser.ts';
import { findOverlaps } from './overlaps.ts';
import { findMotion } from './motion.ts';
import { sceneFixture } from './scene-fixture.ts';
import { STAGES } from './play.ts';
import { SCENES } from './scenes.ts';
import { FORMS } from './scenes/forms.ts';
import { SCREENS } from './scenes/screens.ts';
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

/** Maps a scene name to the form it shows. */
const FORM_BY_SCENE = new Map(Object.entries(FORMS).map(([form, { name }]) => [name, form]));
const StoredUiState = z.object({ state: z.object({ dialog: z.object({ form: z.string() }).nullable() }) });

/** Reads the open form from the UI state in sessionStorage. */
async function readOpenForm(page: Page): Promise<string | undefined> {
  const stored = await page.evaluate(() => sessionStorage.getItem('printraft.ui'));
  return StoredUiState.parse(JSON.parse(stored ?? 'null')).state.dialog?.form;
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

/** CI checks the main screens. Menus, dialogs and unusual states are checked at full depth. */
const scenes = isFuzzing ? SCENES : SCREENS;
const stages = STAGES.filter((stage) => scenes.some((scene) => scene.stage === stage));

describe.each(stages)('stage %s', (stage) => {
  const play = sceneFixture(stage, 'en');

  it.each(scenes.filter((scene) => scene.stage === stage))(
    '$name is accessible in both themes',
    async (scene) => {
      const page = await play(scene);
      const form = FORM_BY_SCENE.get(scene.name);
      if (form !== undefined) await expect.poll(() => readOpenForm(page)).toBe(form);
      expect(await page.evaluate(findMotion)).toEqual([]);
      await page.evaluate(AXE);
      for (const { colorScheme, only } of THEMES) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        expect({ colorScheme, found: await violations(page, only) }).toEqual({ colorScheme, found: [] });
      }
      await page.setViewportSize(ZOOMED);
      expect(await overflow(page)).toBeLessThanOrEqual(0);
      expect(await page.evaluate(findOverlaps)).toEqual([]);
    },
  );
});

it('findMotion reports movement but not fades or slow spinners', async () => {
  const browser = await chromium.launch(launchOptions(await findBrowser()));
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.setContent(`<style>@keyframes go { to { transform: rotate(1turn) } } @keyframes appear { from { opacity: 0 } }</style>
    <p class="appears" style="animation: appear 2s"></p>
    <p class="slides" style="transition: transform 0.2s"></p><p class="fades" style="transition: color 0.2s"></p>
    <p class="turns" style="animation: go 0.9s infinite"></p><p class="crawls" style="animation: go 4s infinite"></p>`);
  expect(await page.evaluate(findMotion)).toEqual(['p.slides', 'p.turns']);
});
