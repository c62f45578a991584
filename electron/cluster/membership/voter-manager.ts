/**
 * Manages the voter set on the leader: collects member state, runs the policy and applies its decision. On
 * other nodes it only observes, so that a new leader already knows each member's uptime.
 */
import { isDeepStrictEqual } from 'node:util';
import { HOUR_MS } from '#shared/lib/time.ts';
import type { CoreView, Index, NodeId, Term } from '../raft/types.ts';
import { PeerReach } from './peer-reach.ts';
import { nextChange } from './policy/next-change.ts';
import { type MembershipMessage, membershipMessage } from '#shared/contract/membership-messages.ts';
import type { Reason } from '#shared/contract/membership-reasons.ts';
import {
  caughtUpSince,
  initialStability,
  countFlaps,
  updateStability,
  type Stability,
} from './policy/stability.ts';
import { defaultRules, type PolicyInput, type MembershipChange, type PolicyRules } from './policy/types.ts';
import { presenceOf } from './roster/presence.ts';
import type { Roster } from './roster/types.ts';

/** Interval between policy evaluations while the cluster is idle and nothing is pending. */
const IDLE_INTERVAL_MS = 5_000;
/** A joiner that has never started and stays offline for this long has given up. */
const ABANDONED_JOIN_MS = 30_000;
/** Number of reasons kept for the UI. */
const MAX_REASONS = 5;

/** Joins and departures appear in the activity log and do not explain the current voter set. */
const concernsVoters = ({ kind }: Reason) => kind !== 'admitted' && kind !== 'removed';

export type VoterManagerPorts = Readonly<{
  self: NodeId;
  view: () => CoreView;
  roster: () => Roster;
  /** Term of the last applied entry. After a restart a node may lead long before this is its own term. */
  appliedTerm: () => Term;
  connected: () => ReadonlySet<NodeId>;
  /** Whether the peer reported a damaged log. The report arrives well before the peer counts as stable. */
  damaged: (peer: NodeId) => boolean;
  /** Whether the peer reports a stalled disk. It is then treated as offline. */
  stalled: (peer: NodeId) => boolean;
  /** Whether a member's wall clock is implausible. The member may be this node. */
  hasWrongClock?: (id: NodeId) => boolean;
  reconfigure: (change: MembershipChange) => void;
  transferLeadership: (to: NodeId) => void;
  /** Submits a presence sample, best effort. */
  sample: (online: readonly NodeId[]) => void;
  /** Monotonic ms. */
  now: () => number;
  rules?: PolicyRules;
}>;

export class VoterManager {
  readonly #ports: VoterManagerPorts;
  readonly #rules: PolicyRules;
  readonly #stability = new Map<NodeId, Stability>();
  readonly #caughtUp = new Map<NodeId, number | null>();
  /**
   * For each peer whose disk has stalled, when the stall began. This is separate from `#stability`, so that a disk
   * spinning up does not count as flapping.
   */
  readonly #stalledSince = new Map<NodeId, number>();
  readonly #quitting = new Set<NodeId>();
  readonly #reach = new PeerReach();
  #leading: { term: number; since: number; sampledAt: number | null } | null = null;
  #lastTransferAt = -Infinity;
  /** Last log index at the previous evaluation. */
  #lastIndex: Index = Infinity;
  /** Summary of the state at the last tick, compared to detect activity. */
  #summary: readonly unknown[] = [];
  #lastActivityAt = -Infinity;
  #evaluatedAt = -Infinity;
  #reasons: readonly Reason[] = [];
  #waiting: readonly Reason[] = [];

  constructor(ports: VoterManagerPorts) {
    this.#ports = ports;
    this.#rules = ports.rules ?? defaultRules;
  }

  /** Explanations of pending and recent changes, newest first. */
  get reasons(): readonly MembershipMessage[] {
    return this.#currentReasons().map(formatReason);
  }
  #currentReasons(): readonly Reason[] {
    return [...this.#waiting, ...this.#reasons].slice(0, MAX_REASONS);
  }

  /** Records that a member is about to go offline, or has cancelled that. */
  setQuitting(id: NodeId, quitting: boolean): void {
    this.#lastActivityAt = this.#ports.now();
    if (quitting) this.#quitting.add(id);
    else this.#quitting.delete(id);
  }

  isQuitting(id: NodeId): boolean {
    return this.#quitting.has(id);
  }

  /** Records that a member has restarted. */
  markRestarted(id: NodeId): void {
    this.setQuitting(id, false);
  }

  /** Records the members that `peer` is connected to. */
  setPeersOf(peer: NodeId, connected: readonly NodeId[]): void {
    this.#lastActivityAt = this.#ports.now();
    this.#reach.report(peer, connected);
  }

  /** Members that were admitted but never started. Empty except on a leader with an up-to-date roster. */
  get abandonedJoiners(): readonly NodeId[] {
    const { roster, now, appliedTerm } = this.#ports;
    const leading = this.#leading;
    if (leading?.term !== appliedTerm()) return [];
    const isGone = (stability: Stability | undefined) =>
      stability?.online === false && now() - Math.max(stability.since, leading.since) >= ABANDONED_JOIN_MS;
    // Members from a cluster file have no admission time, and may start at any time.
    return roster()
      .members.filter(({ boot, admittedAt, leaving }) => boot === null && admittedAt > 0 && leaving === null)
      .map(({ id }) => id)
      .filter((id) => isGone(this.#stability.get(id)));
  }

  /** Call a few times a second. Returns whether `reasons` changed. */
  tick(): boolean {
    const { view, now, reconfigure, transferLeadership } = this.#ports;
    if (this.#detectActivity(now()) === 'quiet' && now() - this.#evaluatedAt < IDLE_INTERVAL_MS) return false;
    this.#evaluatedAt = now();
    const core = this.#withPreviousLastIndex(view());
    this.#observe(core, now());
    const before = this.#currentReasons();
    if (core.role !== 'leader') {
      this.#leading = null;
      this.#waiting = [];
      return !sameReasons(before, this.#currentReasons());
    }
    if (this.#leading?.term !== core.term) this.#leading = { term: core.term, since: now(), sampledAt: null };
    this.#sample(this.#leading, now());
    if (core.transferringTo !== null) return false;
    const input = this.#buildPolicyInput(core, this.#leading.since);
    const { change, reasons, transferTarget } = nextChange(input, this.#rules);
    if (change !== null) {
      reconfigure(change);
      this.#reasons = [...reasons.filter(concernsVoters), ...this.#reasons].slice(0, MAX_REASONS);
      this.#waiting = [];
    } else {
      this.#waiting = reasons;
      if (transferTarget !== null && this.#mayAttemptTransfer(now())) transferLeadership(transferTarget);
    }
    return !sameReasons(before, this.#currentReasons());
  }

  /** Checks whether anything has changed since the last call. */
  #detectActivity(now: number): 'quiet' | 'eventful' {
    const { self, view, roster, connected, stalled, hasWrongClock } = this.#ports;
    const { term, role, lastIndex, commit } = view();
    // Arrivals are reported through `markRestarted` or `setQuitting`, so the count is enough to detect
    // departures.
    const summary = [
      term,
      role,
      lastIndex,
      commit,
      roster(),
      connected().size,
      [...connected()].some(stalled),
      hasWrongClock?.(self),
    ];
    if (summary.some((part, i) => part !== this.#summary[i])) this.#lastActivityAt = now;
    this.#summary = summary;
    // Long enough for an offline voter to have been swapped.
    const isIdle = now - this.#lastActivityAt >= this.#rules.silent + 3 * this.#rules.grace;
    return isIdle && this.#waiting.length === 0 ? 'quiet' : 'eventful';
  }

  /** Learners receive entries in batches, so measure lag against the log as of the previous evaluation. */
  #withPreviousLastIndex(core: CoreView): CoreView {
    const lastIndex = Math.min(this.#lastIndex, core.lastIndex);
    this.#lastIndex = core.lastIndex;
    return { ...core, lastIndex };
  }

  /**
   * A leadership transfer blocks writes, so retries need a pause. A quitting leader has little time and
   * retries at once.
   */
  #mayAttemptTransfer(now: number): boolean {
    const isLeaving = this.#quitting.has(this.#ports.self);
    if (!isLeaving && now - this.#lastTransferAt < this.#rules.grace) return false;
    this.#lastTransferAt = now;
    return true;
  }

  /** Whether a remaining member could still take over from this node as leader or voter. */
  get hasReplacement(): boolean {
    const { self, view, connected, stalled, roster } = this.#ports;
    const { configuration, leader } = view();
    const { voters, outgoing } = configuration;
    const remaining = roster().members.filter(
      ({ id, leaving }) =>
        id !== self && leaving === null && connected().has(id) && !stalled(id) && !this.#quitting.has(id),
    );
    if (leader === self && remaining.some(({ id }) => voters.includes(id))) return true;
    const isVoter = voters.includes(self) || outgoing.includes(self);
    return isVoter && remaining.some(({ id, pinned }) => pinned || !voters.includes(id));
  }

  #observe(core: CoreView, now: number): void {
    const { roster, self, connected, stalled } = this.#ports;
    const online = connected();
    this.#reach.update([self, ...online], now);
    const ids = new Set(roster().members.map(({ id }) => id));
    for (const id of this.#stability.keys()) if (!ids.has(id)) this.#stability.delete(id);
    for (const id of ids) {
      const isOnline = id === self || online.has(id);
      if (stalled(id)) this.#stalledSince.set(id, this.#stalledSince.get(id) ?? now);
      else this.#stalledSince.delete(id);
      const known = this.#stability.get(id);
      this.#stability.set(
        id,
        known === undefined ? initialStability(isOnline, now) : updateStability(known, isOnline, now),
      );
      const match = id === self ? core.lastIndex : (core.progress.get(id)?.match ?? 0);
      const since = isOnline ? (this.#caughtUp.get(id) ?? null) : null;
      const lag = core.lastIndex - match;
      this.#caughtUp.set(id, isOnline ? caughtUpSince(since, lag, now, this.#rules.lag) : null);
    }
  }

  /** Samples presence after the grace period and then hourly. */
  #sample(leading: { since: number; sampledAt: number | null }, now: number): void {
    const { since, sampledAt } = leading;
    if (now - since < this.#rules.grace || (sampledAt !== null && now - sampledAt < HOUR_MS)) return;
    leading.sampledAt = now;
    const online = [...this.#stability].filter(([, known]) => known.online);
    this.#ports.sample(online.map(([id]) => id));
  }

  #buildPolicyInput(core: CoreView, leadingSince: number): PolicyInput {
    const { roster, appliedTerm, self, now, damaged } = this.#ports;
    const time = now();
    const { members: rows, presence } = roster();
    const members = rows.map(({ id, name, pinned, leaving }) => {
      const stability = this.#stability.get(id) ?? initialStability(false, time);
      const stalledSince = this.#stalledSince.get(id);
      return {
        id,
        name,
        pinned,
        leaving: leaving !== null,
        quitting: this.#quitting.has(id),
        online: stability.online && stalledSince === undefined,
        reach: this.#reach.of(id, time),
        since: stalledSince ?? stability.since,
        flaps: countFlaps(stability, time),
        match: id === self ? core.stable : (core.progress.get(id)?.match ?? 0),
        caughtUpSince: this.#caughtUp.get(id) ?? null,
        damaged: id === self ? core.damaged : damaged(id),
        hasWrongClock: this.#ports.hasWrongClock?.(id) ?? false,
        failureDomain: null,
        onMainsPower: null,
        presence: presenceOf(presence, id),
      };
    });
    return {
      now: time,
      self,
      leadingSince,
      appliedOwnTerm: appliedTerm() === core.term,
      configuration: core.configuration,
      configurationIndex: core.configurationIndex,
      configurationCommitted: core.configurationCommitted,
      lastIndex: core.lastIndex,
      members,
    };
  }
}

/** Compares the formatted text too, because it rounds offline durations. */
const sameReasons = (reasons: readonly Reason[], others: readonly Reason[]) =>
  isDeepStrictEqual(reasons, others) ||
  isDeepStrictEqual(reasons.map(formatReason), others.map(formatReason));
const formatReason = (reason: Reason): MembershipMessage => membershipMessage('voterChange', { reason });
