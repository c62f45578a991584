/** Decides when to send this replica's status to peers: on every change, and occasionally otherwise. */

/**
 * An unchanged status is resent after this many calls, to cover message loss and clock drift. Kept rare
 * because it wakes every peer.
 */
const QUIET_TIMES = 120;

export class News {
  #told: string | null = null;
  #quiet = 0;

  /** @param status the status to send, without fields that change over time */
  isDue(now: object): boolean {
    const text = JSON.stringify(now);
    if (text === this.#told && ++this.#quiet < QUIET_TIMES) return false;
    this.#told = text;
    this.#quiet = 0;
    return true;
  }

  /** Forces the next send, for example after a clock jump. */
  forget(): void {
    this.#told = null;
  }
}
