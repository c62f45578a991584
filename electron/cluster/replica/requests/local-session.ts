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

export class LocalSession {
  readonly #boot: string;
  #generation = 0;
  #wasOpen = false;
  #requestedAt = -Infinity;

  /** @param boot unique across all boots of all nodes */
  constructor(boot: string) {
    this.#boot = boot;
  }

  get id(): string {
    return this.#generation === 0 ? this.#boot : `${this.#boot}:${this.#generation}`;
  }

  /** @param has whether a session is open in the locally applied state */
  poll(has: (id: string) => boolean): SessionState {
    if (has(this.id)) {
      this.#wasOpen = true;
      return 'open';
    }
    if (!this.#wasOpen) return 'closed';
    this.#wasOpen = false;
    this.#generation++;
    this.#requestedAt = -Infinity;
    return 'ended';
  }

  /** Returns true if an open request is due, and records it as sent. */
  due(now: number, intervalMs: number): boolean {
    if (now - this.#requestedAt < intervalMs) return false;
    this.#requestedAt = now;
    return true;
  }

  /** Allows an immediate retry, since the last request may have been lost. */
  leaderChanged(): void {
    this.#requestedAt = -Infinity;
  }
}
