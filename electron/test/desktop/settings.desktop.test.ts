/** Settings changed in the UI apply to notifications and the language, and survive a restart. */
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { RunningApp } from '../support/app-process.ts';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { fetchAsOwner } from '../support/owner.ts';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { goTo, openSettings } from '#renderer/test/support/pages.ts';
import { until } from '../support/until.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { closeWindow, evalInMain } from '../../desktop/testing/main-process.ts';
import { finishPrint } from '../../desktop/testing/finish-print.ts';
import { NotificationService } from '../../desktop/testing/notification-service.ts';
import { startSessionBus } from '../../desktop/testing/session-bus.ts';
import { waitForShopUi, startApp, startSolo } from '../../desktop/testing/solo-app.ts';

async function showSettings(target: RunningApp | Page): Promise<Page> {
  const page = await waitForShopUi(target);
  await page.evaluate(() => {
    location.hash = '#/settings';
  });
  await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
  return page;
}

const quit = async (app: RunningApp) => expect(await app.kill('SIGTERM')).toEqual({ code: 0, signal: null });

it('applies language and notification settings immediately', async () => {
  const bus = await startSessionBus();
  onTestFinished(() => bus.stop());
  const desktop = await NotificationService.open(await bus.connect());
  const { app, url } = await startSolo(await createTempDir(), { DBUS_SESSION_BUS_ADDRESS: bus.address });
  const page = await showSettings(app);
  await openSettings(page, 'notifications');
  await page.getByRole('switch', { name: 'Low spools' }).uncheck();
  await openSettings(page, 'general');
  await page.getByRole('radio', { name: 'Deutsch' }).check();
  await page.getByRole('heading', { level: 1, name: 'Einstellungen' }).waitFor();
  expect(await page.evaluate(() => document.documentElement.lang)).toMatch(/^de/);
  await closeWindow(app);

  await finishPrint(url);
  const finished = await desktop.waitForTitle('Druck fertig');
  expect(finished.body).toBe('bracket.gcode auf MK4S-1');
  // They are batched, so a spool notification would have arrived by now.
  expect(desktop.shown.map(({ title }) => title)).toEqual(['Druck fertig']);
});

it('formats date inputs in the chosen language instead of the system language', async () => {
  const { app, url } = await startSolo(await createTempDir(), { LANGUAGE: 'en_US' });
  const page = await showSettings(app);
  const typeDueDate = async (day: string, time: string) => {
    await evalInMain(app, `require('electron').Menu.getApplicationMenu().getMenuItemById('newJob').click()`);
    const dialog = page.getByRole('dialog');
    await dialog.locator('summary').click();
    await dialog.locator('.deadline-input').getByRole('button').click();
    const due = dialog.locator('[name=dueAt]');
    await due.focus();
    await page.keyboard.type(day);
    // The year field accepts more digits, so it does not advance by itself.
    await page.keyboard.press('ArrowRight');
    await page.keyboard.type(time);
    const typed = await due.inputValue();
    await due.fill('');
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    return typed;
  };
  expect(await typeDueDate('12312026', '0205P')).toBe('2026-12-31T14:05');
  await page.getByRole('radio', { name: 'Deutsch' }).check();
  expect(await typeDueDate('31122026', '1405')).toBe('2026-12-31T14:05');
  // The date filter applies to finished jobs.
  await finishPrint(url);
  await page.evaluate(() => {
    location.hash = '#/jobs';
  });
  await page.getByRole('button', { name: 'Alle', exact: true }).click();
  await page.getByRole('button', { name: 'Filtern' }).click();
  const from = page.locator('input[type=date]').first();
  await from.focus();
  await page.keyboard.type('31122026');
  expect(await from.inputValue()).toBe('2026-12-31');
});

describe('persistence', () => {
  it('restores settings after a restart', async () => {
    const data = await createTempDir();
    const first = await startSolo(data);
    const page = await showSettings(first.app);
    await openSettings(page, 'notifications');
    await page.getByRole('switch', { name: 'Finished prints' }).uncheck();
    await openSettings(page, 'general');
    await page.getByRole('radio', { name: 'Deutsch' }).check();
    const file = join(data, 'desktop', 'settings.json');
    await until('the file', async () => (await readFile(file, 'utf8').catch(() => '')).includes('"de"'));
    await quit(first.app);

    const [http, peerPort] = await freePorts(2);
    const listenArgs = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
    const app = await startApp(['--data', data, ...listenArgs]);
    const restartedPage = await connectToPage(app);
    await restartedPage.evaluate(() => {
      location.hash = '#/settings';
    });
    await restartedPage.getByRole('heading', { level: 1, name: 'Einstellungen' }).waitFor();
    expect(await restartedPage.getByRole('radio', { name: 'Deutsch' }).isChecked()).toBe(true);
    await openSettings(restartedPage, 'notifications');
    expect(await restartedPage.getByRole('switch', { name: 'Fertige Drucke' }).isChecked()).toBe(false);
    // The route is in the URL, so it survives a reload.
    await restartedPage.reload();
    await restartedPage.getByRole('heading', { level: 1, name: 'Einstellungen' }).waitFor();
    expect(app.stderr).not.toContain('Policy violation');
  });
});

it('toggles the autostart entry', async () => {
  const config = await createTempDir();
  const env = { XDG_CONFIG_HOME: config, XDG_CONFIG_DIRS: await createTempDir() };
  const { app } = await startSolo(await createTempDir(), env);
  const page = await showSettings(app);
  const toggle = page.getByRole('switch', { name: 'Start at login' });
  expect(await toggle.isChecked()).toBe(false);
  await toggle.click();
  const entry = join(config, 'autostart', 'printraft.desktop');
  await until('the entry', () => Promise.resolve(existsSync(entry)));
  expect(await readFile(entry, 'utf8')).toMatch(/^Exec=\S.* --data \S+ --hidden$/m);
  await expect.poll(() => toggle.isChecked()).toBe(true);
  await toggle.click();
  await until('no entry', () => Promise.resolve(!existsSync(entry)));
  expect(await readdir(join(config, 'autostart'))).toEqual([]);
});

it('ends each warning about “Always on” with one click', async () => {
  const env = { XDG_CONFIG_HOME: await createTempDir(), XDG_CONFIG_DIRS: await createTempDir() };
  const { app, url } = await startSolo(await createTempDir(), env);
  const page = await showSettings(app);
  await page.getByRole('switch', { name: 'Stay awake' }).click();
  const membership = `${url}/api/v2/membership`;
  const { members } = MembershipResponse.parse(await (await fetchAsOwner(membership)).json());
  const body = JSON.stringify({ action: 'pin', id: members[0]?.id, pinned: true });
  await fetchAsOwner(membership, { method: 'POST', body, headers: { 'content-type': 'application/json' } });
  const fix = async (name: string) => {
    await page.getByRole('button', { name }).click();
    await page.getByRole('button', { name }).waitFor({ state: 'detached', timeout: 3_000 });
  };
  await goTo(page, 'Today');
  await fix('Stay awake');
  await goTo(page, 'Computers');
  await fix('Start at login');
  expect(await readdir(join(env.XDG_CONFIG_HOME, 'autostart'))).toEqual(['printraft.desktop']);
});

it('copies diagnostics without addresses or keys', async () => {
  const data = await createTempDir();
  const { app } = await startSolo(data);
  const page = await showSettings(app);
  await openSettings(page, 'about');
  await page.getByText(data, { exact: true }).waitFor();
  await page.locator('.side[data-health=good]').waitFor();
  await page.getByRole('button', { name: 'Copy diagnostics' }).click();
  await page.getByText('Copied to clipboard.').waitFor();
  const text = String(await evalInMain(app, `require('electron').clipboard.readText()`));
  expect(text).toMatch(/^PrintRaft \d+\.\d+\.\d+, build /);
  expect(text).toContain('Health: standalone; 1 of 1 workstations reachable');
  expect(text).toContain('Last crash: none');
  expect(text).not.toMatch(/127\.0\.0\.1|BEGIN/);
});
