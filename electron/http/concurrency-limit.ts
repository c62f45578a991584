/** Limits concurrent imports and exports, which use memory and event loop time. */

/** Further imports are asked to retry. */
export const MAX_IMPORTS = 3;

/** All of a workstation's servers share one limit for imports. */
export type ConcurrencyLimit = Readonly<{
  /** Returns an idempotent release function, or null if no slot is free. */
  tryAcquire: () => (() => void) | null;
}>;

export function createConcurrencyLimit(max = MAX_IMPORTS): ConcurrencyLimit {
  let active = 0;
  return {
    tryAcquire: () => {
      if (active >= max) return null;
      active += 1;
      let isHeld = true;
      return () => {
        if (isHeld) active -= 1;
        isHeld = false;
      };
    },
  };
}
