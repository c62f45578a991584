/** Input and output of the voter policy. Plain data; times are the leader's monotonic ms. */
import type { Configuration, Index, NodeId } from '../../raft/types.ts';
import type { Reason } from '#shared/contract/membership-reasons.ts';

/** `more`: connected to every member that the leader is, and to others. `fewer`: lacks some of the leader's. */
export type Reach = 'fewer' | 'same' | 'more';

/** The leader's view of one roster member, which may be itself. */
export type MemberState = Readonly<{
  id: NodeId;
  name: string;
  /** A user marked the member as always on. */
  pinned: boolean;
  /** The member is being removed or has asked to leave. */
  leaving: boolean;
  /** The member is about to quit or sleep. */
  quitting: boolean;
  online: boolean;
  reach: Reach;
  /** When `online` last changed. */
  since: number;
  /** Number of recent disconnects (see `stability.ts`). */
  flaps: number;
  /** Highest log index known to be on the member's disk. */
  match: Index;
  /** When the member caught up with the log, or null if it is lagging. */
  caughtUpSince: number | null;
  /** The member lost log data and must not vote until it is repaired. */
  damaged: boolean;
  /** Whether the member's wall clock is implausible, in which case it should not lead. */
  hasWrongClock?: boolean;
  /** A group that fails together, such as a room or power circuit. Null if unknown. */
  failureDomain: string | null;
  /** Whether the member is on mains power. Null if unknown. */
  onMainsPower: boolean | null;
  /** Fraction of the last 14 days spent online, 0 to 1 (see `roster/presence.ts`). */
  presence: number;
}>;

/** The leader's view of the cluster. */
export type PolicyInput = Readonly<{
  now: number;
  self: NodeId;
  leadingSince: number;
  /** The leader has applied an entry of its own term. Until then `members` may be stale. */
  appliedOwnTerm: boolean;
  configuration: Configuration;
  configurationIndex: Index;
  configurationCommitted: boolean;
  lastIndex: Index;
  /** The roster, in the order of admission. */
  members: readonly MemberState[];
}>;

/** The next voters and learners, based on the configuration at index `basedOn`. */
export type MembershipChange = Readonly<{
  basedOn: Index;
  voters: readonly NodeId[];
  learners: readonly NodeId[];
}>;

export type Decision =
  | Readonly<{ change: MembershipChange; reasons: readonly Reason[]; transferTarget: null }>
  /** `reasons`: what the policy is waiting for. `transferTarget`: the target of a leadership transfer, if any. */
  | Readonly<{ change: null; reasons: readonly Reason[]; transferTarget: NodeId | null }>;

/** Policy thresholds. Times are in ms. */
export type PolicyRules = Readonly<{
  /** A new leader makes no decisions based on liveness for this long. */
  grace: number;
  /** A voter offline for this long is swapped if there is a replacement. */
  silent: number;
  /** Uptime needed to count as stable. Doubles with each recent disconnect, up to `maxStable`. */
  stable: number;
  maxStable: number;
  /** Maximum number of entries that a caught-up member may be behind. */
  lag: number;
  /** How long a learner must stay caught up: one election timeout. */
  caughtUp: number;
  /** Number of members needed for five voters. */
  membersForFive: number;
  /** Minimum presence of each of those members. */
  presenceForFive: number;
}>;

export const defaultRules: PolicyRules = {
  grace: 10_000,
  silent: 60_000,
  stable: 10_000,
  maxStable: 600_000,
  lag: 64,
  caughtUp: 1_000,
  membersForFive: 7,
  presenceForFive: 0.8,
};
