/** Detects which components rendered by inspecting committed fibers, as React DevTools does. */
import type { Page } from 'playwright-core';
import { z } from 'zod';

/**
 * Inject before React loads. For each component that renders, `redraws` gets the label of the enclosing card,
 * `screen` outside cards, or '' in the shell. This is a string because compiler helpers do not exist in the
 * page.
 */
export const RENDER_TRACKER_SCRIPT = `
globalThis.redraws = [];
{
  /* Fiber tags: function component, forwardRef and both kinds of memo. */
  const COMPONENTS = new Set([0, 11, 14, 15]);
  const PERFORMED_WORK = 1;
  const nameOf = ({ type, memoizedProps }, within) =>
    type === 'article' ? memoizedProps['aria-label'] : type === 'main' ? 'screen' : within;
  const look = (fiber, before, within) => {
    if (COMPONENTS.has(fiber.tag) && (fiber.flags & PERFORMED_WORK) !== 0) redraws.push(within);
    /* Same children: React skipped this subtree. */
    if (before !== null && fiber.child === before.child) return;
    const inside = nameOf(fiber, within);
    for (let child = fiber.child; child !== null; child = child.sibling) look(child, child.alternate, inside);
  };
  globalThis.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
    isDisabled: false,
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberUnmount: () => undefined,
    onPostCommitFiberRoot: () => undefined,
    onCommitFiberRoot: (id, root) => look(root.current, root.current.alternate, ''),
  };
}`;

/** Returns the location of each component rendered since the last call. */
export async function takeRenders(page: Page): Promise<readonly string[]> {
  const all = z.array(z.string()).parse(await page.evaluate<unknown>('redraws.splice(0)'));
  // Ignore the shell: it shows the shop's health, which changes by itself.
  return all.filter((area) => area !== '');
}
