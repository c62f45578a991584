/** Recovery from crashes and hangs in the renderer and the main process. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { dialogOf, fill, openByButton, printerOf, submit, valuesOf } from '../../renderer/testing/pages.ts';
import { untilAdded } from '../testing/add-printer.ts';
import { emptyPlace } from '../testing/place.ts';
import { until } from '../testing/until.ts';
import { pageOf } from './testing/app-page.ts';
import { inMain, isShown } from './testing/main-process.ts';
import { choose, showsConsole, showsTrouble, startSolo } from './testing/solo-app.ts';
import type { SoloApp } from './testing/solo-app.ts';

const CLOSED_EARLY = fileURLToPath(new URL('testing/closed-early.cjs', import.meta.url));
const STUCK_LOAD = fileURLToPath(new URL('testing/stuck-load.cjs', import.meta.url));
const WINDOW = `require('electron').BrowserWindow.getAllWindows()[0]`;

/** Crashes the renderer and resolves with the URL that loads next. */
async function crashPage({ app }: SoloApp): Promise<string> {
  const loaded = `new Promise((resolve) => {
    const { webContents } = ${WINDOW};
    webContents.once('did-finish-load', () => resolve(webContents.getURL()));
    webContents.forcefullyCrashRenderer();
  })`;
  return z.string().parse(await inMain(app, loaded));
}

describe("renderer crash", () => {
  it("reloads and restores a partly filled form", async () => {
    const solo = await startSolo(await emptyPlace());
    const typed = { Manufacturer: 'Prusa', Model: 'MK4S', Note: 'half a thought' };
    const before = await showsConsole(solo.app);
    await fill(await openByButton(before, 'Add printer', 'Add printer'), typed);
    expect(await crashPage(solo)).toMatch(/^app:\/\/printraft\//);

    // The open dialog hides everything else from role-based locators.
    const page = await pageOf(solo.app);
    const dialog = dialogOf(page, 'Add printer');
    await dialog.waitFor();
    expect(await valuesOf(dialog, Object.keys(typed))).toEqual(typed);
    await submit(dialog, 'Add printer');
    await page.getByRole('article').filter({ hasText: 'half a thought' }).waitFor();
  });

  it("shows the error page after repeated crashes, keeps serving and recovers on Try again", async () => {
    const solo = await startSolo(await emptyPlace());
    await showsConsole(solo.app);
    const came: string[] = [];
    for (let n = 0; n < 4; n += 1) came.push(new URL(await crashPage(solo)).host);
    expect(came).toEqual(['printraft', 'printraft', 'printraft', 'trouble']);
    await untilAdded(solo.url, 'P-1');
    const { page, reason } = await showsTrouble(solo.app);
    expect(reason).toBe('The window crashed several times within a minute.');
    await choose(page, 'Try again');
    await printerOf(await showsConsole(page), 'P-1').waitFor();
  });
});

describe("stalled page load", () => {
  it("reloads the page and becomes ready", async () => {
    const { app } = await startSolo(await emptyPlace(), { NODE_OPTIONS: `--require ${STUCK_LOAD}` });
    await app.said(/failed to load; reloading/);
    await showsConsole(app);
  });
});

describe("unresponsive renderer", () => {
  it("is reloaded after failing to handle a click", async () => {
    const { app } = await startSolo(await emptyPlace());
    // Do not attach a debugger yet: Chromium would treat the hang as a breakpoint.
    const hangs = `new Promise((resolve) => {
      const { webContents } = ${WINDOW};
      webContents.once('console-message', () => {
        webContents.once('did-finish-load', () => resolve());
        webContents.sendInputEvent({ type: 'mouseDown', x: 300, y: 300, button: 'left', clickCount: 1 });
      });
      void webContents.executeJavaScript('console.log("from here on"); for (;;);');
    })`;
    await inMain(app, hangs);
    await app.said(/is not responding; reloading/);
    await showsConsole(app);
  });
});

describe("window closed just before it is first shown", () => {
  it('stays closed', async () => {
    const { app } = await startSolo(await emptyPlace(), { NODE_OPTIONS: `--require ${CLOSED_EARLY}` });
    expect(await inMain(app, 'globalThis.closed')).toBe('early');
    expect(await isShown(app)).toBe(false);
  });
});

describe("main process crash", () => {
  it("restores data and window bounds after SIGKILL", async () => {
    const data = await emptyPlace();
    const first = await startSolo(data);
    await showsConsole(first.app);
    await untilAdded(first.url, 'P-1');
    const bounds = { x: 60, y: 50, width: 900, height: 700 };
    await inMain(first.app, `${WINDOW}.setBounds(${JSON.stringify(bounds)})`);
    const kept = join(data, 'desktop', 'window.json');
    await until('the window bounds are saved', async () => {
      const text = await readFile(kept, 'utf8').catch(() => '');
      return text.includes('"width":900');
    });
    await first.app.kill('SIGKILL');

    const again = await startSolo(data);
    await printerOf(await showsConsole(again.app), 'P-1').waitFor();
    expect(await inMain(again.app, `${WINDOW}.getBounds()`)).toEqual(bounds);
  });

  it("exits and writes a crash report on an uncaught exception", async () => {
    const data = await emptyPlace();
    const { app } = await startSolo(data);
    await showsConsole(app);
    await inMain(app, `void setTimeout(() => { throw new Error('unexpected test error'); })`);
    expect(await app.ended).toEqual({ code: 1, signal: null });
    expect(await readFile(join(data, 'crash.txt'), 'utf8')).toContain('unexpected test error');
  });
});
