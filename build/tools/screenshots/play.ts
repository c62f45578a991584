/** Starts a stage and drives a scene to the state to be captured. */
import type { Page } from 'playwright-core';
import { sampleShop } from '#shared/sample/shop.ts';
import { crowdedShop } from './crowded-shop.ts';
import { startLibraryShop } from './library-shop.ts';
import type { Translate } from './translate.ts';
import { addPeople } from './scenes/access.ts';
import { setUpAlarms } from './scenes/alarms.ts';
import { MATERIALS_SHOP } from './scenes/materials.ts';
import { addModel, addPersonalised } from './scenes/models.ts';
import { sampleOrders } from './scenes/orders.ts';
import { sampleProducts } from './scenes/products.ts';
import type { Scene, Stage } from './scenes/scene.ts';
import { startShop, startShopWithHistory, startUnjoined } from './shop.ts';
import type { RunningShop } from './shop.ts';
import { createPageDriver } from './page-driver.ts';
import { signInAsOwner } from '#electron/test/support/owner.ts';
import { startConnectedShop } from './connected-shop.ts';
import { setUpPower } from './power-shop.ts';
import { setUpDispatch } from './scenes/schedule.ts';
import { withPastOrders } from '#electron/cli/demo/past-orders.ts';
import { sampleHistory } from '#electron/cli/demo/sample-history.ts';
import { addMixedPlate } from './scenes/mixed.ts';

export const STAGES: readonly Stage[] = [
  'busy',
  'readOnly',
  'empty',
  'crowded',
  'materials',
  'library',
  'orders',
  'models',
  'connected',
  'automatic',
  'power',
  'alarms',
  'history',
  'people',
  'shopless',
];

const NAMES = ['Office', 'Workshop', 'Laser-PC'];
/** Advances the page's clock so that elapsed times are not all zero. */
const LATER_MS = (2 * 60 + 17) * 60_000;
const TIMEOUT_MS = 30_000;

/** Starts and seeds a stage's workstations. The caller must stop them. */
export async function startStage(stage: Stage): Promise<RunningShop> {
  if (stage === 'shopless') return startUnjoined();
  if (stage === 'materials') return startShop(NAMES, MATERIALS_SHOP);
  if (stage === 'empty') return startShop(NAMES, []);
  if (stage === 'crowded') return startShop(NAMES, crowdedShop());
  if (stage === 'library') return startLibraryShop(NAMES);
  if (stage === 'orders')
    return startLibraryShop(NAMES, (files) => [...sampleOrders(files), ...sampleProducts(files)]);
  if (stage === 'models') {
    const shop = await startLibraryShop(NAMES);
    await addModel(shop.urls[0] ?? '');
    await addPersonalised(shop.urls[0] ?? '');
    await addMixedPlate(shop.urls[0] ?? '');
    return shop;
  }
  if (stage === 'automatic') return startConnectedShop(NAMES, setUpDispatch);
  if (stage === 'power') return startConnectedShop(NAMES, setUpPower);
  if (stage === 'alarms') return startConnectedShop(NAMES, setUpAlarms);
  if (stage === 'connected') return startConnectedShop(NAMES);
  if (stage === 'history') {
    const events = withPastOrders(sampleHistory());
    return startShopWithHistory(NAMES, () => Promise.resolve(events), Date.now() + (events[0]?.ago ?? 0));
  }
  const shop = await startShop(NAMES, sampleShop());
  if (stage === 'readOnly') await Promise.all([shop.kill(1), shop.kill(2)]);
  if (stage === 'people') await addPeople(shop.urls[0] ?? '');
  return shop;
}

/** Opens the UI and runs the scene's actions. */
export async function play(page: Page, shop: RunningShop, scene: Scene, translate: Translate): Promise<void> {
  page.setDefaultTimeout(TIMEOUT_MS);
  const clockOffsetMs = shop.clockOffsetMs();
  await page.clock.setFixedTime(Date.now() + (clockOffsetMs === 0 ? LATER_MS : clockOffsetMs));
  await signInAsOwner(page.context(), shop.urls[0] ?? '');
  await scene.before?.(page);
  await page.goto(`${shop.urls[0] ?? ''}/#/${scene.screen}`);
  if (!scene.before) await waitUntilReady(page, scene, translate);
  await scene.act?.(createPageDriver(page, translate));
  await page.locator('[data-planning=true]').waitFor({ state: 'detached' });
}

async function waitUntilReady(page: Page, { stage, screen }: Scene, translate: Translate): Promise<void> {
  // The wall display has no navigation shell.
  if (screen === 'wall') await page.getByRole('article').first().waitFor();
  else if (stage === 'readOnly') await page.getByRole('region', { name: translate('Notice') }).waitFor();
  else if (stage === 'shopless')
    await page.getByRole('heading', { name: translate('Welcome to PrintRaft') }).waitFor();
  else await page.locator('.side[data-health=good]').waitFor();
}
