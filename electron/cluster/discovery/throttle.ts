/** Runs an action at most once a second (RFC 6762 §5.2, §6), coalescing the requests in between. */
const MIN_INTERVAL_MS = 1_000;

export class Throttle {
  readonly #action: () => void;
  #lastRunAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(action: () => void) {
    this.#action = action;
  }

  /** Runs the action after `delay` ms or a second after the last run, whichever is later. */
  schedule(delay: number): void {
    if (this.#timer !== undefined) return;
    const wait = Math.max(delay, this.#lastRunAt + MIN_INTERVAL_MS - performance.now());
    if (wait <= 0) this.#run();
    else this.#timer = setTimeout(() => this.#run(), wait).unref();
  }

  /** Runs the action immediately, bypassing the throttle. For new information. */
  runNow(): void {
    this.stop();
    this.#run();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #run(): void {
    this.#timer = undefined;
    this.#lastRunAt = performance.now();
    this.#action();
  }
}
