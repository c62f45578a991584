/** The time of day, looked at now and then: one timer for the whole page, and none while nobody shows a time. */

export const TICK_MS = 20_000;

export type Now = Readonly<{
  /** Calls back when it is another time; returns how to stop. */
  subscribe: (listener: () => void) => () => void;
  /** As it was looked at last, epoch milliseconds. */
  get: () => number;
}>;

/** @param everyMs how often it is looked at */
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
        // Nobody has looked for as long as nobody listened.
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
