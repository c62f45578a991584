/** Limits concurrent imports and exports, which use memory and event loop time. */

/** Further imports are asked to retry. */
export const MAX_IMPORTS = 3;

/** All of a workstation's servers share one limit for imports. */
export type Room = Readonly<{
  /** Returns an idempotent release function, or null if no slot is free. */
  enter: () => (() => void) | null;
}>;

export function createRoom(most = MAX_IMPORTS): Room {
  let inside = 0;
  return {
    enter: () => {
      if (inside >= most) return null;
      inside += 1;
      let isIn = true;
      return () => {
        if (isIn) inside -= 1;
        isIn = false;
      };
    },
  };
}
