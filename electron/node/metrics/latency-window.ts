/** Median and maximum latency over a sliding window. */
import type { Latency } from '#shared/contract/health.ts';

const WINDOW_MS = 60_000;
/** Number of recent samples used for the median. */
const MAX_SAMPLES = 512;
/** One maximum is kept per bucket of this length. */
const BUCKET_MS = 1_000;

type Sample = Readonly<{ at: number; ms: number }>;

export class LatencyWindow {
  readonly #now: () => number;
  #samples: Sample[] = [];
  /** Maximum of each second, oldest first. */
  #maxima: Sample[] = [];
  /** Cached for a second so that frequent callers do not re-sort the samples. */
  #cached: Readonly<{ at: number; times: Latency }> | null = null;

  /** @param now monotonic ms */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  add(ms: number): void {
    const at = this.#now();
    this.#samples.push({ at, ms });
    // Trimming at twice the limit amortises the copy.
    if (this.#samples.length >= 2 * MAX_SAMPLES) this.#samples = this.#samples.slice(-MAX_SAMPLES);
    const last = this.#maxima.at(-1);
    if (last === undefined || at - last.at >= BUCKET_MS) {
      const isRecent = (time: Sample) => time.at > at - WINDOW_MS - BUCKET_MS;
      this.#maxima = [...this.#maxima.filter(isRecent), { at, ms }];
    } else if (ms > last.ms) this.#maxima[this.#maxima.length - 1] = { at: last.at, ms };
  }

  /**
   * Returns the last minute's maximum and the median of its latest 512 samples, rounded to 0.1 ms, or null if
   * there are none. May be up to a second stale.
   */
  summary(): Latency {
    const now = this.#now();
    if (this.#cached === null || now - this.#cached.at >= BUCKET_MS)
      this.#cached = { at: now, times: this.#summariseSince(now - WINDOW_MS) };
    return this.#cached.times;
  }

  #summariseSince(since: number): Latency {
    const inWindow = ({ at }: Sample) => at >= since;
    const times = this.#samples
      .slice(-MAX_SAMPLES)
      .filter(inWindow)
      .map(({ ms }) => ms)
      .sort((a, b) => a - b);
    const median = times[Math.floor((times.length - 1) / 2)];
    if (median === undefined) return null;
    const worst = this.#maxima.filter(inWindow).map(({ ms }) => ms);
    return { medianMs: roundToTenth(median), worstMs: roundToTenth(Math.max(...worst, ...times.slice(-1))) };
  }
}

const roundToTenth = (ms: number) => Math.round(ms * 10) / 10;
