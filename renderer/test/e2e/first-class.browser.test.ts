/** A teacher's first evening: from a new shop to a sign-in card for each pupil. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { PASSWORD, signIn } from '../support/access.ts';
import { countInteractions } from '../support/count-interactions.ts';
import { setupOnboarding } from '../support/onboarding-fixture.ts';
import { button, dialogOf, expectText, fill, goTo, openByButton, openSettings } from '../support/pages.ts';

const { member, ui } = setupOnboarding();
const PUPILS = Array.from({ length: 28 }, (_, n) => `Pupil ${n + 1}`);

async function paste(page: Page, names: readonly string[]) {
  const dialog = dialogOf(page, 'Add a class');
  await dialog.waitFor();
  await page.keyboard.insertText(names.join('\n'));
  return dialog;
}

it('gives a class of 28 their cards in at most eight clicks', async () => {
  const page = await member();
  await goTo(page, 'Today');
  expect(await page.getByRole('banner').first().innerText()).not.toMatch(/Healthy|Who are you/);

  const beforeSignIn = await countInteractions(page);
  await button(page, 'A class').click();
  await page.getByRole('link', { name: 'Orders' }).waitFor({ state: 'detached' });
  const admin = await openByButton(page, 'Turn on sign-in', 'Turn on sign-in');
  expect(await admin.innerText()).not.toContain('API');
  await fill(admin, { Name: 'Ada', Password: PASSWORD, 'Repeat password': PASSWORD });
  // Signing in reloads the page, which starts a new count.
  const { clicks: earlier } = await beforeSignIn();
  await page.keyboard.press('Enter');
  await button(page, 'Signed in as Ada').waitFor();

  const interactions = await countInteractions(page);
  await button(page, 'Add your class').click();
  await button(await paste(page, PUPILS), 'Add people').click();
  const cards = dialogOf(page, 'Sign-in cards');
  await button(cards, 'Print 28 cards').click({ timeout: 28 * 2_000 });
  expect(earlier + (await interactions()).clicks).toBeLessThanOrEqual(8);
  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('listitem').count()).toBe(28);
  await page.emulateMedia({ media: 'screen' });
  const password = await cards.getByRole('listitem').last().locator('code').innerText();
  await button(cards.locator('footer'), 'Close').click();

  await openSettings(page, 'people');
  await button(page, 'Add a class').click();
  const again = await paste(page, ['Sam', 'sam']);
  await button(again, 'Add people').click();
  await expectText(again, '“sam” is in the list twice');
  await fill(again, { Names: 'Ada\nPupil 1\nPupil 2' });
  await again.getByRole('checkbox', { name: 'Give new passwords to the 2 who' }).check();
  await button(again, 'Add people').click();
  await expectText(cards, 'keep their password: Ada.', 'Print 2 cards');

  const pupil = await ui().openExternal(new URL(page.url()).origin);
  await signIn(pupil, { Name: 'Pupil 28', Password: password });
  await expectText(pupil.getByRole('main'), 'Send a print');
});
