/** Page helpers for scenes. They locate elements by English label in any UI language. */
import type { Locator, Page } from 'playwright-core';
import type { Translate } from './translate.ts';

/** Lets fade-ins finish. */
export const SETTLE_MS = 400;

/** Waits for all finite animations, since contrast is only meaningful after a fade-in. */
export const waitForAnimations = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const finite = document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
    await Promise.all(finite.map(({ finished }) => finished.catch(() => null)));
  });

export type PageDriver = Readonly<{
  page: Page;
  translate: Translate;
  /** The first button with this name, inside the open dialog if there is one. */
  button: (name: string) => Locator;
  press: (name: string) => Promise<void>;
  /** Clicks an item in a record's menu. */
  menu: (record: string, item: string) => Promise<void>;
  /** Opens the menu of the job with this id, and clicks an item if one is given. */
  jobMenu: (id: string, item?: string) => Promise<void>;
  item: (name: string) => Locator;
  field: (label: string) => Locator;
  dialog: () => Locator;
  /** Waits until the selector is visible. */
  see: (selector: string) => Promise<void>;
}>;

export function createPageDriver(page: Page, translate: Translate): PageDriver {
  const button = (name: string) => page.getByRole('button', { name: translate(name), exact: true }).first();
  const item = (name: string) => page.getByRole('menuitem', { name: translate(name), exact: true });
  return {
    page,
    translate,
    button,
    item,
    press: (name) => button(name).click(),
    async menu(record, name) {
      await button(`More actions for ${record}`).click();
      await item(name).click();
    },
    async jobMenu(id, name) {
      await page.locator(`tr:has(a[href="#/jobs/${id}"]) [aria-haspopup=menu]`).last().click();
      if (name !== undefined) await item(name).click();
    },
    field: (label) => page.getByRole('dialog').getByLabel(translate(label), { exact: true }),
    dialog: () => page.getByRole('dialog'),
    see: (selector) => page.locator(selector).first().waitFor(),
  };
}
