/** Closing the window while a button's command (no form involved) is in flight. */
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { PATIENCE_MS } from '../testing/consoles.ts';
import { closeAndOpen, startJourney } from '../testing/journey.ts';
import { button, gone, printerOf, says } from '../testing/pages.ts';

const journey = startJourney([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' },
]);
const NUMBER = 1;
const others = [2, 3];

beforeEach(async () => {
  await journey().shop.untilLed();
});
afterEach(async () => {
  const { shop } = journey();
  for (const number of others) if (shop.isRunning(number)) shop.signal(number, 'SIGCONT');
  await shop.startAll();
});

const chooseInMenu = async (page: Page, item: string) => {
  await button(printerOf(page, 'MK4S-1'), 'More actions for MK4S-1').click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
};
/** Storage keys of the unconfirmed commands that the next window would report. */
const unanswered = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('printraft.act.')));
const told = (page: Page) => page.locator('.notice').filter({ hasText: 'before this change was confirmed' });

it("reports an unconfirmed change on reopening and applies it once", async () => {
  const { shop, consoles } = journey();
  const page = await consoles.open(NUMBER);
  // Pause the other nodes so the command cannot commit.
  for (const number of others) shop.signal(number, 'SIGSTOP');
  await chooseInMenu(page, 'Start maintenance');
  await says(printerOf(page, 'MK4S-1'), 'Saving…');

  const again = await closeAndOpen(journey(), NUMBER, page);
  await says(told(again), 'printer MK4S-1', 'may not have been saved');
  for (const number of others) shop.signal(number, 'SIGCONT');
  await shop.untilLed();
  await button(told(again), 'Check again').click();
  await gone(told(again));
  await says(printerOf(again, 'MK4S-1'), /maintenance/i);

  // Once confirmed, it is not reported again.
  await vi.waitFor(async () => expect(await unanswered(again)).toEqual([]), PATIENCE_MS);
  const third = await closeAndOpen(journey(), NUMBER, again);
  await says(printerOf(third, 'MK4S-1'), /maintenance/i);
  expect(await unanswered(third)).toEqual([]);
});

it("does not report a change confirmed before the window closed", async () => {
  const { consoles } = journey();
  const page = await consoles.open(NUMBER);
  await chooseInMenu(page, 'End maintenance');
  await says(printerOf(page, 'MK4S-1'), 'Idle');
  await vi.waitFor(async () => expect(await unanswered(page)).toEqual([]), PATIENCE_MS);
  const again = await closeAndOpen(journey(), NUMBER, page);
  await says(printerOf(again, 'MK4S-1'), 'Idle');
  expect(await unanswered(again)).toEqual([]);
});
