/** Keeps the answer to a question for the workstation up to date. */

/** `get` returns null until the first answer, and the previous one while the next is awaited. */
export type AskedStore<T> = Readonly<{
  subscribe: (listener: () => void) => () => void;
  get: () => T | null;
}>;

const RETRY_MS = 3_000;

/**
 * Asks only while there are subscribers, and never twice at once: the changes that come meanwhile share the next question.
 * If asking fails, the last answer stays, and it asks again.
 * @param watch reports that the answer may have changed
 */
export function createAskedStore<T>(
  ask: (last: T | null) => Promise<T | null>,
  watch: (listener: () => void) => () => void,
): AskedStore<T> {
  const listeners = new Set<() => void>();
  let value: T | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unwatch: (() => void) | undefined;
  let isStale = false;
  let isAsking = false;

  async function refresh(): Promise<void> {
    timer = undefined;
    if (!isStale || listeners.size === 0) return;
    isStale = false;
    isAsking = true;
    const startedAt = performance.now();
    const answer = await ask(value).catch(() => undefined);
    isAsking = false;
    isStale ||= answer === undefined;
    // Resting for as long as it took keeps a busy shop from occupying a core of the workstation.
    const restMs = answer === undefined ? RETRY_MS : Math.min(performance.now() - startedAt, RETRY_MS);
    timer = setTimeout(() => void refresh(), restMs);
    if (answer === undefined || answer === value || listeners.size === 0) return;
    value = answer;
    for (const notify of listeners) notify();
  }

  function invalidate(): void {
    isStale = true;
    if (!isAsking) timer ??= setTimeout(() => void refresh());
  }

  return {
    get: () => value,
    subscribe(listener) {
      listeners.add(listener);
      if (listeners.size === 1) {
        unwatch = watch(invalidate);
        invalidate();
      }
      return () => {
        if (!listeners.delete(listener) || listeners.size > 0) return;
        unwatch?.();
        // The next screen subscribes just after this one has gone, and starts from this answer.
        setTimeout(() => {
          if (listeners.size === 0) value = null;
        });
      };
    },
  };
}
