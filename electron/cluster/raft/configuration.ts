/**
 * Cluster configurations (Raft §6). The latest configuration in the log takes effect when appended, committed
 * or not, and is rolled back if truncated. A joint configuration needs majorities of both the incoming and
 * the outgoing voters.
 */
import type { Configuration, Entry, Index, NodeId, SnapshotMeta } from './types.ts';

/** Checks both halves of a joint configuration. */
export function isVoter({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

export function isMember(configuration: Configuration, id: NodeId): boolean {
  return isVoter(configuration, id) || configuration.learners.includes(id);
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

export function isSoleVoter({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return containsOnly(voters, id) && (outgoing.length === 0 || containsOnly(outgoing, id));
}

/** Voters of both halves, without duplicates. */
export function votersOf({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])];
}

/** All other members, voters first, without duplicates. */
export function peersOf(configuration: Configuration, id: NodeId): readonly NodeId[] {
  const members = new Set([...votersOf(configuration), ...configuration.learners]);
  members.delete(id);
  return [...members];
}

/** Whether the voters satisfying `agrees` form a majority of each half. Learners are ignored. */
export function isQuorum({ voters, outgoing }: Configuration, agrees: (id: NodeId) => boolean): boolean {
  return isMajority(voters, agrees) && (outgoing.length === 0 || isMajority(outgoing, agrees));
}

/** The highest index that a majority of each half holds. */
export function quorumIndex({ voters, outgoing }: Configuration, held: (id: NodeId) => Index): Index {
  const index = majorityIndex(voters, held);
  return outgoing.length === 0 ? index : Math.min(index, majorityIndex(outgoing, held));
}

/** Whether both lists contain the same ids, in any order. */
export function sameIds(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

const containsOnly = (ids: readonly NodeId[], id: NodeId) => ids[0] === id && ids.every((one) => one === id);

function isMajority(voters: readonly NodeId[], agrees: (id: NodeId) => boolean): boolean {
  return voters.filter(agrees).length > voters.length / 2;
}

function majorityIndex(voters: readonly NodeId[], held: (id: NodeId) => Index): Index {
  const descending = voters.map(held).sort((a, b) => b - a);
  return descending[Math.floor(voters.length / 2)] ?? 0;
}

/** A configuration with the index of the entry or snapshot it came from. */
export type IndexedConfiguration = Readonly<{ index: Index; configuration: Configuration; data: string }>;

/** Tracks the configurations in the log so that truncation can restore the previous one. */
export class ConfigurationHistory {
  readonly #fallback: IndexedConfiguration;
  #known: IndexedConfiguration[] = [];

  constructor(fallback: Configuration, snapshot: SnapshotMeta | null) {
    this.#fallback = { index: 0, configuration: fallback, data: '' };
    if (snapshot !== null) this.reset(snapshot);
  }

  /** The active configuration. */
  get newest(): IndexedConfiguration {
    return this.#known.at(-1) ?? this.#fallback;
  }

  /**
   * The configuration at the commit index, followed by the uncommitted ones, which may still be truncated.
   */
  inPlay(commit: Index): readonly Configuration[] {
    const committed = this.#known.findLastIndex(({ index }) => index <= commit);
    const known = committed === -1 ? [this.#fallback, ...this.#known] : this.#known.slice(committed);
    return known.map(({ configuration }) => configuration);
  }

  appended(entries: readonly Entry[]): void {
    for (const { index, payload } of entries) {
      if (payload.kind !== 'configuration') continue;
      this.#known.push({ index, configuration: payload.configuration, data: payload.data });
    }
  }

  truncatedFrom(index: Index): void {
    this.#known = this.#known.filter((known) => known.index < index);
  }

  /** Drops configurations older than the one at the snapshot index; they can never become active again. */
  compacted({ index }: SnapshotMeta): void {
    const active = this.#known.findLastIndex((known) => known.index <= index);
    this.#known.splice(0, Math.max(0, active));
  }

  /** Call when a snapshot replaces the log. */
  reset({ index, configuration }: SnapshotMeta): void {
    this.#known = [{ index, configuration, data: '' }];
  }
}
