/** What a replica tells about itself. */
import type { Configuration, CoreView, Index, NodeId } from '../raft/types.ts';
import type { Founding } from './envelope.ts';

/** As the peer says itself. */
export type PeerStatus = Readonly<{
  applied: Index;
  last: Index;
  /** Entries that were committed here when it said so, or over a second ago, and that it has not applied. */
  lag: number;
  damaged: boolean;
  /** It cannot follow the leader (`comparison.ts`), and so helps no change to be made. */
  forked: boolean;
  /** Its disk takes longer than `timing.stalledDisk` for a write: it helps none either. */
  stalled: boolean;
  /** The newest rules that its program knows. */
  rules: number;
  /** How far its wall clock was ahead of this node's when it last said what time it is; null: it has not, or not since this one was set. */
  clockAheadMs: number | null;
}>;

export type ReplicaStatus = Readonly<{
  core: CoreView;
  applied: Index;
  /** Entries that are known to be committed and are not applied here, also those that have not come yet. */
  lag: number;
  /** Where it is so far behind the leader that it takes no changes (`own-lag.ts`): ms since it last kept up. Otherwise 0. */
  behindMs: number;
  digest: string;
  founding: Founding | null;
  connected: ReadonlySet<NodeId>;
  /** Voters in reach that can follow, this node included, and how many make a majority. */
  reachableVoters: number;
  majority: number;
  peers: ReadonlyMap<NodeId, PeerStatus>;
  snapshotIndex: Index;
  /** Monotonic ms since a leader was last known; 0 while one is. */
  leaderlessMs: number;
  /** A leader was known at least once since start. */
  settled: boolean;
  /** The workstations' records contradict each other and nobody can tell whose are right (`agreement.ts`). */
  split: boolean;
  /** The shop goes on without changes that are committed here (`comparison.ts`). */
  forked: boolean;
  /** The disk here takes longer than `timing.stalledDisk` for a write. */
  stalled: boolean;
  drops: Readonly<Record<string, number>>;
  /** Changes that wait here to be answered, to be appended; entries that wait for the disk. */
  waiting: Readonly<{ answer: number; append: number; disk: number }>;
  /** Bytes that wait to be sent, by peer. */
  backlogs: ReadonlyMap<NodeId, number>;
}>;

export type Reach = Pick<ReplicaStatus, 'reachableVoters' | 'majority'>;

export const isMajority = ({ reachableVoters, majority }: Reach): boolean => reachableVoters >= majority;

/** While voters change there are two majorities to be had (Raft §6): of the one that is harder to have. */
export function reachOf(
  { voters, outgoing }: Configuration,
  self: NodeId,
  connected: ReadonlySet<NodeId>,
): Reach {
  const reachOfHalf = (half: readonly NodeId[]): Reach => ({
    reachableVoters: half.filter((voter) => voter === self || connected.has(voter)).length,
    majority: Math.floor(half.length / 2) + 1,
  });
  const spare = ({ reachableVoters, majority }: Reach) => reachableVoters - majority;
  const reach = reachOfHalf(voters);
  if (outgoing.length === 0) return reach;
  const before = reachOfHalf(outgoing);
  return spare(before) < spare(reach) ? before : reach;
}

/** What people read while nobody knows whose records are right. */
export const SPLIT =
  'the workstations hold different records, and it takes most of them to tell whose are right: switch on those that are off';

/** What people read at a workstation whose log is not the shop's any more. */
export const FORKED =
  'this workstation holds changes that the others have lost, and cannot follow them: its Shop screen says what to do';

/** What people read at a workstation whose disk hangs. */
export const STALLED =
  'the disk of this workstation does not answer: work at another workstation, if there is one';

/** And at one that cannot do without it. */
export const OTHERS_STALLED =
  'no majority: the disk of another workstation does not answer; the Shop screen says where';

/**
 * Why nothing can be written or read now, as one part of a sentence for people.
 * @param leader as this node knows it
 */
export function whyNotNow({ reachableVoters, majority }: Reach, leader: NodeId | null): string {
  if (reachableVoters < majority) {
    return `no majority: only ${reachableVoters} of the workstations that decide can be reached, ${majority} are needed`;
  }
  if (leader === null) return 'no leader found yet; try again in a moment';
  return 'this workstation is still catching up with the others; try again in a moment';
}
