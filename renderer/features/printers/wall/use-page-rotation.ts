/** Automatic page rotation that can be paused. */
import { useEffect, useState } from 'react';

const ROTATION_MS = 15_000;

export type PageRotation = Readonly<{
  /** The current page, counted from 0. */
  page: number;
  paused: boolean;
  pause: (paused: boolean) => void;
  /** Moves by that many pages, wrapping around. Negative values go back. */
  turn: (by: number) => void;
}>;

/** @param pages at least one */
export function usePageRotation(pages: number): PageRotation {
  const [index, setIndex] = useState(0);
  const [paused, pause] = useState(false);
  const page = index % pages;
  useEffect(() => {
    if (paused || pages === 1) return;
    // The timer restarts on every page, so a manually selected page gets the full interval.
    const timer = setTimeout(() => setIndex((page + 1) % pages), ROTATION_MS);
    return () => clearTimeout(timer);
  }, [page, pages, paused]);
  return { page, paused, pause, turn: (by) => setIndex((page + by + pages) % pages) };
}
