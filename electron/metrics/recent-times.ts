/** Median and maximum latency over a sliding window. */
import type { Times } from '../../shared/contract/health.ts';

const LATELY_MS = 60_000;
/** Number of recent samples used for the median. */
const MOST = 512;
/** One maximum is kept per bucket of this length. */
const STEP_MS = 1_000;

type Time = Readonly<{ at: number; ms: number }>;

export class RecentTimes {
  readonly #now: () => number;
  #times: Time[] = [];
  /** Maximum of each second, oldest first. */
  #worst: Time[] = [];
  /** Cached for a second so that frequent callers do not re-sort the samples. */
  #told: Readonly<{ at: number; times: Times }> | null = null;

  /** @param now monotonic ms */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  add(ms: number): void {
    const at = this.#now();
    this.#times.push({ at, ms });
    // Trimming at twice the limit amortises the copy.
    if (this.#times.length >= 2 * MOST) this.#times = this.#times.slice(-MOST);
    const last = this.#worst.at(-1);
    if (last === undefined || at - last.at >= STEP_MS) {
      const isRecent = (time: Time) => time.at > at - LATELY_MS - STEP_MS;
      this.#worst = [...this.#worst.filter(isRecent), { at, ms }];
    } else if (ms > last.ms) this.#worst[this.#worst.length - 1] = { at: last.at, ms };
  }

  /**
   * Returns the last minute's maximum and the median of its latest 512 samples, rounded to 0.1 ms, or null if
   * there are none. May be up to a second stale.
   */
  lately(): Times {
    const now = this.#now();
    if (this.#told === null || now - this.#told.at >= STEP_MS)
      this.#told = { at: now, times: this.#since(now - LATELY_MS) };
    return this.#told.times;
  }

  #since(since: number): Times {
    const isSince = ({ at }: Time) => at >= since;
    const times = this.#times
      .slice(-MOST)
      .filter(isSince)
      .map(({ ms }) => ms)
      .sort((a, b) => a - b);
    const median = times[Math.floor((times.length - 1) / 2)];
    if (median === undefined) return null;
    const worst = this.#worst.filter(isSince).map(({ ms }) => ms);
    return { medianMs: tenths(median), worstMs: tenths(Math.max(...worst, ...times.slice(-1))) };
  }
}

const tenths = (ms: number) => Math.round(ms * 10) / 10;
