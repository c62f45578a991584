/** Detects wall clock jumps, which invalidate the measured clock offsets between peers. */
import type { Clock } from '../timestamper.ts';

/** Smaller changes are drift or NTP slewing. */
const JUMP_THRESHOLD_MS = 1_000;

export class ClockJumpDetector {
  readonly #clock: Pick<Clock, 'wall' | 'monotonic'>;
  #offset: number;

  constructor(clock: Pick<Clock, 'wall' | 'monotonic'>) {
    this.#clock = clock;
    this.#offset = clock.wall() - clock.monotonic();
  }

  /**
   * Whether the clock jumped since the last call. Also true after sleep on systems that pause the monotonic
   * clock.
   */
  hasJumped(): boolean {
    const before = this.#offset;
    this.#offset = this.#clock.wall() - this.#clock.monotonic();
    return Math.abs(this.#offset - before) > JUMP_THRESHOLD_MS;
  }
}
