/** Test fixture for scenes: a stage's workstations and a browser. */
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';
import { beforeAll, onTestFinished } from 'vitest';
import { findBrowser, launchOptions } from '../test/browser.ts';
import { openPopup, createOpener } from '../test/page-opener.ts';
import { play, startStage } from './play.ts';
import { createTranslate } from './translate.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import type { RunningShop } from './shop.ts';

const LOCALES = { en: 'en-GB', de: 'de-DE' } as const;

/**
 * Registers setup and teardown of `stage` for the enclosing suite.
 * @returns a function that plays a scene in a clean 1280 × 900 page, which closes when the test ends
 */
export function sceneFixture(stage: Stage, language: keyof typeof LOCALES): (scene: Scene) => Promise<Page> {
  let shop: RunningShop;
  let opener: Page;
  beforeAll(async () => {
    shop = await startStage(stage);
    return () => shop.stop();
  });
  beforeAll(async () => {
    const browser = await chromium.launch(launchOptions(await findBrowser()));
    const context = await browser.newContext({
      viewport: { width: 1280, height: 900 },
      reducedMotion: 'reduce',
      locale: LOCALES[language],
    });
    opener = await createOpener(context, shop.urls[0] ?? '');
    return () => browser.close();
  });
  return async (scene) => {
    await clearStorage(opener);
    const page = await openPopup(opener);
    onTestFinished(() => page.close());
    await play(page, shop, scene, createTranslate(language));
    return page;
  };
}

/** Clears all storage for the page's origin. */
async function clearStorage(page: Page): Promise<void> {
  // The renderer caches localStorage and would see the CDP clear too late.
  await page.evaluate(() => localStorage.clear());
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', {
    origin: new URL(page.url()).origin,
    storageTypes: 'all',
  });
  await session.detach();
}
