/** What tests of scenes stand on: a stage's workstations, and a browser that looks at them. */
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';
import { beforeAll, onTestFinished } from 'vitest';
import { findBrowser, launchOptions } from '../browser.ts';
import { openBy, openOpener } from '../opener.ts';
import { play, setUp } from './play.ts';
import { sayIn } from './say.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import type { RunningShop } from './shop.ts';

const LOCALES = { en: 'en-GB', de: 'de-DE' } as const;

/**
 * Sets the stage up before the tests around it, and takes it down after them.
 * @returns what plays a scene in a window of 1280 × 900 that has kept nothing, and is closed when the test ends
 */
export function onStage(stage: Stage, language: keyof typeof LOCALES): (scene: Scene) => Promise<Page> {
  let shop: RunningShop;
  let opener: Page;
  beforeAll(async () => {
    shop = await setUp(stage);
    return () => shop.stop();
  });
  beforeAll(async () => {
    const browser = await chromium.launch(launchOptions(await findBrowser()));
    const context = await browser.newContext({
      viewport: { width: 1280, height: 900 },
      reducedMotion: 'reduce',
      locale: LOCALES[language],
    });
    opener = await openOpener(context, shop.urls[0] ?? '');
    return () => browser.close();
  });
  return async (scene) => {
    await forgetAll(opener);
    const page = await openBy(opener);
    onTestFinished(() => page.close());
    await play(page, shop, scene, sayIn(language));
    return page;
  };
}

/** Whatever pages of that one's origin have stored. */
async function forgetAll(page: Page): Promise<void> {
  // Its process has a copy of this one, which would hear of the rest too late.
  await page.evaluate(() => localStorage.clear());
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', {
    origin: new URL(page.url()).origin,
    storageTypes: 'all',
  });
  await session.detach();
}
