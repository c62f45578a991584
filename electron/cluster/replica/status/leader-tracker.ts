/** Tracks the known leader and how long there has been none. */
import type { NodeId, Term } from '../../raft/types.ts';

export class LeaderTracker {
  #leader: NodeId | null = null;
  #term: Term = 0;
  #lostAt: number;
  #hasSeenLeader = false;
  #elected: string | null = null;

  /** @param now monotonic ms */
  constructor(now: number) {
    this.#lostAt = now;
  }

  get leader(): NodeId | null {
    return this.#leader;
  }
  /** Whether a leader has ever been known. */
  get hasSeenLeader(): boolean {
    return this.#hasSeenLeader;
  }

  /** Identifies the last known term and leader, or null. Unchanged if contact is lost and regained. */
  get elected(): string | null {
    return this.#elected;
  }

  /**
   * Records the leader reported by the core.
   * @returns whether the leader changed or was re-elected, in which case requests sent to it may be lost
   */
  update(leader: NodeId | null, term: Term, now: number): boolean {
    const changed = leader !== this.#leader || (leader !== null && term !== this.#term);
    if (leader === null && this.#leader !== null) this.#lostAt = now;
    if (leader !== null) {
      this.#hasSeenLeader = true;
      this.#elected = `${term} ${leader}`;
    }
    this.#leader = leader;
    this.#term = term;
    return changed;
  }

  /** Monotonic ms without a leader; 0 while there is one. */
  leaderlessMs(now: number): number {
    return this.#leader === null ? now - this.#lostAt : 0;
  }
}
