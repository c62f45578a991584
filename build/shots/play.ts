/** Sets a stage up and plays a scene on it, up to what is to be looked at. */
import type { Page } from 'playwright-core';
import { sampleShop } from '../../shared/domain/sample.ts';
import { crowdedShop } from './crowded.ts';
import type { Say } from './say.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import { startShop, startShopless } from './shop.ts';
import type { RunningShop } from './shop.ts';
import { stagehand } from './stagehand.ts';

export const STAGES: readonly Stage[] = ['busy', 'readingOnly', 'empty', 'crowded', 'shopless'];

const NAMES = ['Office', 'Workshop', 'Laser-PC'];
/** Something to read: a shop is not looked at in the second that it was filled. */
const LATER_MS = (2 * 60 + 17) * 60_000;
/** For whatever a scene waits for. */
const PATIENCE_MS = 10_000;

/** The workstations of a stage, with its records. Whoever sets it up stops it. */
export async function setUp(stage: Stage): Promise<RunningShop> {
  if (stage === 'shopless') return startShopless();
  if (stage === 'empty') return startShop(NAMES, []);
  if (stage === 'crowded') return startShop(NAMES, crowdedShop());
  const shop = await startShop(NAMES, sampleShop());
  if (stage === 'readingOnly') await Promise.all([shop.kill(1), shop.kill(2)]);
  return shop;
}

/** Opens the console on a stage, speaking a language, and does what the scene does. */
export async function play(page: Page, shop: RunningShop, scene: Scene, say: Say): Promise<void> {
  page.setDefaultTimeout(PATIENCE_MS);
  // What tsx wraps around functions that are sent into the page.
  await page.addInitScript('globalThis.__name = (target) => target');
  const ahead = shop.ahead();
  await page.clock.setFixedTime(Date.now() + (ahead === 0 ? LATER_MS : ahead));
  await scene.before?.(page);
  await page.goto(`${shop.urls[0] ?? ''}/#/${scene.screen}`);
  if (!scene.before) await ready(page, scene, say);
  await scene.act?.(stagehand(page, say));
}

async function ready(page: Page, { stage, screen }: Scene, say: Say): Promise<void> {
  // The wall has nothing around it.
  if (screen === 'wall') await page.getByRole('article').first().waitFor();
  else if (stage === 'readingOnly') await page.getByRole('region', { name: say('Notice') }).waitFor();
  else if (stage === 'shopless') await page.getByRole('heading', { name: say('Join your shop') }).waitFor();
  else await page.getByRole('link', { name: say(`Shop health: ${String(say('Healthy'))}`) }).waitFor();
}
