/** A coarse clock with one timer for the whole page, which runs only while there are subscribers. */

export const TICK_MS = 20_000;

export type Now = Readonly<{
  /** Calls `listener` on every tick. Returns an unsubscribe function. */
  subscribe: (listener: () => void) => () => void;
  /** Returns the time of the last tick, in epoch ms. */
  get: () => number;
}>;

export function createNow(everyMs = TICK_MS): Now {
  let now = Date.now();
  let timer: ReturnType<typeof setInterval> | undefined;
  const listeners = new Set<() => void>();
  const look = () => {
    now = Date.now();
    for (const each of listeners) each();
  };
  return {
    get: () => now,
    subscribe(listener) {
      if (listeners.size === 0) {
        // The time went stale while there were no subscribers.
        now = Date.now();
        timer = setInterval(look, everyMs);
      }
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
        if (listeners.size === 0) clearInterval(timer);
      };
    },
  };
}
