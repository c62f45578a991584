/** When peers are told how this replica is: with every change of it, and while nothing changes more rarely. */

/** Of so many times that nothing is new, it is said once all the same: it may have been lost, and clocks drift. It wakes every peer. */
const QUIET_TIMES = 120;

export class News {
  #told: string | null = null;
  #quiet = 0;

  /** @param now what is to be told, but for what changes by itself */
  isDue(now: object): boolean {
    const text = JSON.stringify(now);
    if (text === this.#told && ++this.#quiet < QUIET_TIMES) return false;
    this.#told = text;
    this.#quiet = 0;
    return true;
  }

  /** The time that was told no longer holds. */
  forget(): void {
    this.#told = null;
  }
}
