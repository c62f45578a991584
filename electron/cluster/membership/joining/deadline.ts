/** A resettable one-shot timer. */
export class Deadline {
  readonly #onExpire: () => void;
  #timer: NodeJS.Timeout | null = null;

  constructor(onExpire: () => void) {
    this.#onExpire = onExpire;
  }

  /** Restarts the timer, or cancels it if `ms` is null. */
  set(ms: number | null): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = ms === null ? null : setTimeout(this.#onExpire, ms);
  }
}
