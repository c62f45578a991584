/**
 * How far this replica is behind the shop. Its own log cannot tell: a follower's commit index ends where its log does (Raft fig. 2),
 * however far the others are. What the leader says that it has applied does.
 */
import type { Index } from '../raft/types.ts';

/** Three seconds: with the two for which a write waits to be sent, all the time that it has (`submissions.ts`). */
const FAR_BEATS = 6;

export type OwnLagOptions = Readonly<{
  applied: () => Index;
  commit: () => Index;
  /** What the leader last said that it has applied; 0 where that is this node, or nobody. */
  leaderApplied: () => Index;
}>;

export class OwnLag {
  readonly #options: OwnLagOptions;
  /** What the leader had said at the last beats, the oldest first. */
  readonly #heard: Index[] = [];
  /** And at the one before those. */
  #overdue: Index = 0;

  constructor(options: OwnLagOptions) {
    this.#options = options;
  }

  /** Entries that are known to be committed, and are not applied here. */
  get entries(): number {
    const { applied, commit } = this.#options;
    // What the leader has only just said may overtake the entries, which learners get in batches.
    return Math.max(0, Math.max(commit(), this.#heard.at(-2) ?? 0) - applied());
  }

  /** Whether a write that is sent now would be made, and its answer not be seen here in time. */
  get isFar(): boolean {
    return this.#options.applied() < this.#overdue;
  }

  /** Every `timing.status`. */
  beat(): void {
    if (this.#heard.push(this.#options.leaderApplied()) > FAR_BEATS) this.#overdue = this.#heard.shift() ?? 0;
  }
}
