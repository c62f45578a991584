/** However a system ends the app, it hands over first, so that the computer that is always on can carry on alone. */
import { expect, it } from 'vitest';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { openPrinterShop } from '../support/printer-shop.ts';

const ELECTRON = `require('electron')`;
const WINDOW = `${ELECTRON}.BrowserWindow.getAllWindows()[0]`;
const ALWAYS_ON = 1;

it.each([
  ['Windows', WINDOW, 'query-session-end'],
  ['Linux and macOS', `${ELECTRON}.powerMonitor`, 'shutdown'],
])('hands over when %s shuts down, also from the tray', async (_, target, event) => {
  const { shop, send } = await openPrinterShop({
    apps: (number) => number !== ALWAYS_ON,
    flags: (number) => (number === ALWAYS_ON ? [] : ['--inspect=0', ...(number === 2 ? ['--hidden'] : [])]),
  });
  await send('POST', '/membership', { action: 'pin', id: shop.id(ALWAYS_ON), pinned: true });
  for (const number of [2, 3]) {
    const emit = `(() => {
      let isDelayed = false;
      ${target}.emit('${event}', { preventDefault: () => (isDelayed = true), reasons: ['shutdown'] });
      return [isDelayed, ${WINDOW}.isVisible()];
    })()`;
    const [isDelayed, isVisible] = (await evalInMain(shop.app(number), emit)) as boolean[];
    expect(isDelayed).toBe(true);
    if (target === WINDOW) expect(isVisible).toBe(true);
    expect(await shop.app(number).ended).toEqual({ code: 0, signal: null });
  }
  await addPrinterWithRetry(shop.url(ALWAYS_ON), 'at-night');
});
