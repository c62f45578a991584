/** Going to a control by keys alone. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { PATIENCE_MS } from '../consoles.ts';
import { pressInMenu } from '../keyboard.ts';
import { bearingOf, faultOfFocus } from './bearing.ts';

/** More than anybody would press to get to something. */
const MOST_PRESSES = 150;
/** How often a page is looked at that is still being drawn: nothing tells when that is done. */
const LOOK_MS = 20;
const AGAIN_MS = 2_000;

export class UnreachableError extends Error {}

/**
 * Presses Tab, or arrows within menus and groups of radio buttons, until what is pointed at has the focus, in sight and
 * visibly. Rejects with UnreachableError where keys do not lead there.
 * @returns its `type`, where it is an input: that says which keys operate it
 */
export async function reach(target: Locator, timeout = PATIENCE_MS): Promise<string | null> {
  const page = target.page();
  const end = performance.now() + timeout;
  await target.waitFor({ timeout });
  for (let pressed = 0; ;) {
    // What there was a moment ago may be drawn anew.
    const left = Math.max(AGAIN_MS, end - performance.now());
    const bearing = await target.evaluate(bearingOf, undefined, { timeout: left });
    const { name } = bearing;
    if (bearing.is === 'away') {
      pressed += bearing.times;
      if (pressed > MOST_PRESSES) throw unreachable(name, `${MOST_PRESSES} keys do not lead there`);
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
