/** Automatic page rotation that can be paused. */
import { useEffect, useState } from 'react';

const TURN_MS = 15_000;

export type Turning = Readonly<{
  /** Zero-based. */
  page: number;
  paused: boolean;
  pause: (paused: boolean) => void;
  /** Moves by that many pages, wrapping around. Negative values go back. */
  turn: (by: number) => void;
}>;

/** @param pages at least one */
export function useTurning(pages: number): Turning {
  const [at, setAt] = useState(0);
  const [paused, pause] = useState(false);
  const page = at % pages;
  useEffect(() => {
    if (paused || pages === 1) return;
    // The timer restarts on every page, so a manually selected page gets the full interval.
    const timer = setTimeout(() => setAt((page + 1) % pages), TURN_MS);
    return () => clearTimeout(timer);
  }, [page, pages, paused]);
  return { page, paused, pause, turn: (by) => setAt((page + by + pages) % pages) };
}
