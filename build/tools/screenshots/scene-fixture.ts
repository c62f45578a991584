/** Test fixture for scenes: a stage's workstations and a browser. */
import type { Browser, Page } from 'playwright-core';
import { beforeAll, onTestFinished } from 'vitest';
import type { Language } from '#shared/i18n/language.ts';
import { launchTestBrowser } from '../test/browser.ts';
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
export function sceneFixture(stage: Stage): (scene: Scene, language: Language) => Promise<Page> {
  let shop: RunningShop;
  let browser: Browser;
  const openers: Partial<Record<Language, Page>> = {};
  beforeAll(async () => {
    shop = await startStage(stage);
    return () => shop.stop();
  });
  beforeAll(async () => {
    browser = await launchTestBrowser();
    return () => browser.close();
  });
  const openProfile = async (language: Language) => {
    const context = await browser.newContext({
      viewport: { width: 1280, height: 900 },
      reducedMotion: 'reduce',
      locale: LOCALES[language],
    });
    return createOpener(context, shop.urls[0] ?? '');
  };
  return async (scene, language) => {
    const opener = (openers[language] ??= await openProfile(language));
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
