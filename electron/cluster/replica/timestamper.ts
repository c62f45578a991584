/** The clock interface, and the leader's entry timestamps: wall time for display and log age for expiry. */

import { clamp } from '#shared/lib/numbers.ts';

/** Caps each increase in age, so that system sleep does not expire anything. */
const MAX_STEP_MS = 10_000;

export type Clock = Readonly<{
  wall: () => number;
  monotonic: () => number;
  /** Like `setInterval`: missed calls are not repeated. Returns a function that cancels the timer. */
  every: (ms: number, callback: () => void) => () => void;
}>;

export const systemClock: Clock = {
  wall: () => Date.now(),
  monotonic: () => performance.now(),
  every: (ms, callback) => {
    const timer = setInterval(callback, ms);
    return () => clearInterval(timer);
  },
};

export class Timestamper {
  readonly #clock: Pick<Clock, 'wall' | 'monotonic'>;
  #age = 0;
  #last: number;

  constructor(clock: Pick<Clock, 'wall' | 'monotonic'>) {
    this.#clock = clock;
    this.#last = clock.monotonic();
  }

  /** @param atLeast the state machine's age, from which a new leader continues */
  next(atLeast: number): { at: number; age: number } {
    this.advance(atLeast);
    return { at: this.#clock.wall(), age: Math.round(this.#age) };
  }

  /** Call periodically, or the cap would discard most of the time between writes. */
  advance(atLeast: number): void {
    const now = this.#clock.monotonic();
    const step = clamp(now - this.#last, 0, MAX_STEP_MS);
    this.#last = now;
    this.#age = Math.max(this.#age + step, atLeast);
  }
}
