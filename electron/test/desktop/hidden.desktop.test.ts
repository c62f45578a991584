/** Started in the tray, the app has no page until something opens its window. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { evalInMain, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { startSessionBus } from '../../desktop/testing/session-bus.ts';
import { startApp, startUnjoinedApp, waitForErrorPage } from '../../desktop/testing/solo-app.ts';
import { openPanel } from '../../desktop/testing/status-notifier.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { type RunningApp, runApp } from '../support/app-process.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';

const ELECTRON = `require('electron')`;
const pageUrl = (app: RunningApp) =>
  evalInMain(app, `${ELECTRON}.BrowserWindow.getAllWindows()[0].webContents.getURL()`);

async function expectNoPage(app: RunningApp): Promise<void> {
  expect(await isWindowVisible(app)).toBe(false);
  expect(await pageUrl(app)).toBe('');
}

async function openedPage(app: RunningApp) {
  await until('a page', async () => (await pageUrl(app)) !== '');
  expect(await isWindowVisible(app)).toBe(true);
  return connectToPage(app);
}

it('serves HTTP without a page, and opens the form that the tray menu asks for', async () => {
  const bus = await startSessionBus();
  onTestFinished(() => bus.stop());
  const panel = await openPanel(await bus.connect());
  const args = ['--data', await createTempDir(), '--create', 'A', '--hidden'];
  const app = await startApp(args, { DBUS_SESSION_BUS_ADDRESS: bus.address });
  // The default port is free, because the test has its own network.
  await addPrinterWithRetry('http://127.0.0.1:5100', 'in-the-tray');
  await expectNoPage(app);
  const item = await panel.item();
  await item.waitFor('its menu', ({ menu }) => menu.includes('New job…'));
  await item.clickMenuItem('New job…');
  await (await openedPage(app)).getByRole('dialog', { name: 'New job' }).waitFor();
});

it.each([
  ['a second instance', [], 'Welcome to PrintRaft'],
  ['a link', ['--', 'printraft://join/PR1-0K3ZQ-7XW2M-4B9TA'], 'Invitation received.'],
])('opens for %s', async (_, args, text) => {
  const data = await createTempDir();
  const app = await startUnjoinedApp(data, '--hidden');
  await runApp({ args: ['--data', data, '--hidden'] }).ended;
  await expectNoPage(app);
  await runApp({ args: ['--data', data, ...args] }).ended;
  await (await openedPage(app)).getByText(text).waitFor();
});

it('opens for an error', async () => {
  const data = await createTempDir();
  await writeFile(join(data, 'shop.json'), '{"format":2}');
  const { reason } = await waitForErrorPage(await openedPage(await startUnjoinedApp(data, '--hidden')));
  expect(reason).toContain('an earlier version');
});

it('stays hidden if the window was maximised, and remembers that it was', async () => {
  const data = await createTempDir();
  const file = join(data, 'desktop', 'window.json');
  await mkdir(join(data, 'desktop'));
  await writeFile(
    file,
    JSON.stringify({ bounds: { x: 0, y: 0, width: 1000, height: 700 }, maximized: true }),
  );
  const app = await startUnjoinedApp(data, '--hidden');
  await expectNoPage(app);
  await app.kill('SIGTERM');
  expect(JSON.parse(await readFile(file, 'utf8'))).toMatchObject({ maximized: true });
});
