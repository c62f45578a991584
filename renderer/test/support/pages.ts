/** Locators and actions for the UI, by accessible name. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { routeHref, settingsHref, type SettingsSection } from '../../shell/route.ts';
import { pick } from './pick.ts';
import { UI_TIMEOUT_MS } from './ui-driver.ts';

export type ScreenName =
  | 'Today'
  | 'Printers'
  | 'Filament'
  | 'Jobs'
  | 'Orders'
  | 'Library'
  | 'Reports'
  | 'Activity'
  | 'Computers'
  | 'Settings';

export async function goTo(page: Page, screen: ScreenName): Promise<void> {
  if (screen === 'Computers') return openSettings(page, 'computers');
  if (screen === 'Activity') {
    await goTo(page, 'Reports');
    await page.getByRole('navigation', { name: 'Reports' }).getByRole('link', { name: screen }).click();
    return page.locator('a[href="#/activity"][aria-current]').waitFor();
  }
  const link = page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: screen });
  await link.click();
  await page.getByRole('heading', { level: 1, name: screen }).waitFor();
}

/** Opens a section of Settings by its links, in any language. */
export async function openSettings(page: Page, section: SettingsSection): Promise<void> {
  await page.locator('nav a[href="#/settings"]').click();
  const link = page.locator(`nav a[href="${settingsHref(section)}"]`);
  await link.click();
  await page.locator('.settings-page:focus').waitFor();
}

const LANGUAGE_NAMES = { en: 'English', de: 'Deutsch' } as const;
export type UiLanguage = keyof typeof LANGUAGE_NAMES;

/** Selects the language in Settings and stays on that screen. */
export async function switchLanguage(page: Page, language: UiLanguage): Promise<void> {
  await page.evaluate(() => (location.hash = '#/settings/general'));
  await page.getByRole('radio', { name: LANGUAGE_NAMES[language], exact: true }).check();
  await expect
    .poll(() => page.evaluate(() => document.documentElement.lang))
    .toMatch(new RegExp(`^${language}\\b`));
}

export const printerOf = (page: Page, id: string) =>
  page.getByRole('article', { name: `Printer ${id}`, exact: true });
/** Opens a printer's side panel from its tile or row. */
export async function openPanel(page: Page, name: string): Promise<Locator> {
  await page
    .locator('.printer-link')
    .and(page.getByRole('link', { name, exact: true }))
    .click();
  const panel = page.getByRole('region', { name: /^Details of / });
  await panel.waitFor();
  return panel;
}

/** A row of Today, by its subject and state, such as `MK4S-1 Plate to clear`. */
export const todayRow = (page: Page, name: string | RegExp) =>
  page.getByRole('list', { name: 'What needs you' }).getByRole('listitem', { name });
export const filamentOf = (page: Page, id: string) =>
  page.getByRole('article', { name: `Filament ${id}`, exact: true });
export const spoolOf = (page: Page, id: string) =>
  page.getByRole('row', { name: `Spool ${id}`, exact: true });
/** Names need not be unique, so this goes by the row's link. */
export const jobOf = (page: Page, id: string) =>
  page
    .getByRole('row', { name: /^Job / })
    .filter({ has: page.locator(`th a[href="${routeHref('jobs', id)}"]`) });
/** The ids of the jobs in a table, in the order of its rows. */
export async function jobsIn(page: Page, table: string): Promise<string[]> {
  const rows = page.getByRole('table', { name: table, exact: true }).getByRole('row', { name: /^Job / });
  return rows
    .locator('th a')
    .evaluateAll((links) => links.map((link) => link.getAttribute('href')?.split('/').at(-1) ?? ''));
}
/** Also matches while an open dialog hides it from screen readers. */
export const noticeOf = (page: Page) =>
  page.getByRole('region', { name: 'Notice', exact: true, includeHidden: true });

export const toastsOf = (page: Page) => page.getByRole('region', { name: /^Recent changes/ });
/** The toast that contains `text`. */
export const toastOf = (page: Page, text: string) =>
  toastsOf(page).locator('.toast').filter({ hasText: text });

export const button = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true });

export const dialogOf = (page: Page, title: string | RegExp) =>
  page.getByRole('dialog', { name: title, exact: true });

/** Clicks a button and waits for its dialog. */
export async function openByButton(
  within: Page | Locator,
  name: string,
  title: string | RegExp,
): Promise<Locator> {
  await button(within, name).click();
  const dialog = dialogOf('goto' in within ? within : within.page(), title);
  await dialog.waitFor();
  return dialog;
}

/** Opens a dialog from a record's menu. */
export async function openByMenu(
  card: Locator,
  name: string,
  item: string,
  title: string | RegExp,
): Promise<Locator> {
  await button(card, `More actions for ${name}`).click();
  await card.page().getByRole('menuitem', { name: item, exact: true }).click();
  const dialog = dialogOf(card.page(), title);
  await dialog.waitFor();
  return dialog;
}

export const fieldOf = (dialog: Locator, label: string) => dialog.getByLabel(label, { exact: true });

/** Fills fields by label. For a select or a picker, pass the option's value. */
export async function fill(dialog: Locator, values: Readonly<Record<string, string>>): Promise<void> {
  for (const [label, value] of Object.entries(values)) await setField(fieldOf(dialog, label), value);
}

/** Sets a field of any kind, first expanding its section if that is collapsed. */
export async function setField(field: Locator, value: string): Promise<void> {
  const { kind, isCollapsed } = await field.evaluate((element) => ({
    kind: element.getAttribute('role') ?? element.tagName,
    isCollapsed: element.closest('details:not([open])') !== null,
  }));
  if (isCollapsed) await field.locator('xpath=ancestor::details[not(@open)]/summary').click();
  if (kind === 'combobox') await pick(field, value);
  else if (kind === 'SELECT') await field.selectOption(value);
  else await field.fill(value);
}

/** Returns field values by label. */
export async function valuesOf(dialog: Locator, labels: readonly string[]): Promise<Record<string, string>> {
  const values: Record<string, string> = {};
  for (const label of labels)
    values[label] = await fieldOf(dialog, label).evaluate((field: HTMLInputElement) => field.value);
  return values;
}

export const submitButton = (dialog: Locator) => dialog.locator('button[type=submit]');

/** Counts submissions by watching the button's busy state. Returns a function that reads the count. */
export async function countSubmissions(dialog: Locator): Promise<() => Promise<number>> {
  const handle = await submitButton(dialog).evaluateHandle((element) => {
    const count = { sent: 0 };
    const onMutation = () => {
      if (element.getAttribute('aria-busy') === 'true') count.sent += 1;
    };
    new MutationObserver(onMutation).observe(element, { attributeFilter: ['aria-busy'] });
    return count;
  });
  return async () => (await handle.jsonValue()).sent;
}

/** Submits the form and waits for it to close. */
export async function submit(dialog: Locator, name: string): Promise<void> {
  await button(dialog, name).click();
  await waitForDetached(dialog);
}

export async function waitForDetached(locator: Locator): Promise<void> {
  await locator.waitFor({ state: 'detached' });
}

/** Waits until the element contains all the texts, in any order. */
export async function expectText(within: Locator, ...expected: readonly (string | RegExp)[]): Promise<void> {
  let text = '';
  const missing = async () => {
    text = await within.innerText();
    return expected.filter((pattern) =>
      typeof pattern === 'string' ? !text.includes(pattern) : !pattern.test(text),
    );
  };
  try {
    await expect.poll(missing, { timeout: UI_TIMEOUT_MS }).toEqual([]);
  } catch (cause) {
    throw new Error(`Expected text not found in: ${text}`, { cause });
  }
}

/** Waits until the field is marked invalid and its description matches. */
export async function expectFieldError(
  dialog: Locator,
  label: string,
  message: string | RegExp,
): Promise<void> {
  const field = fieldOf(dialog, label);
  const description = () =>
    field.evaluate((element) => {
      if (element.getAttribute('aria-invalid') !== 'true') return 'not marked invalid';
      const ids = (element.getAttribute('aria-describedby') ?? '').split(' ');
      return ids.map((id) => document.getElementById(id)?.textContent ?? '').join(' ');
    });
  await expect.poll(description, { timeout: UI_TIMEOUT_MS }).toMatch(message);
}
