/** Page helpers for scenes. They locate elements by English label in any UI language. */
import type { Locator, Page } from 'playwright-core';
import type { Say } from './say.ts';

/** Lets fade-ins finish. */
export const SETTLE_MS = 400;

/** Waits for all finite animations, since contrast is only meaningful after a fade-in. */
export const untilStill = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const ending = document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
    await Promise.all(ending.map(({ finished }) => finished.catch(() => null)));
  });

export type Stagehand = Readonly<{
  page: Page;
  say: Say;
  /** The first button with this name, inside the open dialog if there is one. */
  button: (name: string) => Locator;
  press: (name: string) => Promise<void>;
  /** Clicks an item in a record's menu. */
  menu: (of: string, item: string) => Promise<void>;
  item: (name: string) => Locator;
  field: (label: string) => Locator;
  dialog: () => Locator;
  /** Waits until the selector is visible. */
  see: (selector: string) => Promise<void>;
}>;

export function stagehand(page: Page, say: Say): Stagehand {
  const button = (name: string) => page.getByRole('button', { name: say(name), exact: true }).first();
  const item = (name: string) => page.getByRole('menuitem', { name: say(name), exact: true });
  return {
    page,
    say,
    button,
    item,
    press: (name) => button(name).click(),
    async menu(of, name) {
      await button(`More actions for ${of}`).click();
      await item(name).click();
    },
    field: (label) => page.getByRole('dialog').getByLabel(say(label), { exact: true }),
    dialog: () => page.getByRole('dialog'),
    see: (selector) => page.locator(selector).first().waitFor(),
  };
}
