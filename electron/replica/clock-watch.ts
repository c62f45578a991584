/** Notices that this computer's wall clock was set: what was said and heard about clocks until then no longer holds. */
import type { Clock } from './stamps.ts';

/** Ms. Less is what a clock drifts, or is trimmed by. */
const STEP_MS = 1_000;

export class ClockWatch {
  readonly #clock: Pick<Clock, 'wall' | 'monotonic'>;
  #lead: number;

  constructor(clock: Pick<Clock, 'wall' | 'monotonic'>) {
    this.#clock = clock;
    this.#lead = clock.wall() - clock.monotonic();
  }

  /** Since the last call. Also after sleep, where the system's monotonic clock stands still meanwhile. */
  wasSet(): boolean {
    const before = this.#lead;
    this.#lead = this.#clock.wall() - this.#clock.monotonic();
    return Math.abs(this.#lead - before) > STEP_MS;
  }
}
