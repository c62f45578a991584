/** Decides when to send this replica's status to peers: on every change, and occasionally otherwise. */

/**
 * An unchanged status is resent after this many calls, to cover message loss and clock drift. Kept rare
 * because it wakes every peer.
 */
const RESEND_EVERY = 120;

export class StatusThrottle {
  #lastSent: string | null = null;
  #skipped = 0;

  /** @param status the status to send, without fields that change over time */
  isDue(status: object): boolean {
    const text = JSON.stringify(status);
    if (text === this.#lastSent && ++this.#skipped < RESEND_EVERY) return false;
    this.#lastSent = text;
    this.#skipped = 0;
    return true;
  }

  /** Forces the next send, for example after a clock jump. */
  reset(): void {
    this.#lastSent = null;
  }
}
