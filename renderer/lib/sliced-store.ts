/** Keeps the result of a long computation up to date without blocking the window. */

const SLICE_MS = 10;

/** Calls the listener on each change. Returns an unsubscribe function. */
type Subscribe = (listener: () => void) => () => void;

/** `get` returns null until the first result, and the previous result while the next is being computed. */
export type SlicedStore<T> = Readonly<{ subscribe: Subscribe; get: () => T | null }>;

/**
 * Computes only while there are subscribers. A change does not interrupt a run, so a busy shop still gets results.
 * @param watch reports changes to the input of `compute`
 */
export function createSlicedStore<T>(compute: () => Generator<unknown, T>, watch: Subscribe): SlicedStore<T> {
  const listeners = new Set<() => void>();
  let value: T | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unwatch: (() => void) | undefined;
  let isStale = false;

  function refresh(): void {
    timer = undefined;
    if (!isStale) return;
    isStale = false;
    runSlice(compute(), 0);
  }

  function runSlice(steps: Generator<unknown, T>, slices: number): void {
    timer = undefined;
    const endAt = performance.now() + SLICE_MS;
    let step = steps.next();
    while (!step.done && performance.now() < endAt) step = steps.next();
    if (!step.done) {
      timer = setTimeout(() => runSlice(steps, slices + 1));
      return;
    }
    // Resting for as long as the run took leaves at least half of the time to the rest of the page.
    timer = setTimeout(refresh, slices * SLICE_MS);
    value = step.value;
    for (const notify of listeners) notify();
  }

  function invalidate(): void {
    isStale = true;
    timer ??= setTimeout(refresh);
  }

  return {
    get: () => value,
    subscribe(listener) {
      listeners.add(listener);
      if (listeners.size === 1) {
        unwatch = watch(invalidate);
        isStale = true;
        refresh();
      }
      return () => {
        listeners.delete(listener);
        if (listeners.size > 0) return;
        unwatch?.();
        clearTimeout(timer);
        value = null;
      };
    },
  };
}
