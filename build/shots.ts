/**
 * `npm run shots [-- FILTER…]`: saves screenshots of every screen to `.shots/` in each theme, width and
 * language. Filters are `dark`, `wide`, `de` and so on, or a scene name prefix. Exits non-zero on low
 * contrast, text overlapping a control, horizontal overflow or browser errors.
 * `npm run shots -- --docs` regenerates the images in docs/.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { LANGUAGES, type Language } from '../shared/words/language.ts';
import { findBrowser, launchOptions } from './browser.ts';
import { lowContrasts } from './shots/contrast.ts';
import { covered } from './shots/covered.ts';
import { takeForDocs } from './shots/for-docs.ts';
import { play, setUp, STAGES } from './shots/play.ts';
import { sayIn, type Say } from './shots/say.ts';
import { SCENES } from './shots/scenes.ts';
import type { Scene, Stage } from './shots/scenes/scene.ts';
import type { RunningShop } from './shots/shop.ts';
import { SETTLE_MS, untilStill } from './shots/stagehand.ts';

const OUT = fileURLToPath(new URL('../.shots/', import.meta.url));
const DOCS = fileURLToPath(new URL('../docs/', import.meta.url));
const THEMES = ['light', 'dark'] as const;
const SIZES = [
  { name: 'wide', width: 1440, height: 900 },
  { name: 'narrow', width: 390, height: 844 },
] as const;
const LOCALES: Readonly<Record<Language, string>> = { en: 'en-GB', de: 'de-DE' };
type Look = Readonly<{
  theme: (typeof THEMES)[number];
  size: (typeof SIZES)[number];
  language: Language;
}>;
const LOOKS: readonly Look[] = LANGUAGES.flatMap((language) =>
  THEMES.flatMap((theme) => SIZES.map((size) => ({ theme, size, language }))),
);

async function main(): Promise<void> {
  const words = process.argv.slice(2);
  const isAsked = (names: readonly string[], own: string) =>
    words.includes(own) || !words.some((word) => names.includes(word));
  const looks = LOOKS.filter(
    ({ theme, size, language }) =>
      isAsked(THEMES, theme) &&
      isAsked(
        SIZES.map(({ name }) => name),
        size.name,
      ) &&
      isAsked(LANGUAGES, language),
  );
  const named = SCENES.filter(({ name }) => words.some((word) => name.startsWith(word)));
  const scenes = named.length === 0 ? SCENES : named;
  await mkdir(OUT, { recursive: true });
  const options = launchOptions(await findBrowser());
  // Native date fields follow the browser's language, not the page's. (Debian's Chromium only ships en-US.)
  const browser = await chromium.launch({ ...options, args: [...(options.args ?? []), '--lang=en-GB'] });
  let complaints = 0;
  try {
    if (words.includes('--docs')) {
      const made = await takeForDocs(browser, DOCS);
      process.stdout.write(`${made.join('\n')}\n`);
      return;
    }
    for (const stage of STAGES) {
      const here = scenes.filter((scene) => scene.stage === stage);
      if (here.length > 0) complaints += await takeAll(browser, stage, here, looks);
    }
  } finally {
    await browser.close();
  }
  process.stdout.write(`${scenes.length * looks.length} screenshots in ${OUT}, ${complaints} problems\n`);
  process.exitCode = complaints === 0 ? 0 : 1;
}

/** Captures a stage's scenes in every variant. Returns the number of problems. */
async function takeAll(
  browser: Browser,
  stage: Stage,
  scenes: readonly Scene[],
  looks: readonly Look[],
): Promise<number> {
  const shop = await setUp(stage);
  let complaints = 0;
  try {
    for (const look of looks) {
      const { theme, size, language } = look;
      const say = sayIn(language);
      for (const scene of scenes) {
        // A fresh context keeps scenes independent.
        const context = await browser.newContext({
          viewport: { width: size.width, height: size.height },
          colorScheme: theme,
          reducedMotion: 'reduce',
          locale: LOCALES[language],
        });
        const name = `${scene.name}-${size.name}-${theme}-${language}`;
        const said = await take(await context.newPage(), shop, scene, say, join(OUT, `${name}.png`));
        for (const each of said) process.stdout.write(`${name}: ${each}\n`);
        complaints += said.length;
        await context.close();
      }
    }
  } finally {
    await shop.stop();
  }
  return complaints;
}

/** Takes one screenshot and returns the problems found. */
async function take(page: Page, shop: RunningShop, scene: Scene, say: Say, path: string): Promise<string[]> {
  const said: string[] = [];
  try {
    page.on('pageerror', (error) => said.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error' && !message.text().includes('WebSocket')) said.push(message.text());
    });
    await play(page, shop, scene, say);
    await page.waitForTimeout(SETTLE_MS);
    await untilStill(page);
    said.push(...(await complaintsOf(page)));
    await page.screenshot({
      path,
      fullPage: (scene.whole ?? false) && (page.viewportSize()?.width ?? 0) > 1000,
    });
  } catch (error) {
    said.push(error instanceof Error ? error.message : String(error));
  } finally {
    await page.close();
  }
  return said;
}

async function complaintsOf(page: Page): Promise<string[]> {
  const low = await page.evaluate(lowContrasts, null);
  const runsInto = await page.evaluate(covered);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  return [
    ...low.map(({ text, ratio, wanted, where }) => `contrast ${ratio} < ${wanted}: "${text}" (${where})`),
    ...runsInto.map((what) => `text overlaps a control: ${what}`),
    ...(overflow > 0 ? [`${overflow} px wider than the window`] : []),
  ];
}

await main();
