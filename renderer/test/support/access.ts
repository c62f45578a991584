/** Steps shared by the sign-in tests for the browser and the app. */
import type { Page } from 'playwright-core';
import { button, dialogOf, fill, openByButton, submit, openSettings } from './pages.ts';

export const PASSWORD = 'correct horse battery';
export const PINS = { Ada: '73915284', Sam: '48261937' } as const;

export const signInHeading = (page: Page) => page.getByRole('heading', { name: 'Sign in to PrintRaft' });

/** Everything that the page has stored. */
export const storedText = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));

/** Adds the admin Ada, who is then signed in, and the submitter Sam. */
export async function setUpPeople(page: Page): Promise<void> {
  const password = { Password: PASSWORD, 'Repeat password': PASSWORD };
  await openSettings(page, 'people');
  const first = await openByButton(page, 'Turn on sign-in', 'Turn on sign-in');
  await fill(first, { Name: 'Ada', ...password, PIN: PINS.Ada });
  await submit(first, 'Turn on sign-in');
  await button(page, 'Signed in as Ada').waitFor();
  const second = await openByButton(page, 'Add person', 'Add a person');
  await fill(second, { Name: 'Sam', Role: 'submitter', ...password, PIN: PINS.Sam });
  await submit(second, 'Add person');
}

/** Adds a person to a shop without sign-in, and works as them. */
export async function addOwnName(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^(Who are you\?|Signed in as Admin)$/ }).click();
  await page.getByRole('menuitem', { name: 'Add person' }).click();
  const dialog = dialogOf(page, 'Add a person');
  await fill(dialog, { Name: name });
  await submit(dialog, 'Add person');
  await button(page, `Working as ${name}`).waitFor();
}

export async function chooseFromUserMenu(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: /^Signed in as/ }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

/** Fills in and sends the form on the sign-in page. */
export async function signIn(page: Page, values: Readonly<Record<string, string>>): Promise<void> {
  await signInHeading(page).waitFor();
  await fill(page.getByRole('main'), values);
  await page.keyboard.press('Enter');
}
