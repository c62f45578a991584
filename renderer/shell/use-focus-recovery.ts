/** Keeps a keyboard user's position when the focused element is removed. */
import { useEffect } from 'react';

/** Repeated items, for which a sibling is a good fallback. */
const ITEMS = 'article, tr, li';
/** Elements that can take over the focus from a removed descendant. */
const CONTAINERS = `${ITEMS}, [role=group], section[aria-label], section[aria-labelledby], [role=dialog], main`;
/** These restore the focus themselves when they close. */
const OVERLAYS = '[role=dialog], [role=menu]';

/**
 * When the focused element is removed, moves the focus to its container, wherever that is now rendered, or
 * else to a sibling container. Never picks another button, so pressing Enter twice cannot trigger a second
 * action.
 */
export function useFocusRecovery(): void {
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
      if (!lost.isConnected && lost.closest(OVERLAYS) !== null) return;
      focusOn(lost.isConnected ? lost : findFallback(lost, record));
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
function findFallback(
  lost: Element,
  { target, nextSibling, previousSibling }: MutationRecord,
): Element | null {
  const container = lost.closest(CONTAINERS);
  return (
    findRelocated(container) ?? findSibling(container, [nextSibling, previousSibling]) ?? findAncestor(target)
  );
}

/** Finds the same container elsewhere, such as a job that moved to another table. */
function findRelocated(container: Element | null): Element | null {
  const label = container?.getAttribute('aria-label') ?? null;
  if (container === null || label === null) return null;
  return document.querySelector(`${container.tagName}[aria-label="${CSS.escape(label)}"]`);
}

function findSibling(container: Element | null, siblings: readonly (Node | null)[]): Element | null {
  if (container?.matches(ITEMS) !== true) return null;
  const isItem = (node: Node | null): node is Element =>
    node instanceof Element && node.isConnected && node.matches(ITEMS);
  return siblings.find(isItem) ?? null;
}

function findAncestor(node: Node): Element | null {
  const container = node instanceof Element && node.isConnected ? node.closest(CONTAINERS) : null;
  return container ?? document.querySelector('main');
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
