/** The app on a slow or hung disk. */
import { execFileSync } from 'node:child_process';
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { printerOf } from '#renderer/test/support/pages.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { stallableDisk } from '../support/stallable-disk.ts';
import { createTempDir } from '../support/fixtures.ts';
import { closeWindow, evalInMain } from '../../desktop/testing/main-process.ts';
import { showPrinters, startSolo } from '../../desktop/testing/solo-app.ts';
import { readWindowState } from '../../desktop/window-state.ts';

const SLOW_SYNC = fileURLToPath(new URL('../../desktop/testing/slow-sync.cjs', import.meta.url));
const WINDOW = `require('electron').BrowserWindow.getAllWindows()[0]`;

/** Replaces the file with a FIFO, so that writes block forever. */
async function makeHang(file: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  await rm(file, { force: true });
  execFileSync('mkfifo', [file]);
}

describe('slow disk', () => {
  it('saves the window bounds before exiting', async () => {
    const data = await createTempDir();
    const { app } = await startSolo(data, {
      PRINTRAFT_SYNC_MS: '150',
      NODE_OPTIONS: `--require ${SLOW_SYNC}`,
    });
    await evalInMain(app, `void ${WINDOW}.setSize(900, 700)`);
    expect(await app.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(readWindowState(join(data, 'desktop', 'window.json'))?.bounds).toMatchObject({ width: 900 });
  });
});

describe('hung disk', () => {
  it('still exits on quit and can be restarted', async () => {
    const data = await createTempDir();
    const disk = await stallableDisk();
    const { app, url } = await startSolo(data, {
      ...disk.setting.env,
      NODE_OPTIONS: `--require ${SLOW_SYNC}`,
    });
    await addPrinterWithRetry(url, 'P-1');
    disk.hang();
    app.signal('SIGTERM');
    expect(await app.ended).toEqual({ code: null, signal: 'SIGKILL' });
    expect(app.stderr).toContain('The disk is not responding');

    await printerOf(await showPrinters((await startSolo(data)).app), 'P-1').waitFor();
  });

  it('keeps serving while window state and log writes are blocked', async () => {
    const data = await createTempDir();
    const { app, url } = await startSolo(data);
    await makeHang(join(data, 'desktop', 'window.json'));
    await makeHang(join(data, 'desktop', 'logs', 'printraft.log'));
    await closeWindow(app);
    await evalInMain(app, `${WINDOW}.webContents.forcefullyCrashRenderer()`);
    await app.waitForOutput(/The renderer process exited/);
    await addPrinterWithRetry(url, 'P-1');
  });
});
