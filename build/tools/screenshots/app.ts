/**
 * `npm run shots -- app`: saves screenshots of the real app window to .shots/ in both themes: healthy, read-only
 * and after a failed start.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { attachToWindow } from '#electron/desktop/testing/attach.ts';
import { evalInMain } from '#electron/desktop/testing/main-process.ts';
import { createShop } from '#electron/test/support/shop-processes.ts';
import type { ShopProcesses } from '#electron/test/support/shop-processes.ts';
import { sampleShop } from '#shared/sample/shop.ts';
import { runWithElectron } from '../test/electron-runtime.ts';
import { seedAsOwner } from '#electron/test/support/owner.ts';

const OUT = fileURLToPath(new URL('../../../.shots/', import.meta.url));
const APP = 1;
/** Lets fade-ins finish. */
const SETTLE_MS = 600;

const CAPTURE_SCRIPT = `require('electron').BrowserWindow.getAllWindows()[0].webContents.capturePage()
  .then((image) => image.toPNG().toString('base64'))`;

/** Captures the window in both themes. */
async function capture(shop: ShopProcesses, name: string, expectedText: string): Promise<void> {
  const { browser, page } = await attachToWindow(shop.app(APP));
  await page.getByText(expectedText).first().waitFor();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.waitForTimeout(SETTLE_MS);
    // Playwright's screenshot waits for a frame, which a virtual display may never paint.
    const png = z.base64().parse(await evalInMain(shop.app(APP), CAPTURE_SCRIPT));
    await writeFile(join(OUT, `${name}-${colorScheme}.png`), png, 'base64');
  }
  await browser.close();
}

async function captureAll(): Promise<void> {
  await mkdir(OUT, { recursive: true });
  const shop = await createShop({
    apps: (number) => number === APP,
  });
  try {
    await shop.startAll();
    await shop.waitForLeader();
    await seedAsOwner(shop.url(APP), sampleShop());
    await capture(shop, 'app-healthy', 'Healthy');
    await Promise.all([shop.kill(2), shop.kill(3)]);
    await capture(shop, 'app-read-only', 'Read-only');
    await shop.kill(APP);
    await writeFile(join(shop.directory(APP), 'shop.json'), 'damaged');
    shop.spawn(APP);
    await capture(shop, 'app-error', 'Try again');
  } finally {
    await shop.stopAll();
  }
  process.stdout.write(`6 screenshots in ${OUT}\n`);
}

await runWithElectron(import.meta.url, captureAll);
