/** Detects wall clock jumps, which invalidate the measured clock offsets between peers. */
import type { Clock } from './stamps.ts';

/** Smaller changes are drift or NTP slewing. */
const STEP_MS = 1_000;

export class ClockWatch {
  readonly #clock: Pick<Clock, 'wall' | 'monotonic'>;
  #lead: number;

  constructor(clock: Pick<Clock, 'wall' | 'monotonic'>) {
    this.#clock = clock;
    this.#lead = clock.wall() - clock.monotonic();
  }

  /**
   * Whether the clock jumped since the last call. Also true after sleep on systems that pause the monotonic
   * clock.
   */
  wasSet(): boolean {
    const before = this.#lead;
    this.#lead = this.#clock.wall() - this.#clock.monotonic();
    return Math.abs(this.#lead - before) > STEP_MS;
  }
}
