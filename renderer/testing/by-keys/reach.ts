/** Moves the focus to a control using only the keyboard. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { PATIENCE_MS } from '../consoles.ts';
import { pressInMenu } from '../keyboard.ts';
import { bearingOf, faultOfFocus } from './bearing.ts';

/** More than any user would press to reach a control. */
const MOST_PRESSES = 150;
/** No event signals the end of rendering, so poll. */
const LOOK_MS = 20;
const AGAIN_MS = 2_000;

export class UnreachableError extends Error {}

/**
 * Presses Tab, or the arrow keys in menus and radio groups, until the target is visibly focused. Rejects with
 * `UnreachableError` if that is impossible.
 * @returns the target's `type` if it is an input, which determines the keys that operate it
 */
export async function reach(target: Locator, timeout = PATIENCE_MS): Promise<string | null> {
  const page = target.page();
  const end = performance.now() + timeout;
  await target.waitFor({ timeout });
  for (let pressed = 0; ;) {
    // The element may be re-rendering, so allow time to find it again.
    const left = Math.max(AGAIN_MS, end - performance.now());
    const bearing = await target.evaluate(bearingOf, undefined, { timeout: left });
    const { name } = bearing;
    if (bearing.is === 'away') {
      pressed += bearing.times;
      if (pressed > MOST_PRESSES) throw unreachable(name, `${MOST_PRESSES} key presses did not reach it`);
      for (let n = 0; n < bearing.times; n += 1) {
        if (bearing.key === 'ArrowDown' || bearing.key === 'ArrowUp') await pressInMenu(page, bearing.key);
        else await page.keyboard.press(bearing.key);
      }
      continue;
    }
    const fault = bearing.is === 'here' ? await page.evaluate(faultOfFocus, name) : bearing.why;
    if (fault === null) return bearing.is === 'here' ? bearing.type : null;
    if (performance.now() > end) throw unreachable(name, fault);
    await delay(LOOK_MS);
  }
}

const unreachable = (name: string, why: string) =>
  new UnreachableError(`cannot be reached by Tab: ${name}: ${why}`);
