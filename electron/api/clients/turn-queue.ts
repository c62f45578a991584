/**
 * Grants event loop turns to long-running tasks one at a time, in FIFO order. Otherwise 100 concurrent tasks
 * would run 100 slices in the same turn.
 */
const waiting: (() => void)[] = [];

/** Resolves in a later event loop turn that no other caller shares. */
export function exclusiveTurn(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    if (waiting.length === 1) setImmediate(next);
  });
}

function next(): void {
  waiting.shift()?.();
  if (waiting.length > 0) setImmediate(next);
}
