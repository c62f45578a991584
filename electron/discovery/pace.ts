/** Runs an action at most once a second (RFC 6762 §5.2, §6), coalescing the requests in between. */
const APART_MS = 1_000;

export class Pace {
  readonly #act: () => void;
  #last = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(act: () => void) {
    this.#act = act;
  }

  /** Runs the action after `delay` ms or a second after the last run, whichever is later. */
  within(delay: number): void {
    if (this.#timer !== undefined) return;
    const wait = Math.max(delay, this.#last + APART_MS - performance.now());
    if (wait <= 0) this.#now();
    else this.#timer = setTimeout(() => this.#now(), wait).unref();
  }

  /** Runs the action immediately, bypassing the throttle. For new information. */
  now(): void {
    this.stop();
    this.#now();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #now(): void {
    this.#timer = undefined;
    this.#last = performance.now();
    this.#act();
  }
}
