/** A request to focus a named section, held until that section is rendered. */
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { create } from 'zustand';

export type SectionId = 'about';

const useSectionFocusStore = create<{ requested: SectionId | null }>()(() => ({ requested: null }));

/** Call when navigating to the screen that contains the section. */
export function requestSectionFocus(requested: SectionId): void {
  useSectionFocusStore.setState({ requested });
}

/** Returns a ref for the section, which is focused and scrolled into view on request. */
export function useSectionFocus<T extends HTMLElement>(section: SectionId): RefObject<T | null> {
  const element = useRef<T>(null);
  const isRequested = useSectionFocusStore(({ requested }) => requested === section);
  // Runs after the layout effect that focuses a new page's heading.
  useEffect(() => {
    if (!isRequested) return;
    useSectionFocusStore.setState({ requested: null });
    element.current?.focus({ preventScroll: true });
    element.current?.scrollIntoView();
  }, [isRequested]);
  return element;
}
