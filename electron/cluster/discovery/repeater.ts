/** Runs an action immediately and then repeatedly, at varying intervals. */
export class Repeater {
  readonly #action: () => void;
  readonly #delay: (times: number) => number;
  #timer: NodeJS.Timeout | undefined;

  /** @param delay returns the ms until the next run, given the number of runs since `restart` */
  constructor(action: () => void, delay: (times: number) => number) {
    this.#action = action;
    this.#delay = delay;
  }

  /** Starts or restarts the sequence. */
  restart(): void {
    this.stop();
    this.#run(1);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #run(times: number): void {
    this.#timer = setTimeout(() => this.#run(times + 1), this.#delay(times)).unref();
    this.#action();
  }
}
