/**
 * Turns of the event loop for long work, handed out one at a time, first come, first served: a hundred
 * lists and streams that each do a slice a turn would else do a hundred slices in the same turn.
 */
const waiting: (() => void)[] = [];

/** So many turns in a row are left free at most. */
export const MAX_FREE_TURNS = 8;
let isToBeFree = false;
let freeTurns = 0;

/** Resolves in a later turn of the event loop, which no other caller of this shares. */
export function ownTurn(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    if (waiting.length === 1) setImmediate(next);
  });
}

/** Whether any long work waits for a turn. */
export const isTurnWanted = (): boolean => waiting.length > 0;

/** Long work that is waiting skips this turn, so that the next comes sooner. */
export function leaveTurnFree(): void {
  isToBeFree = isTurnWanted();
}

function next(): void {
  freeTurns = isToBeFree && freeTurns < MAX_FREE_TURNS ? freeTurns + 1 : 0;
  isToBeFree = false;
  if (freeTurns === 0) waiting.shift()?.();
  if (waiting.length > 0) setImmediate(next);
}
