import { useEffect, useRef } from 'react';

/** Calls `onEnd` after `ms`, not counting time spent `paused`. */
export function useCountdown(ms: number, paused: boolean, onEnd: () => void): void {
  const remaining = useRef(ms);
  const latest = useRef(onEnd);
  useEffect(() => {
    latest.current = onEnd;
  });
  useEffect(() => {
    if (paused) return;
    const startedAt = performance.now();
    const timer = setTimeout(() => latest.current(), remaining.current);
    return () => {
      clearTimeout(timer);
      remaining.current -= performance.now() - startedAt;
    };
  }, [paused]);
}
