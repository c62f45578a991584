/** Moves the focus to a control using only the keyboard. */
import { setTimeout as delay } from 'node:timers/promises';
import type { ElementHandle, Locator, Page } from 'playwright-core';
import { UI_TIMEOUT_MS } from '../ui-driver.ts';
import { pressInMenu } from '../keyboard.ts';
import { nextFocusStep, checkFocusVisible } from './focus-step.ts';

/** More than any user would press to reach a control. */
const MAX_PRESSES = 150;
/** No event signals the end of rendering, so poll. */
const POLL_INTERVAL_MS = 50;
const MIN_LOOKUP_MS = 2_000;

class UnreachableError extends Error {}

/**
 * Presses Tab, or the arrow keys in menus and radio groups, until the target is visibly focused. Rejects with
 * `UnreachableError` if that is impossible.
 * @returns the target's `type` if it is an input, which determines the keys that operate it
 */
export async function focusByKeyboard(target: Locator, timeout = UI_TIMEOUT_MS): Promise<string | null> {
  const page = target.page();
  const deadline = performance.now() + timeout;
  let element: ElementHandle<Element> | null = null;
  for (let pressed = 0; ;) {
    // The element may be re-rendering, so allow time to find it again.
    element ??= await target.elementHandle({
      timeout: Math.max(MIN_LOOKUP_MS, deadline - performance.now()),
    });
    const step = await element.evaluate(nextFocusStep);
    const { name } = step;
    if (step.is === 'away') {
      pressed += step.times;
      if (pressed > MAX_PRESSES) throw unreachable(name, `${MAX_PRESSES} key presses did not reach it`);
      await repeatKey(page, step.key, step.times);
      continue;
    }
    const fault = step.is === 'here' ? await page.evaluate(checkFocusVisible, name) : step.reason;
    if (fault === null) return step.is === 'here' ? step.type : null;
    if (performance.now() > deadline) throw unreachable(name, fault);
    element = null;
    await delay(POLL_INTERVAL_MS);
  }
}

/** Holds Tab down, so that the page draws once and not after each stop. Arrow keys go one by one. */
async function repeatKey(page: Page, key: string, times: number): Promise<void> {
  const { keyboard } = page;
  if (key === 'Tab' || key === 'Shift+Tab') {
    if (key === 'Shift+Tab') await keyboard.down('Shift');
    await Promise.all(Array.from({ length: times }, () => keyboard.down('Tab')));
    await keyboard.up('Tab');
    if (key === 'Shift+Tab') await keyboard.up('Shift');
    return;
  }
  for (let n = 0; n < times; n += 1)
    await (key === 'ArrowDown' || key === 'ArrowUp' ? pressInMenu(page, key) : keyboard.press(key));
}

const unreachable = (name: string, reason: string) =>
  new UnreachableError(`cannot be reached by Tab: ${name}: ${reason}`);
