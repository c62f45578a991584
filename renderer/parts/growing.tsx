/** Incremental rendering for card grids, whose columns depend on the window width. Flat lists use `VirtualList`. */
import { startTransition, useEffect, useRef, useState } from 'react';

/** Far enough ahead that the next batch renders before the user scrolls to it. */
const AHEAD = '1500px';

/**
 * @param length total number of items
 * @param step items added per batch
 * @returns the number of items to render, and a sentinel to place after them
 */
export function useGrowing(length: number, step: number): readonly [number, React.ReactNode] {
  const [drawn, setDrawn] = useState(step);
  const end = useRef<HTMLDivElement>(null);
  const more = drawn < length;
  useEffect(() => {
    if (end.current === null) return;
    // A new observer fires immediately, so a tall window fills in several steps.
    const observer = new IntersectionObserver(
      (seen) => {
        if (!seen.some(({ isIntersecting }) => isIntersecting)) return;
        // Off-screen items must not delay user input.
        startTransition(() => setDrawn((drawnYet) => drawnYet + step));
      },
      { rootMargin: AHEAD },
    );
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [more, drawn, step]);
  return [Math.min(drawn, length), more ? <div ref={end} /> : null];
}
