/** A request to focus a named section, held until that section is rendered. */
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { create } from 'zustand';

export type Part = 'about';

const useSought = create<{ sought: Part | null }>()(() => ({ sought: null }));

/** Call when navigating to the screen that contains the section. */
export function seek(sought: Part): void {
  useSought.setState({ sought });
}

/** Returns a ref for the section, which is focused and scrolled into view on request. */
export function useFound<T extends HTMLElement>(part: Part): RefObject<T | null> {
  const element = useRef<T>(null);
  const isSought = useSought(({ sought }) => sought === part);
  // Runs after the layout effect that focuses a new page's heading.
  useEffect(() => {
    if (!isSought) return;
    useSought.setState({ sought: null });
    element.current?.focus({ preventScroll: true });
    element.current?.scrollIntoView();
  }, [isSought]);
  return element;
}
