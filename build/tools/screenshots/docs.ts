/** Screenshots for the README and docs, showing the demo's shop and simulated printers. */
import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { Language } from '#shared/i18n/language.ts';
import { prepareDemoData } from '#electron/cli/demo/demo-data.ts';
import { DEFAULT_PRINT_SECONDS } from '#electron/cli/demo/demo-options.ts';
import {
  connectPrinters,
  type DemoPrinter,
  startDemoPrinters,
  startOpeningPrints,
} from '#electron/cli/demo/demo-printers.ts';
import { CAPTURE_MINUTE } from '#electron/cli/demo/sample-history.ts';
import { contactSheet } from '../../icons/sheet.ts';
import { recordFailover } from './animation.ts';
import { play, startStage } from './play.ts';
import { createTranslate } from './translate.ts';
import { MIXED } from './scenes/mixed.ts';
import { chooseListings } from './scenes/products.ts';
import type { Scene } from './scenes/scene.ts';
import { SETTLE_MS } from './page-driver.ts';
import { startUnjoined, startShopWithHistory } from './shop.ts';
import type { RunningShop, ShopWithHistory } from './shop.ts';
import { ownerHeaders, signInAsOwner } from '#electron/test/support/owner.ts';

type Screenshot = Readonly<{
  /** The scene's name is also the file name. */
  scene: Scene;
  theme?: 'light' | 'dark';
  language?: Language;
  size?: Readonly<{ width: number; height: number }>;
}>;

const WIDE = { width: 1440, height: 900 };
const LAPTOP = { width: 1280, height: 768 };
const PHONE = { width: 390, height: 844 };
/** The count of tasks appears only once the planner has finished. */
const waitForPlan: Scene['act'] = ({ page }) => page.locator('.nav-badges [data-severity="task"]').waitFor();
/** A Shopify export whose titles match parts in the demo's library. */
const LISTINGS = `Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Status
pen-cup,Pen Cup,Color,Yellow,CUP-YEL,9.00,active
pen-cup,,,Black,CUP-BLK,9.00,
drawer-tray,Drawer Tray,Color,White,TRAY-WHT,7.50,active
drawer-tray,,,Grey,TRAY-GRY,7.50,
card-holder,Card Holder,,,CARD,6.00,active
topper,Personalised Cake Topper,,,TOPPER,12.00,active
`;
const fillOrder: Scene['act'] = async ({ page, press, field, see }) => {
  await press('New order');
  await field('Customer').fill('Lindner Cycles');
  for (const [name, quantity] of [
    ['Corner bracket', '8'],
    ['cable-clips', '24'],
  ] as const) {
    await field('Items').click();
    await page.getByRole('option', { name }).first().click();
    await page.locator('.picker-popover').waitFor({ state: 'detached' });
    await page.getByRole('dialog').getByLabel('Quantity').last().fill(quantity);
  }
  await see('.delivery-estimate dl');
  await page.locator('.delivery-estimate[aria-busy=true]').waitFor({ state: 'detached' });
};
const SCREENSHOTS: readonly Screenshot[] = [
  { scene: { name: 'printers', stage: 'day', screen: 'printers', act: waitForPlan } },
  {
    scene: { name: 'today', stage: 'day', screen: 'today', act: waitForPlan },
    size: { width: 1280, height: 620 },
  },
  {
    scene: {
      name: 'reports',
      stage: 'day',
      screen: 'reports',
      act: ({ page }) => page.locator('canvas').waitFor(),
    },
  },
  { scene: { name: 'files', stage: 'day', screen: 'files' } },
  {
    scene: {
      name: 'jobs-dark',
      stage: 'day',
      screen: 'jobs',
      // The expected finishes come after the jobs.
      act: ({ page }) =>
        page.getByRole('row', { name: 'first-aid-sign' }).first().locator('time').first().waitFor(),
    },
    theme: 'dark',
  },
  {
    scene: { name: 'wall-dark', stage: 'day', screen: 'wall' },
    theme: 'dark',
    size: { width: 1920, height: 1080 },
  },
  { scene: { name: 'phone', stage: 'day', screen: 'printers' }, size: PHONE },
  {
    scene: {
      name: 'timeline',
      stage: 'day',
      screen: 'jobs/timeline',
      act: ({ see }) => see('.timeline-bar'),
    },
    size: LAPTOP,
  },
  { scene: { name: 'orders-new', stage: 'day', screen: 'orders', act: fillOrder }, size: LAPTOP },
  {
    scene: { name: 'products-listings', stage: 'day', screen: 'products', act: chooseListings(LISTINGS) },
    size: LAPTOP,
  },
];
/** With two of three workstations off. */
const READ_ONLY: Screenshot = {
  scene: { name: 'read-only', stage: 'readOnly', screen: 'settings/computers' },
};
const FAILOVER: Screenshot = {
  scene: { name: 'failover', stage: 'day', screen: 'printers' },
  size: { ...WIDE, height: 700 },
};
const SMALL = { width: 900, height: 460 };

/** Shifts the clock forward so that the simulated history never predates the shop's certificates. */
const AHEAD_DAYS = 32;
const NAMES = ['Office', 'Workshop', 'Laser-PC'];

const asOwner = (url: string) => ({ url, headers: ownerHeaders(url) });

/** Saves the screenshots to `directory`. Returns the path and size of each. */
export async function captureForDocs(browser: Browser, directory: string): Promise<readonly string[]> {
  await writeFile(join(directory, 'tray-icons.png'), await contactSheet());
  const at = new Date();
  at.setDate(at.getDate() + AHEAD_DAYS);
  at.setHours(0, CAPTURE_MINUTE, 0, 0);
  const shop = await startShopWithHistory(NAMES, (url) => prepareDemoData(asOwner(url)), at.getTime());
  const printers = await startDemoPrinters(DEFAULT_PRINT_SECONDS * 1000);
  const saved: string[] = [];
  const capture = async (shot: Screenshot) => {
    const page = await openPage(browser, shot);
    await play(page, shop, shot.scene, createTranslate(shot.language ?? 'en'));
    saved.push(await save(page, join(directory, `${shot.scene.name}.png`)));
  };
  try {
    const target = asOwner(shop.urls[0] ?? '');
    await connectPrinters(target, printers);
    await startOpeningPrints(target, printers);
    // The opening prints begin part-way through.
    await shop.advanceClocks(5 * 60_000);
    for (const shot of SCREENSHOTS) await capture(shot);
    const page = await openPage(browser, { ...READ_ONLY, size: SMALL });
    saved.push(await captureJoin(page, shop, join(directory, 'joining.png')));
    saved.push(await captureFailover(browser, shop, printers, join(directory, 'failover.gif')));
    await Promise.all([shop.kill(1), shop.kill(2)]);
    await capture(READ_ONLY);
  } finally {
    await shop.stop();
    await Promise.all(printers.map((printer) => printer.close()));
  }
  for (const scene of MIXED) saved.push(await captureOnOwnStage(browser, scene, directory));
  return saved;
}

/** Captures a scene that the demo's shop cannot show. */
async function captureOnOwnStage(browser: Browser, scene: Scene, directory: string): Promise<string> {
  const shop = await startStage(scene.stage);
  try {
    const page = await openPage(browser, { scene });
    await play(page, shop, scene, createTranslate('en'));
    return await save(page, join(directory, `${scene.name}.png`));
  } finally {
    await shop.stop();
  }
}

async function openPage(browser: Browser, { theme, language, size }: Screenshot): Promise<Page> {
  const context = await browser.newContext({
    viewport: size ?? WIDE,
    colorScheme: theme ?? 'light',
    reducedMotion: 'reduce',
    locale: language === 'de' ? 'de-DE' : 'en-GB',
  });
  return context.newPage();
}

/** Captures a joining workstation at the six-digit comparison. */
async function captureJoin(page: Page, shop: ShopWithHistory, path: string): Promise<string> {
  const joiner: RunningShop = await startUnjoined();
  try {
    await signInAsOwner(page.context(), joiner.urls[0] ?? '');
    await page.goto(joiner.urls[0] ?? '');
    await page.getByRole('button', { name: 'Join one' }).click();
    await page.getByLabel('This computer’s name').fill('Store');
    await page.getByLabel('Address of one of its computers').fill(`127.0.0.1:${shop.peerPort}`);
    await page.getByRole('button', { name: 'Connect' }).click();
    await page.locator('.onboarding-digits').waitFor();
    return await save(page, path);
  } finally {
    await joiner.stop();
  }
}

/** Kills the second or third workstation while the first one shows the printers. */
async function captureFailover(
  browser: Browser,
  shop: RunningShop,
  printers: readonly DemoPrinter[],
  path: string,
): Promise<string> {
  const page = await openPage(browser, FAILOVER);
  await play(page, shop, FAILOVER.scene, createTranslate('en'));
  for (const printer of printers.filter(({ opening }) => opening !== undefined)) {
    await page.getByRole('link', { name: printer.id, exact: true }).click();
    const text = await page
      .getByRole('region', { name: `Status of ${printer.id}` })
      .getByText('Connected via')
      .innerText();
    const name = NAMES.slice(1).find((other) => text.includes(`Connected via ${other}`));
    if (name === undefined) continue;
    await writeFile(
      path,
      await recordFailover(page, printer, { name, kill: () => shop.kill(NAMES.indexOf(name)) }),
    );
    await page.context().close();
    return describeFile(path);
  }
  throw new Error('The first workstation controls every running print.');
}

async function save(page: Page, path: string): Promise<string> {
  await page.waitForTimeout(SETTLE_MS);
  // Only the cameras on screen load a picture.
  await page.waitForFunction(() =>
    [...document.querySelectorAll('.camera:not(:has(img))')].every(
      (camera) => camera.getBoundingClientRect().top >= innerHeight,
    ),
  );
  await page.waitForFunction(() =>
    [...document.images].every((image) => image.complete || image.getBoundingClientRect().top >= innerHeight),
  );
  await page.screenshot({ path });
  await page.context().close();
  return describeFile(path);
}

async function describeFile(path: string): Promise<string> {
  return `${path}: ${Math.ceil((await stat(path)).size / 1000)} kB`;
}
