/**
 * Compares logs by who wrote them. Raft identifies an entry by index and term, but a node whose disk was rolled
 * back can help elect a second leader in a term, and compaction discards the terms. Pure.
 */
import { isQuorum, isVoter } from '../../raft/configuration.ts';
import type { Configuration, Entry, Index, Lineage, NodeId, Tenure } from '../../raft/types.ts';
import { MAX_TENURES } from '../../transport/messages.ts';

/** Adds the tenure that `entry` begins, if any. */
export function extendLineage(lineage: Lineage, { index, term, payload }: Entry): Lineage {
  if (payload.kind !== 'noop' || payload.leaderId === undefined) return lineage;
  return [...lineage, { term, id: payload.leaderId, index }].slice(-MAX_TENURES);
}

/** Drops the tenures that begin at `from` or later. Returns the same array if there are none. */
export function truncateLineage(lineage: Lineage, from: Index): Lineage {
  return (lineage.at(-1)?.index ?? 0) < from ? lineage : lineage.filter(({ index }) => index < from);
}

export type Fork = Readonly<{
  /** The logs differ from here on, if both are this long. */
  index: Index;
  /** Some term had two leaders, so Raft would take different entries for the same. */
  reusesTerm: boolean;
  /** True for exactly one side: the one that kept the common leader for longer, where there is one. */
  winsTie: boolean;
}>;

/** Returns null if the lineages agree wherever both are known. */
export function findFork(own: Lineage, other: Lineage): Fork | null {
  if (own[0] === undefined || other[0] === undefined) return null;
  const from = Math.max(own[0].index, other[0].index);
  const ours = since(own, from);
  const theirs = since(other, from);
  for (let n = 0; n < Math.max(ours.length, theirs.length); n++) {
    const a = ours[n];
    const b = theirs[n];
    if (tenureName(a) === tenureName(b)) continue;
    const ourStart = a?.index ?? Infinity;
    const theirStart = b?.index ?? Infinity;
    const ids = new Map(ours.map(({ term, id }) => [term, id]));
    return {
      index: Math.max(from, Math.min(ourStart, theirStart)),
      reusesTerm: theirs.some(({ term, id }) => (ids.get(term) ?? id) !== id),
      winsTie: ourStart === theirStart ? tenureName(a) > tenureName(b) : ourStart > theirStart,
    };
  }
  return null;
}

const since = (lineage: Lineage, from: Index): Lineage =>
  lineage.slice(lineage.findLastIndex(({ index }) => index <= from));

/** Two logs are equal up to an index if its tenure has the same name in both. */
export const tenureName = (tenure: Tenure | undefined): string =>
  tenure ? `${tenure.term} ${tenure.id}` : '';

export type Rivalry = Readonly<{
  own: Configuration;
  /** The configuration of a leader whose history has diverged from this node's. */
  other: Configuration;
  /** Peers known to have diverged from this node. */
  diverged: ReadonlySet<NodeId>;
  /** Whether this node's history has a leader too. */
  hasLeader: boolean;
  winsTie: boolean;
}>;

/**
 * Whether to give up this node's history for that of a leader. Leading is not enough: a folder copied while its
 * workstation was the only voter elects itself, and must not displace a majority that can work without it.
 */
export function mustYield({ own, other, diverged, hasLeader, winsTie }: Rivalry): boolean {
  const standsAlone = isQuorum(own, (id) => !isVoter(other, id) && !diverged.has(id));
  const otherStandsAlone = isQuorum(other, (id) => !isVoter(own, id));
  if (standsAlone !== otherStandsAlone) return otherStandsAlone;
  return standsAlone || hasLeader ? !winsTie : true;
}
