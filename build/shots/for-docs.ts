/** Screenshots for the README and docs, showing a shop on its third day. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { Language } from '../../shared/words/language.ts';
import { LOOKED_AT_MINUTE, sampleDay } from './day.ts';
import { play } from './play.ts';
import { sayIn } from './say.ts';
import { press, type Scene } from './scenes/scene.ts';
import { SETTLE_MS } from './stagehand.ts';
import { startShopless, startShopOfDays } from './shop.ts';
import type { RunningShop, ShopOfDays } from './shop.ts';

type Picture = Readonly<{
  /** The scene's name is also the file name. */
  scene: Scene;
  theme?: 'light' | 'dark';
  language?: Language;
  size?: Readonly<{ width: number; height: number }>;
}>;

const WIDE = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
const PICTURES: readonly Picture[] = [
  { scene: { name: 'printers', stage: 'day', screen: 'printers' } },
  { scene: { name: 'jobs-dark', stage: 'day', screen: 'jobs' }, theme: 'dark' },
  { scene: { name: 'board-german', stage: 'day', screen: 'jobs', act: press('Board') }, language: 'de' },
  {
    scene: { name: 'wall-dark', stage: 'day', screen: 'wall' },
    theme: 'dark',
    size: { width: 1920, height: 1080 },
  },
  { scene: { name: 'phone', stage: 'day', screen: 'printers' }, size: PHONE },
];
/** With two of three workstations off. */
const CUT_OFF: Picture = { scene: { name: 'reading-only', stage: 'readingOnly', screen: 'shop' } };
const SMALL = { width: 900, height: 460 };

/** Shifts the clock forward so that the simulated history never predates the shop's certificates. */
const AHEAD_DAYS = 4;
const NAMES = ['Office', 'Workshop', 'Laser-PC'];

/** Saves the screenshots to `directory`. Returns the path and size of each. */
export async function takeForDocs(browser: Browser, directory: string): Promise<readonly string[]> {
  const at = new Date();
  at.setDate(at.getDate() + AHEAD_DAYS);
  at.setHours(0, LOOKED_AT_MINUTE, 0, 0);
  const shop = await startShopOfDays(NAMES, sampleDay(), at.getTime());
  const made: string[] = [];
  const take = async (picture: Picture) => {
    const page = await opened(browser, picture);
    await play(page, shop, picture.scene, sayIn(picture.language ?? 'en'));
    made.push(await keep(page, join(directory, `${picture.scene.name}.png`)));
  };
  try {
    for (const picture of PICTURES) await take(picture);
    const page = await opened(browser, { ...CUT_OFF, size: SMALL });
    made.push(await joining(page, shop, join(directory, 'joining.png')));
    await Promise.all([shop.kill(1), shop.kill(2)]);
    await take(CUT_OFF);
  } finally {
    await shop.stop();
  }
  return made;
}

async function opened(browser: Browser, { theme, language, size }: Picture): Promise<Page> {
  const context = await browser.newContext({
    viewport: size ?? WIDE,
    colorScheme: theme ?? 'light',
    reducedMotion: 'reduce',
    locale: language === 'de' ? 'de-DE' : 'en-GB',
  });
  return context.newPage();
}

/** Captures a joining workstation at the six-digit comparison. */
async function joining(page: Page, shop: ShopOfDays, path: string): Promise<string> {
  const newcomer: RunningShop = await startShopless();
  try {
    await page.goto(newcomer.urls[0] ?? '');
    await page.getByLabel('Workstation name').fill('Store');
    await page.getByLabel('Workstation address').fill(`127.0.0.1:${shop.linkPort}`);
    await page.getByRole('button', { name: 'Connect' }).click();
    await page.locator('.lobby-digits').waitFor();
    return await keep(page, path);
  } finally {
    await newcomer.stop();
  }
}

async function keep(page: Page, path: string): Promise<string> {
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path });
  await page.context().close();
  return `${path}: ${Math.ceil((await stat(path)).size / 1000)} kB`;
}
