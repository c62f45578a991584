/**
 * Every screen, dialog and state, in both themes: nothing that axe finds wrong, nothing cut at 200 % zoom, and nothing
 * that moves for whoever asked for less motion.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import type { RunOptions } from 'axe-core';
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { findBrowser, launchOptions } from '../browser.ts';
import { covered } from './covered.ts';
import { moving } from './moving.ts';
import { onStage } from './on-stage.ts';
import { STAGES } from './play.ts';
import { SCENES } from './scenes.ts';
import { FORMS } from './scenes/forms.ts';
import { untilStill } from './stagehand.ts';

/** Goes into every page: half as long as `axe.source`. */
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** A window of 1280 × 900 whose user has zoomed to 200 %. */
const ZOOMED = { width: 640, height: 450 };

/** Themes differ in colours alone: everything else that axe looks at is the same in both, and looked at once. */
const OF_COLOURS: RunOptions = {
  runOnly: { type: 'rule', values: ['color-contrast', 'link-in-text-block'] },
};
const THEMES = [
  { colorScheme: 'light', only: {} },
  { colorScheme: 'dark', only: OF_COLOURS },
] as const;

/**
 * What is wrong by which rule, and where. An open menu lies at the end of the page, beside all landmarks: that is how menus are
 * done, and its items are reached from its button.
 */
async function violations(page: Page, only: RunOptions): Promise<string[]> {
  await untilStill(page);
  const { violations: found } = await page.evaluate(
    (options) =>
      (globalThis as unknown as { axe: typeof axe }).axe.run({
        rules: { region: { enabled: document.querySelector('[role=menu]') === null } },
        // What is right is thousands of elements, and nobody reads where they are.
        resultTypes: ['violations'],
        ...options,
      }),
    only,
  );
  return found.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}

/** Which form a scene is the scene of, by its name. */
const FORM_OF = new Map(Object.entries(FORMS).map(([form, { name }]) => [name, form]));
const Desk = z.object({ state: z.object({ dialog: z.object({ form: z.string() }).nullable() }) });

/** The form that the page has open, by what it keeps for its next load. */
async function openForm(page: Page): Promise<string | undefined> {
  const kept = await page.evaluate(() => sessionStorage.getItem('printraft.desk'));
  return Desk.parse(JSON.parse(kept ?? 'null')).state.dialog?.form;
}

/** By how much the page, or a dialog over it, is wider than there is room. */
const overflow = (page: Page) =>
  page.evaluate(() =>
    Math.max(
      document.documentElement.scrollWidth - innerWidth,
      ...[...document.querySelectorAll('[role=dialog]')].map((each) => each.scrollWidth - each.clientWidth),
    ),
  );

describe.each(STAGES)('the stage %s', (stage) => {
  const play = onStage(stage, 'en');

  it.each(SCENES.filter((scene) => scene.stage === stage))(
    '$name is accessible in both themes',
    async (scene) => {
      const page = await play(scene);
      const form = FORM_OF.get(scene.name);
      if (form !== undefined) await expect.poll(() => openForm(page)).toBe(form);
      expect(await page.evaluate(moving)).toEqual([]);
      await page.evaluate(AXE);
      for (const { colorScheme, only } of THEMES) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        expect({ colorScheme, found: await violations(page, only) }).toEqual({ colorScheme, found: [] });
      }
      await page.setViewportSize(ZOOMED);
      expect(await overflow(page)).toBeLessThanOrEqual(0);
      expect(await page.evaluate(covered)).toEqual([]);
    },
  );
});

it('what moves would be found, and not what fades or turns slowly', async () => {
  const browser = await chromium.launch(launchOptions(await findBrowser()));
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.setContent(`<style>@keyframes go { to { transform: rotate(1turn) } } @keyframes appear { from { opacity: 0 } }</style>
    <p class="appears" style="animation: appear 2s"></p>
    <p class="slides" style="transition: transform 0.2s"></p><p class="fades" style="transition: color 0.2s"></p>
    <p class="turns" style="animation: go 0.9s infinite"></p><p class="crawls" style="animation: go 4s infinite"></p>`);
  expect(await page.evaluate(moving)).toEqual(['p.slides', 'p.turns']);
});
