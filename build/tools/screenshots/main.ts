/**
 * `npm run shots [-- FILTER…]`: saves screenshots of every screen to `.shots/` in each theme, width and
 * language. Filters are `dark`, `wide`, `de` and so on, or a scene name prefix. Exits non-zero on low
 * contrast, text overlapping a control, horizontal overflow or browser errors.
 * `npm run shots -- --docs` regenerates the images in docs/images/.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { LANGUAGES, type Language } from '#shared/i18n/language.ts';
import { findBrowser, launchOptions } from '../test/browser.ts';
import { findLowContrast } from './contrast.ts';
import { findOverlaps } from './overlaps.ts';
import { captureForDocs } from './docs.ts';
import { play, startStage, STAGES } from './play.ts';
import { createTranslate, type Translate } from './translate.ts';
import { SCENES } from './scenes.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import type { RunningShop } from './shop.ts';
import { SETTLE_MS, waitForAnimations } from './page-driver.ts';

const OUT = fileURLToPath(new URL('../../../.shots/', import.meta.url));
const DOCS = fileURLToPath(new URL('../../../docs/images/', import.meta.url));
const THEMES = ['light', 'dark'] as const;
const SIZES = [
  { name: 'wide', width: 1440, height: 900 },
  { name: 'narrow', width: 390, height: 844 },
] as const;
const LOCALES: Readonly<Record<Language, string>> = { en: 'en-GB', de: 'de-DE' };
type Variant = Readonly<{
  theme: (typeof THEMES)[number];
  size: (typeof SIZES)[number];
  language: Language;
}>;
const VARIANTS: readonly Variant[] = LANGUAGES.flatMap((language) =>
  THEMES.flatMap((theme) => SIZES.map((size) => ({ theme, size, language }))),
);

async function main(): Promise<void> {
  const filters = process.argv.slice(2);
  const isSelected = (names: readonly string[], value: string) =>
    filters.includes(value) || !filters.some((filter) => names.includes(filter));
  const variants = VARIANTS.filter(
    ({ theme, size, language }) =>
      isSelected(THEMES, theme) &&
      isSelected(
        SIZES.map(({ name }) => name),
        size.name,
      ) &&
      isSelected(LANGUAGES, language),
  );
  const matching = SCENES.filter(({ name }) => filters.some((filter) => name.startsWith(filter)));
  const scenes = matching.length === 0 ? SCENES : matching;
  await mkdir(OUT, { recursive: true });
  const options = launchOptions(await findBrowser());
  // Native date fields follow the browser's language, not the page's. (Debian's Chromium only ships en-US.)
  const browser = await chromium.launch({ ...options, args: [...(options.args ?? []), '--lang=en-GB'] });
  let problemCount = 0;
  try {
    if (filters.includes('--docs')) {
      const saved = await captureForDocs(browser, DOCS);
      process.stdout.write(`${saved.join('\n')}\n`);
      return;
    }
    for (const stage of STAGES) {
      const stageScenes = scenes.filter((scene) => scene.stage === stage);
      if (stageScenes.length > 0) problemCount += await captureStage(browser, stage, stageScenes, variants);
    }
  } finally {
    await browser.close();
  }
  process.stdout.write(
    `${scenes.length * variants.length} screenshots in ${OUT}, ${problemCount} problems\n`,
  );
  process.exitCode = problemCount === 0 ? 0 : 1;
}

/** Captures a stage's scenes in every variant. Returns the number of problems. */
async function captureStage(
  browser: Browser,
  stage: Stage,
  scenes: readonly Scene[],
  variants: readonly Variant[],
): Promise<number> {
  const shop = await startStage(stage);
  let problemCount = 0;
  try {
    for (const variant of variants) {
      const { theme, size, language } = variant;
      const translate = createTranslate(language);
      for (const scene of scenes) {
        // A fresh context keeps scenes independent.
        const context = await browser.newContext({
          viewport: { width: size.width, height: size.height },
          colorScheme: theme,
          reducedMotion: 'reduce',
          locale: LOCALES[language],
        });
        const name = `${scene.name}-${size.name}-${theme}-${language}`;
        const problems = await capture(
          await context.newPage(),
          shop,
          scene,
          translate,
          join(OUT, `${name}.png`),
        );
        for (const problem of problems) process.stdout.write(`${name}: ${problem}\n`);
        problemCount += problems.length;
        await context.close();
      }
    }
  } finally {
    await shop.stop();
  }
  return problemCount;
}

/** Takes one screenshot and returns the problems found. */
async function capture(
  page: Page,
  shop: RunningShop,
  scene: Scene,
  translate: Translate,
  path: string,
): Promise<string[]> {
  const problems: string[] = [];
  try {
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error' && !message.text().includes('WebSocket')) problems.push(message.text());
    });
    await play(page, shop, scene, translate);
    await page.waitForTimeout(SETTLE_MS);
    await waitForAnimations(page);
    problems.push(...(await findLayoutProblems(page)));
    await page.screenshot({
      path,
      fullPage: (scene.fullPage ?? false) && (page.viewportSize()?.width ?? 0) > 1000,
    });
  } catch (error) {
    problems.push(error instanceof Error ? error.message : String(error));
  } finally {
    await page.close();
  }
  return problems;
}

async function findLayoutProblems(page: Page): Promise<string[]> {
  const low = await page.evaluate(findLowContrast, null);
  const overlaps = await page.evaluate(findOverlaps);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  return [
    ...low.map(({ text, ratio, wanted, where }) => `contrast ${ratio} < ${wanted}: "${text}" (${where})`),
    ...overlaps.map((overlap) => `text overlaps a control: ${overlap}`),
    ...(overflow > 0 ? [`${overflow} px wider than the window`] : []),
  ];
}

await main();
