/**
 * This boot's client session in the replicated state. If it ends early (unused for a day, or a clone of this
 * node started), the next session gets a new id. Reopening the old id would let a late duplicate be applied
 * twice.
 */
export type SessionState =
  | 'open'
  /** Not opened yet. */
  | 'closed'
  /** The session has just ended, and `id` now names its successor. */
  | 'ended';

export class OwnSession {
  readonly #boot: string;
  #ended = 0;
  #wasOpen = false;
  #askedAt = -Infinity;

  /** @param boot unique across all boots of all nodes */
  constructor(boot: string) {
    this.#boot = boot;
  }

  get id(): string {
    return this.#ended === 0 ? this.#boot : `${this.#boot}:${this.#ended}`;
  }

  /** @param has whether a session is open in the locally applied state */
  look(has: (id: string) => boolean): SessionState {
    if (has(this.id)) {
      this.#wasOpen = true;
      return 'open';
    }
    if (!this.#wasOpen) return 'closed';
    this.#wasOpen = false;
    this.#ended++;
    this.#askedAt = -Infinity;
    return 'ended';
  }

  /** Returns true if an open request is due, and records it as sent. */
  due(now: number, every: number): boolean {
    if (now - this.#askedAt < every) return false;
    this.#askedAt = now;
    return true;
  }

  /** Allows an immediate retry, since the last request may have been lost. */
  leaderChanged(): void {
    this.#askedAt = -Infinity;
  }
}
