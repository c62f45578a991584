/** Runs an action immediately and then repeatedly, at varying intervals. */
export class Repeater {
  readonly #act: () => void;
  readonly #delay: (times: number) => number;
  #timer: NodeJS.Timeout | undefined;

  /** @param delay returns the ms until the next run, given the number of runs since `restart` */
  constructor(act: () => void, delay: (times: number) => number) {
    this.#act = act;
    this.#delay = delay;
  }

  /** Starts or restarts the sequence. */
  restart(): void {
    this.stop();
    this.#turn(1);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #turn(times: number): void {
    this.#timer = setTimeout(() => this.#turn(times + 1), this.#delay(times)).unref();
    this.#act();
  }
}
