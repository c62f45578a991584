/**
 * The keyboard as the only hand of a journey: what journeys ask of a locator (`click`, `fill`, `check`, …) is done by
 * going there with Tab and arrows and pressing keys, and whatever only a pointer can do is refused. Journeys are
 * written once, and know nothing of it.
 */
import type { Locator, Page } from 'playwright-core';
import { reach } from './reach.ts';
import { chooseOption, typeInto } from './typing.ts';

/** What journeys are walked with. */
export type Hand = 'pointer' | 'keyboard';

declare module 'vitest' {
  interface ProvidedContext {
    /** Given by the project of build/vitest.ts. */
    hand: Hand;
  }
}

const byKeys: Partial<Locator> & ThisType<Locator> = {
  async click({ timeout, modifiers = [] } = {}) {
    const type = await reach(this, timeout);
    await this.page().keyboard.press([...modifiers, type === 'checkbox' ? 'Space' : 'Enter'].join('+'));
  },
  async check({ timeout } = {}) {
    await reach(this, timeout);
    if (!(await this.isChecked())) await this.page().keyboard.press('Space');
  },
  async uncheck({ timeout } = {}) {
    await reach(this, timeout);
    if (await this.isChecked()) await this.page().keyboard.press('Space');
  },
  async fill(value, { timeout } = {}) {
    await typeInto(this, value, await reach(this, timeout));
  },
  async pressSequentially(text, { timeout } = {}) {
    await reach(this, timeout);
    await this.page().keyboard.type(text);
  },
  async press(key, { timeout } = {}) {
    await reach(this, timeout);
    await this.page().keyboard.press(key);
  },
  async selectOption(wanted, { timeout } = {}) {
    const name =
      typeof wanted === 'string' ? wanted : wanted !== null && 'label' in wanted ? wanted.label : undefined;
    if (name === undefined) throw new Error('an option is chosen by its value or its label');
    await reach(this, timeout);
    await chooseOption(this, name);
    return [name];
  },
  async setInputFiles(files, { timeout } = {}) {
    // The input itself is hidden: the button beside it opens what a file is chosen with.
    const opener = this.locator('xpath=..').locator('button');
    await reach(opener, timeout);
    const [chooser] = await Promise.all([
      this.page().waitForEvent('filechooser'),
      this.page().keyboard.press('Enter'),
    ]);
    await chooser.setFiles(files);
  },
  async focus({ timeout } = {}) {
    await reach(this, timeout);
  },
  async blur() {
    await this.page().keyboard.press('Tab');
  },
  async scrollIntoViewIfNeeded() {
    await this.page().keyboard.press('End');
  },
};

/** What only a pointer does, and what would get around the keys. */
const REFUSED = {
  locator: ['dblclick', 'dispatchEvent', 'dragTo', 'hover', 'setChecked', 'tap'],
  page: [
    'check',
    'click',
    'dblclick',
    'dragAndDrop',
    'fill',
    'focus',
    'hover',
    'press',
    'tap',
    'type',
    'uncheck',
  ],
  mouse: ['click', 'dblclick', 'down', 'move', 'up', 'wheel'],
} as const;

/** Takes every pointer away, from this page and from all others of this process. */
export function leaveKeysOnly(page: Page): void {
  const locator = prototypeOf(page.locator('html'));
  Object.assign(locator, byKeys);
  refuse(locator, REFUSED.locator);
  refuse(prototypeOf(page), REFUSED.page);
  refuse(prototypeOf(page.mouse), REFUSED.mouse);
  // Listened to from the beginning: who begins as one is opened may come too late.
  page.on('filechooser', () => undefined);
}

const prototypeOf = (of: object) => Object.getPrototypeOf(of) as object;

function refuse(prototype: object, methods: readonly string[]): void {
  for (const method of methods) {
    Reflect.set(prototype, method, () => {
      throw new Error(`By keyboard alone there is no ${method}.`);
    });
  }
}
