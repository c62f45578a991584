/** Replica status types and unavailability messages. */
import type { Configuration, CoreView, Index, NodeId } from '../../raft/types.ts';
import type { BootstrapRecord } from '../state-machine/envelope.ts';

/** A peer's self-reported status. */
export type PeerStatus = Readonly<{
  applied: Index;
  last: Index;
  /**
   * Entries the peer has not applied that were committed locally at its last report, or over a second ago.
   */
  lag: number;
  damaged: boolean;
  /** The peer's log has forked from the leader's, so it cannot acknowledge writes. */
  forked: boolean;
  /** The peer's disk is stalled or full, so it cannot acknowledge writes. */
  stalled: boolean;
  /**
   * How far the peer's wall clock was ahead at its last report. Null if it has not reported since the local
   * clock jumped.
   */
  clockAheadMs: number | null;
}>;

export type ReplicaStatus = Readonly<{
  core: CoreView;
  applied: Index;
  /** Entries known to be committed but not applied locally, including those not yet received. */
  lag: number;
  /** Time since the replica last kept up, if it lags too far to accept writes. Otherwise 0. */
  behindMs: number;
  /** Whether the replica has just come back, and has yet to catch up. */
  isRejoining: boolean;
  digest: string;
  bootstrap: BootstrapRecord | null;
  connected: ReadonlySet<NodeId>;
  /** Reachable, healthy voters, including this node. */
  reachableVoters: number;
  majority: number;
  peers: ReadonlyMap<NodeId, PeerStatus>;
  snapshotIndex: Index;
  /** Monotonic ms since a leader was last known; 0 while one is. */
  leaderlessMs: number;
  /** Whether a leader has been known since startup. */
  hasSeenLeader: boolean;
  /** State digests conflict and none has a majority. */
  split: boolean;
  /** The cluster has moved on without entries that are committed locally. */
  forked: boolean;
  /** Connected peers that have committed a different history. */
  diverged: readonly NodeId[];
  /** Nodes, possibly including this one, whose votes are refused until they have resynced. */
  rolledBack: readonly NodeId[];
  /** A local disk write exceeds `timing.stalledDisk`, or the disk is full. */
  stalled: boolean;
  diskFull: boolean;
  drops: Readonly<Record<string, number>>;
  /** Queue lengths: commands awaiting a result, commands awaiting append, and entries awaiting the disk. */
  waiting: Readonly<{ answer: number; append: number; disk: number }>;
  /** Unsent bytes by peer. */
  backlogs: ReadonlyMap<NodeId, number>;
}>;

export type QuorumStatus = Pick<ReplicaStatus, 'reachableVoters' | 'majority'>;

export const hasQuorum = ({ reachableVoters, majority }: QuorumStatus): boolean =>
  reachableVoters >= majority;

/** A joint configuration needs two majorities (Raft §6). Returns the one with fewer voters to spare. */
export function quorumStatus(
  { voters, outgoing }: Configuration,
  self: NodeId,
  connected: ReadonlySet<NodeId>,
): QuorumStatus {
  const statusOf = (half: readonly NodeId[]): QuorumStatus => ({
    reachableVoters: half.filter((voter) => voter === self || connected.has(voter)).length,
    majority: Math.floor(half.length / 2) + 1,
  });
  const spare = ({ reachableVoters, majority }: QuorumStatus) => reachableVoters - majority;
  const incoming = statusOf(voters);
  if (outgoing.length === 0) return incoming;
  const before = statusOf(outgoing);
  return spare(before) < spare(incoming) ? before : incoming;
}

/** Shown while digests conflict without a majority. */
export const SPLIT_MESSAGE =
  'the workstations have conflicting data and need a majority to resolve it; switch on any that are off';

/** Shown on a workstation whose log has forked. */
export const FORKED_MESSAGE =
  'this workstation cannot sync because it has changes that the others have lost; see its Computers page for next steps';

/** Shown on a workstation whose disk is stalled. */
export const STALLED_MESSAGE =
  'the disk on this workstation is not responding; use another workstation if possible';

export const FULL_MESSAGE = 'the disk on this workstation is full; free up space, or use another workstation';

/** Shown if the quorum depends on a peer whose disk is stalled or full. */
export const PEER_STALLED_MESSAGE =
  'no majority: the disk on another workstation is full or not responding; see the Computers page for details';

/**
 * Explains to the user, as a sentence fragment, why reads and writes are unavailable.
 * @param leader the leader known to this node
 * @param hasOtherVersions whether a member runs a version that this one cannot work with
 */
export function unavailableReason(
  { reachableVoters, majority }: QuorumStatus,
  leader: NodeId | null,
  hasOtherVersions = false,
): string {
  if (reachableVoters < majority) {
    if (hasOtherVersions)
      return 'no majority: the workstations run different versions of PrintRaft; "printraft status" and the Computers page say which to update';
    if (majority === 1) return 'no majority: the voting workstation cannot be reached';
    return `no majority: only ${reachableVoters} of the voting workstations can be reached, but ${majority} are needed`;
  }
  if (leader === null) return 'no leader found yet; try again in a moment';
  return 'this workstation is still catching up with the others; try again in a moment';
}
