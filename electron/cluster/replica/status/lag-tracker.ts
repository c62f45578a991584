/**
 * Measures this replica's lag from the applied index that the leader reports. The local log cannot show it,
 * because a follower's commit index never exceeds its last entry (Raft fig. 2). Uses the clock rather than
 * ticks, which an overloaded machine misses.
 */
import type { Index } from '../../raft/types.ts';

/** A status message can overtake the entries it covers, which learners receive in batches. */
const GRACE_MS = 500;
/** The 5 s write timeout minus the leader's status interval. */
const FAR_BEHIND_MS = 4_500;
/** How long a replica that has been away may take to catch up, as with a whole snapshot after an update. */
const REJOIN_MS = 5 * 60_000;

export type LagTrackerOptions = Readonly<{
  applied: () => Index;
  commit: () => Index;
  /** Monotonic ms. */
  now: () => number;
}>;

export class LagTracker {
  readonly #options: LagTrackerOptions;
  /** The leader's reports within `FAR_BEHIND_MS`, plus the one before. Oldest first. */
  #reports: Readonly<{ at: number; applied: Index }>[] = [];
  /**
   * Time of the last report that this replica caught up with within `FAR_BEHIND_MS`. Initially the start
   * time.
   */
  #keptUpAt: number;
  /** Time of the last report from any leader. */
  #heardAt = -Infinity;
  /** Time of the first report after a start or a silence. Null once the replica has kept up since. */
  #returnedAt: number | null = null;

  constructor(options: LagTrackerOptions) {
    this.#options = options;
    this.#keptUpAt = options.now();
  }

  /** Number of entries known to be committed but not applied locally. */
  get entries(): number {
    const { applied, commit } = this.#options;
    return Math.max(0, Math.max(commit(), this.#leaderAppliedAgo(GRACE_MS)) - applied());
  }

  /** Whether a write sent now would commit but time out before being applied locally. */
  get isFarBehind(): boolean {
    return this.#options.applied() < this.#leaderAppliedAgo(FAR_BEHIND_MS);
  }

  /** Time in ms since the replica last kept up (or started), or 0 unless it is far behind. */
  get farBehindMs(): number {
    return this.isFarBehind ? this.#options.now() - this.#keptUpAt : 0;
  }

  /** Whether the replica is still fetching what it missed while it was away, which is no sign of trouble. */
  get isRejoining(): boolean {
    return this.#returnedAt !== null && this.#options.now() - this.#returnedAt < REJOIN_MS;
  }

  /** Records the applied index reported by the leader. */
  recordLeaderApplied(applied: Index): void {
    const at = this.#options.now();
    const localApplied = this.#options.applied();
    this.#keptUpAt = this.#reports.findLast((report) => report.applied <= localApplied)?.at ?? this.#keptUpAt;
    this.#reports = this.#reports.filter((_, n, all) => at - (all[n + 1]?.at ?? at) < FAR_BEHIND_MS);
    this.#reports.push({ at, applied });
    if (at - this.#heardAt > FAR_BEHIND_MS) this.#returnedAt = at;
    this.#heardAt = at;
    if (this.#reports.some((report) => at - report.at < FAR_BEHIND_MS && report.applied <= localApplied))
      this.#returnedAt = null;
  }

  /**
   * Discards the previous leader's reports, which would never be corrected if it had lost its disk.
   * @param applied the new leader's last reported index, if any
   */
  leaderChanged(applied?: Index): void {
    this.#reports = [];
    if (applied !== undefined) this.recordLeaderApplied(applied);
  }

  #leaderAppliedAgo(ms: number): Index {
    const cutoff = this.#options.now() - ms;
    return this.#reports.findLast(({ at }) => at <= cutoff)?.applied ?? 0;
  }
}
