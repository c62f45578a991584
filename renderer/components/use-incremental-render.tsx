/** Incremental rendering for card grids, whose columns depend on the window width. Flat lists use `VirtualList`. */
import { startTransition, useEffect, useRef, useState } from 'react';

/** Far enough ahead that the next batch renders before the user scrolls to it. */
const PRELOAD_MARGIN = '1500px';

/**
 * @param length total number of items
 * @param step items added per batch
 * @returns the number of items to render, and a sentinel to place after them
 */
export function useIncrementalRender(length: number, step: number): readonly [number, React.ReactNode] {
  const [count, setCount] = useState(step);
  const sentinel = useRef<HTMLDivElement>(null);
  const hasMore = count < length;
  useEffect(() => {
    if (sentinel.current === null) return;
    // A new observer fires immediately, so a tall window fills in several steps.
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        // Off-screen items must not delay user input.
        startTransition(() => setCount((previous) => previous + step));
      },
      { rootMargin: PRELOAD_MARGIN },
    );
    observer.observe(sentinel.current);
    return () => observer.disconnect();
  }, [hasMore, count, step]);
  return [Math.min(count, length), hasMore ? <div ref={sentinel} /> : null];
}
