/** Moves the focus to a control using only the keyboard. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { UI_TIMEOUT_MS } from '../ui-driver.ts';
import { pressInMenu } from '../keyboard.ts';
import { nextFocusStep, checkFocusVisible } from './focus-step.ts';

/** More than any user would press to reach a control. */
const MAX_PRESSES = 150;
/** No event signals the end of rendering, so poll. */
const POLL_INTERVAL_MS = 20;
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
  await target.waitFor({ timeout });
  for (let pressed = 0; ;) {
    // The element may be re-rendering, so allow time to find it again.
    const remainingMs = Math.max(MIN_LOOKUP_MS, deadline - performance.now());
    const step = await target.evaluate(nextFocusStep, undefined, { timeout: remainingMs });
    const { name } = step;
    if (step.is === 'away') {
      pressed += step.times;
      if (pressed > MAX_PRESSES) throw unreachable(name, `${MAX_PRESSES} key presses did not reach it`);
      for (let n = 0; n < step.times; n += 1) {
        if (step.key === 'ArrowDown' || step.key === 'ArrowUp') await pressInMenu(page, step.key);
        else await page.keyboard.press(step.key);
      }
      continue;
    }
    const fault = step.is === 'here' ? await page.evaluate(checkFocusVisible, name) : step.reason;
    if (fault === null) return step.is === 'here' ? step.type : null;
    if (performance.now() > deadline) throw unreachable(name, fault);
    await delay(POLL_INTERVAL_MS);
  }
}

const unreachable = (name: string, reason: string) =>
  new UnreachableError(`cannot be reached by Tab: ${name}: ${reason}`);
