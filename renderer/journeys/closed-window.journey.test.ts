/** A window that is closed in the middle of a change, in which no form is open: a button was pressed, and nothing more. */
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
/** The keys of what buttons have sent and nobody has answered yet: what a further window would tell of. */
const unanswered = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('printraft.act.')));
const told = (page: Page) => page.locator('.notice').filter({ hasText: 'before this change was confirmed' });

it('says when it is opened again that something was not confirmed, and brings it to its end once', async () => {
  const { shop, consoles } = journey();
  const page = await consoles.open(NUMBER);
  // Held up, not dead: whoever leads cannot have it confirmed.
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

  // It was answered: a further window has nothing to say of it.
  await vi.waitFor(async () => expect(await unanswered(again)).toEqual([]), PATIENCE_MS);
  const third = await closeAndOpen(journey(), NUMBER, again);
  await says(printerOf(third, 'MK4S-1'), /maintenance/i);
  expect(await unanswered(third)).toEqual([]);
});

it('says nothing of what was confirmed while it was open', async () => {
  const { consoles } = journey();
  const page = await consoles.open(NUMBER);
  await chooseInMenu(page, 'End maintenance');
  await says(printerOf(page, 'MK4S-1'), 'Idle');
  await vi.waitFor(async () => expect(await unanswered(page)).toEqual([]), PATIENCE_MS);
  const again = await closeAndOpen(journey(), NUMBER, page);
  await says(printerOf(again, 'MK4S-1'), 'Idle');
  expect(await unanswered(again)).toEqual([]);
});
