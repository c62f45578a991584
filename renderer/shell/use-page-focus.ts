/** Moves the focus on navigation, for keyboard and screen reader users. */
import { type RefObject, useLayoutEffect } from 'react';
import { parseWallRoute } from './route.ts';

/** The address of the last page. Null before the first render. */
let lastAddress: string | null = null;

/**
 * Focuses the new page's heading, or else its container. When returning from a record page or the wall,
 * focuses the link to it.
 * @param main the page container
 * @param address the page's route, as written in links
 */
export function usePageFocus(main: RefObject<HTMLElement | null>, address: string): void {
  // A layout effect, so it runs before focus recovery reacts to the old page's removal.
  useLayoutEffect(() => {
    const before = lastAddress;
    lastAddress = address;
    const page = main.current;
    if (before === null || before === address || page === null) return;
    const isBack = before.startsWith(`${address}/`) || parseWallRoute(before) !== undefined;
    const link = isBack ? page.querySelector<HTMLElement>(`a[href="${CSS.escape(before)}"]`) : null;
    if (link !== null) {
      link.focus();
      return;
    }
    const heading = page.querySelector<HTMLElement>('h1[tabindex]');
    (heading ?? page).focus({ preventScroll: true });
    // The screen beside a panel keeps its place.
    const panel = heading?.closest('.side-panel');
    if (!panel || getComputedStyle(panel).position !== 'fixed') scrollTo(0, 0);
  }, [main, address]);
}
