/** Keeps a keyboard user's position when the focused element is removed. */
import { useEffect } from 'react';

/** Repeated items, for which a sibling is a good fallback. */
const ALIKE = 'article, tr, li';
/** Elements that can take over the focus from a removed descendant. */
const THINGS = `${ALIKE}, [role=group], section[aria-label], section[aria-labelledby], [role=dialog], main`;
/** These restore the focus themselves when they close. */
const OVER = '[role=dialog], [role=menu]';

/**
 * When the focused element is removed, moves the focus to its container, wherever that is now rendered, or
 * else to a sibling container. Never picks another button, so pressing Enter twice cannot trigger a second
 * action.
 */
export function useFocusKeeper(): void {
  useEffect(() => {
    let last: Element | null = null;
    const remember = ({ target }: FocusEvent) => {
      last = target instanceof Element ? target : null;
    };
    // Clicking the background clears the focus on purpose.
    const forget = ({ target }: PointerEvent) => {
      const { activeElement, body } = document;
      // Clicking the focused element fires no new `focusin`.
      const stays =
        activeElement !== null &&
        activeElement !== body &&
        target instanceof Node &&
        activeElement.contains(target);
      if (!stays) last = null;
    };
    const observer = new MutationObserver((records) => {
      if (last === null || (document.activeElement ?? document.body) !== document.body) return;
      const lost = last;
      const record = records.find(({ removedNodes }) =>
        [...removedNodes].some((node) => node.contains(lost)),
      );
      if (record === undefined) return;
      last = null;
      if (!lost.isConnected && lost.closest(OVER) !== null) return;
      focusOn(lost.isConnected ? lost : heirOf(lost, record));
    });
    addEventListener('focusin', remember);
    addEventListener('pointerdown', forget, true);
    observer.observe(document.body, { childList: true, subtree: true });
    return () => {
      removeEventListener('focusin', remember);
      removeEventListener('pointerdown', forget, true);
      observer.disconnect();
    };
  }, []);
}

/** Finds the best remaining element to focus. */
function heirOf(lost: Element, { target, nextSibling, previousSibling }: MutationRecord): Element | null {
  const thing = lost.closest(THINGS);
  return shownAgain(thing) ?? besideOf(thing, [nextSibling, previousSibling]) ?? around(target);
}

/** Finds the same container elsewhere, such as a job that moved to another table. */
function shownAgain(thing: Element | null): Element | null {
  const label = thing?.getAttribute('aria-label') ?? null;
  if (thing === null || label === null) return null;
  return document.querySelector(`${thing.tagName}[aria-label="${CSS.escape(label)}"]`);
}

function besideOf(thing: Element | null, siblings: readonly (Node | null)[]): Element | null {
  if (thing?.matches(ALIKE) !== true) return null;
  const isLike = (node: Node | null): node is Element =>
    node instanceof Element && node.isConnected && node.matches(ALIKE);
  return siblings.find(isLike) ?? null;
}

function around(node: Node): Element | null {
  const thing = node instanceof Element && node.isConnected ? node.closest(THINGS) : null;
  return thing ?? document.querySelector('main');
}

/** Also works on elements that are not normally focusable. */
function focusOn(element: Element | null): void {
  if (!(element instanceof HTMLElement)) return;
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => element.removeAttribute('tabindex'), { once: true });
  }
  element.focus({ preventScroll: true });
}
