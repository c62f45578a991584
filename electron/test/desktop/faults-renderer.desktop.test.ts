/** Recovery from crashes and hangs in the renderer and the main process. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { dialogOf, fill, openByButton, printerOf, submit, valuesOf } from '#renderer/test/support/pages.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { evalInMain, isWindowVisible } from '../../desktop/testing/main-process.ts';
import {
  clickRecoveryAction,
  showPrinters,
  waitForShopUi,
  waitForErrorPage,
  startSolo,
} from '../../desktop/testing/solo-app.ts';
import type { SoloApp } from '../../desktop/testing/solo-app.ts';

const CLOSED_EARLY = fileURLToPath(new URL('../../desktop/testing/closed-early.cjs', import.meta.url));
const STUCK_LOAD = fileURLToPath(new URL('../../desktop/testing/stuck-load.cjs', import.meta.url));
const WINDOW = `require('electron').BrowserWindow.getAllWindows()[0]`;

/** Crashes the renderer and resolves with the URL that loads next. */
async function crashPage({ app }: SoloApp): Promise<string> {
  const loaded = `new Promise((resolve) => {
    const { webContents } = ${WINDOW};
    webContents.once('did-finish-load', () => resolve(webContents.getURL()));
    webContents.forcefullyCrashRenderer();
  })`;
  return z.string().parse(await evalInMain(app, loaded));
}

describe('renderer crash', () => {
  it('reloads and restores a partly filled form', async () => {
    const solo = await startSolo(await createTempDir());
    const typed = { Manufacturer: 'Prusa', Model: 'MK4S', Note: 'half a thought' };
    const before = await waitForShopUi(solo.app);
    await fill(await openByButton(before, 'Add a printer', 'Add printer'), typed);
    expect(await crashPage(solo)).toMatch(/^app:\/\/printraft\//);

    // The open dialog hides everything else from role-based locators.
    const page = await connectToPage(solo.app);
    const dialog = dialogOf(page, 'Add printer');
    await dialog.waitFor();
    expect(await valuesOf(dialog, Object.keys(typed))).toEqual(typed);
    await submit(dialog, 'Add printer');
    await showPrinters(page);
    await page.getByRole('article').filter({ hasText: 'half a thought' }).waitFor();
  });

  it('shows the error page after repeated crashes, keeps serving and recovers on Try again', async () => {
    const solo = await startSolo(await createTempDir());
    await waitForShopUi(solo.app);
    const hosts: string[] = [];
    for (let n = 0; n < 4; n += 1) hosts.push(new URL(await crashPage(solo)).host);
    expect(hosts).toEqual(['printraft', 'printraft', 'printraft', 'error']);
    await addPrinterWithRetry(solo.url, 'P-1');
    const { page, reason } = await waitForErrorPage(solo.app);
    expect(reason).toBe('The window crashed several times within a minute.');
    await clickRecoveryAction(page, 'Try again');
    await printerOf(await showPrinters(page), 'P-1').waitFor();
  });
});

describe('stalled page load', () => {
  it('reloads the page and becomes ready', async () => {
    const { app } = await startSolo(await createTempDir(), { NODE_OPTIONS: `--require ${STUCK_LOAD}` });
    await app.waitForOutput(/failed to load; reloading/);
    await waitForShopUi(app);
  });
});

describe('unresponsive renderer', () => {
  it('is reloaded after failing to handle a click', async () => {
    const { app } = await startSolo(await createTempDir());
    // Do not attach a debugger yet: Chromium would treat the hang as a breakpoint.
    const hangs = `new Promise((resolve) => {
      const { webContents } = ${WINDOW};
      webContents.once('console-message', () => {
        webContents.once('did-finish-load', () => resolve());
        webContents.sendInputEvent({ type: 'mouseDown', x: 300, y: 300, button: 'left', clickCount: 1 });
      });
      void webContents.executeJavaScript('console.log("from here on"); for (;;);');
    })`;
    await evalInMain(app, hangs);
    await app.waitForOutput(/is not responding; reloading/);
    await waitForShopUi(app);
  });
});

describe('window closed just before it is first shown', () => {
  it('stays closed', async () => {
    const { app } = await startSolo(await createTempDir(), { NODE_OPTIONS: `--require ${CLOSED_EARLY}` });
    expect(await evalInMain(app, 'globalThis.closed')).toBe('early');
    expect(await isWindowVisible(app)).toBe(false);
  });
});

describe('main process crash', () => {
  it('restores data and window bounds after SIGKILL', async () => {
    const data = await createTempDir();
    const first = await startSolo(data);
    await waitForShopUi(first.app);
    await addPrinterWithRetry(first.url, 'P-1');
    const bounds = { x: 60, y: 50, width: 900, height: 700 };
    await evalInMain(first.app, `${WINDOW}.setBounds(${JSON.stringify(bounds)})`);
    const stateFile = join(data, 'desktop', 'window.json');
    await until('the window bounds are saved', async () => {
      const text = await readFile(stateFile, 'utf8').catch(() => '');
      return text.includes('"width":900');
    });
    await first.app.kill('SIGKILL');

    const restarted = await startSolo(data);
    await printerOf(await showPrinters(restarted.app), 'P-1').waitFor();
    expect(await evalInMain(restarted.app, `${WINDOW}.getBounds()`)).toEqual(bounds);
  });

  it('exits and writes a crash report on an uncaught exception', async () => {
    const data = await createTempDir();
    const { app } = await startSolo(data);
    await waitForShopUi(app);
    await evalInMain(app, `void setTimeout(() => { throw new Error('unexpected test error'); })`);
    expect(await app.ended).toEqual({ code: 1, signal: null });
    expect(await readFile(join(data, 'crash.txt'), 'utf8')).toContain('unexpected test error');
  });
});
