/** Deep links only open a screen; they never trigger an action. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { runApp } from '../support/app-process.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { closeWindow, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { waitForShopUi, startUnjoinedApp, startSolo } from '../../desktop/testing/solo-app.ts';

const INVITATION = 'PR1-0K3ZQ-7XW2M-4B9TA';
const LINK = `printraft://join/${INVITATION}`;

/** Starts a second instance with the link, as the OS does. */
async function openLink(data: string, link: string): Promise<void> {
  const second = runApp({ args: ['--data', data, '--', link] });
  expect(await second.ended).toEqual({ code: 0, signal: null });
}

/** Checks that the invitation is filled in and has been removed from the URL. */
async function expectInvitationShown(page: Page): Promise<void> {
  await page.getByText('Invitation received.').waitFor();
  const text = await page.getByLabel('Invitation', { exact: true }).inputValue();
  // Ignore grouping: this invitation is shorter than a real one, and validation is left to the workstation.
  expect(text.replaceAll('-', '')).toBe(INVITATION.replaceAll('-', ''));
  await page.getByRole('heading', { level: 1, name: 'Welcome to PrintRaft' }).waitFor();
  expect(await page.evaluate(() => location.hash)).toBe('');
}

it('shows the join screen for a link from a second instance, without joining', async () => {
  const data = await createTempDir();
  const app = await startUnjoinedApp(data);
  const page = await connectToPage(app);
  await page.getByRole('heading', { level: 1, name: 'Welcome to PrintRaft' }).waitFor();
  await closeWindow(app);
  await openLink(data, LINK);
  await until('the window', () => isWindowVisible(app));
  await expectInvitationShown(page);
});

it('shows the invitation from a link at first launch', async () => {
  const app = await startUnjoinedApp(await createTempDir(), LINK);
  const page = await connectToPage(app);
  await expectInvitationShown(page);
});

it('explains that the workstation is already in a shop and discards the link', async () => {
  const data = await createTempDir();
  const { app } = await startSolo(data);
  const page = await waitForShopUi(app);
  await openLink(data, LINK);
  await page.getByText('This computer is already part of A.').waitFor();
  expect(await page.evaluate(() => location.hash)).toBe('#/today');
});

it('ignores an invalid link without logging its content', async () => {
  const data = await createTempDir();
  const { app } = await startSolo(data);
  const page = await waitForShopUi(app);
  const invalidLink = `printraft://leave/${INVITATION}?now`;
  await openLink(data, invalidLink);
  const line = `Ignored an unrecognised link of ${invalidLink.length} characters`;
  await until('the line', () => Promise.resolve(app.stderr.includes(line)));
  expect(await page.evaluate(() => location.hash)).toBe('');
  const log = await until('the line in the log', async () => {
    const text = await readFile(join(data, 'desktop', 'logs', 'printraft.log'), 'utf8').catch(() => '');
    return text.includes(line) && text;
  });
  expect(log + app.stderr).not.toContain('0K3ZQ');
});
