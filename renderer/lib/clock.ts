/** A coarse clock with one timer for the whole page, which runs only while there are subscribers. */

export const TICK_MS = 20_000;

export type Clock = Readonly<{
  /** Calls `listener` on every tick. Returns an unsubscribe function. */
  subscribe: (listener: () => void) => () => void;
  /** Returns the time of the last tick, in epoch ms. */
  get: () => number;
}>;

export function createClock(intervalMs = TICK_MS): Clock {
  let now = Date.now();
  let timer: ReturnType<typeof setInterval> | undefined;
  const listeners = new Set<() => void>();
  const tick = () => {
    now = Date.now();
    for (const notify of listeners) notify();
  };
  return {
    get: () => now,
    subscribe(listener) {
      if (listeners.size === 0) {
        // The time went stale while there were no subscribers.
        now = Date.now();
        timer = setInterval(tick, intervalMs);
      }
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
        if (listeners.size === 0) clearInterval(timer);
      };
    },
  };
}
