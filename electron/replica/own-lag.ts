/**
 * How far this replica is behind the shop. Its own log cannot tell: a follower's commit index ends where its log does (Raft fig. 2),
 * however far the others are. What the leader says that it has applied does. Times are the clock's and not ticks, of which a
 * computer that is too slow has too few.
 */
import type { Index } from '../raft/types.ts';

/** What the leader has only just said may overtake the entries, which learners get in batches. */
const DUE_MS = 500;
/** A write waits 5 s for its outcome (`submissions.ts`), and the leader tells how far it is twice a second. */
const FAR_MS = 4_500;

export type OwnLagOptions = Readonly<{
  applied: () => Index;
  commit: () => Index;
  /** Monotonic ms. */
  now: () => number;
}>;

export class OwnLag {
  readonly #options: OwnLagOptions;
  /** What the leader has said within `FAR_MS`, and last before that; the oldest first. */
  #heard: Readonly<{ at: number; applied: Index }>[] = [];
  /** When the leader last said something that was then applied here within `FAR_MS`; at first when this replica began. */
  #keptUpAt: number;

  constructor(options: OwnLagOptions) {
    this.#options = options;
    this.#keptUpAt = options.now();
  }

  /** Entries that are known to be committed, and are not applied here. */
  get entries(): number {
    const { applied, commit } = this.#options;
    return Math.max(0, Math.max(commit(), this.#leaderBefore(DUE_MS)) - applied());
  }

  /** Whether a write that is sent now would be made, and its answer not be seen here in time. */
  get isFar(): boolean {
    return this.#options.applied() < this.#leaderBefore(FAR_MS);
  }

  /** While it is far: ms since it last kept up, or since it began if it never has. Otherwise 0. */
  get farMs(): number {
    return this.isFar ? this.#options.now() - this.#keptUpAt : 0;
  }

  /** The leader says that it has applied the log up to there. */
  heard(applied: Index): void {
    const [at, here] = [this.#options.now(), this.#options.applied()];
    this.#keptUpAt = this.#heard.findLast((said) => said.applied <= here)?.at ?? this.#keptUpAt;
    this.#heard = this.#heard.filter((_, n, all) => at - (all[n + 1]?.at ?? at) < FAR_MS);
    this.#heard.push({ at, applied });
  }

  /**
   * What the one before it said counts no more: nobody would take it back, should that have been lost with its disk.
   * @param applied what the new one said before it was known to lead, if anything
   */
  leaderChanged(applied?: Index): void {
    this.#heard = [];
    if (applied !== undefined) this.heard(applied);
  }

  #leaderBefore(ms: number): Index {
    const then = this.#options.now() - ms;
    return this.#heard.findLast(({ at }) => at <= then)?.applied ?? 0;
  }
}
