/** Closing the window while a button's command (no form involved) is in flight. */
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { UI_TIMEOUT_MS } from '../support/ui-driver.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, waitForDetached, printerOf, expectText } from '../support/pages.ts';

const fixture = setupE2e(
  [{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' }],
  { workstations: 3 },
);
const NUMBER = 1;
const others = [2, 3];

beforeEach(async () => {
  await fixture().shop.waitForLeader();
});
afterEach(async () => {
  const { shop } = fixture();
  for (const number of others) if (shop.isRunning(number)) shop.signal(number, 'SIGCONT');
  await shop.startAll();
});

const chooseInMenu = async (page: Page, item: string) => {
  await button(printerOf(page, 'MK4S-1'), 'More actions for MK4S-1').click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
};
/** Storage keys of the unconfirmed commands that the next window would report. */
const unconfirmedKeys = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('printraft.command.')));
const unconfirmedNotice = (page: Page) =>
  page.locator('.notice').filter({ hasText: 'before this change was confirmed' });

it('reports an unconfirmed change on reopening and applies it once', async () => {
  const { shop, ui } = fixture();
  const page = await ui.open(NUMBER);
  // Pause the other nodes so the command cannot commit.
  for (const number of others) shop.signal(number, 'SIGSTOP');
  await chooseInMenu(page, 'Start maintenance');
  await expectText(printerOf(page, 'MK4S-1'), 'Saving…');

  const reopened = await ui.reopen(page);
  await expectText(unconfirmedNotice(reopened), 'printer MK4S-1', 'may not have been saved');
  for (const number of others) shop.signal(number, 'SIGCONT');
  await shop.waitForLeader();
  await button(unconfirmedNotice(reopened), 'Check again').click();
  await waitForDetached(unconfirmedNotice(reopened));
  await expectText(printerOf(reopened, 'MK4S-1'), /maintenance/i);

  // Once confirmed, it is not reported again.
  await vi.waitFor(async () => expect(await unconfirmedKeys(reopened)).toEqual([]), UI_TIMEOUT_MS);
  const third = await ui.reopen(reopened);
  await expectText(printerOf(third, 'MK4S-1'), /maintenance/i);
  expect(await unconfirmedKeys(third)).toEqual([]);
});

it('does not report a change confirmed before the window closed', async () => {
  const { ui } = fixture();
  const page = await ui.open(NUMBER);
  await chooseInMenu(page, 'End maintenance');
  await expectText(printerOf(page, 'MK4S-1'), 'Idle');
  await vi.waitFor(async () => expect(await unconfirmedKeys(page)).toEqual([]), UI_TIMEOUT_MS);
  const reopened = await ui.reopen(page);
  await expectText(printerOf(reopened, 'MK4S-1'), 'Idle');
  expect(await unconfirmedKeys(reopened)).toEqual([]);
});
