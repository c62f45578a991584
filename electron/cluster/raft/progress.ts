/** The leader's view of one peer's replication progress. */
import type { CoreOptions, Index, Progress, SnapshotMeta } from './types.ts';

/** An unacknowledged append: its last index and the size of its entries. */
export type InFlight = Readonly<{ last: Index; bytes: number }>;

/** A snapshot that is being sent, one chunk at a time. */
type SnapshotTransfer = {
  readonly snapshot: SnapshotMeta;
  /** Offset of the chunk in flight. */
  offset: number;
  /** Ticks since the chunk was last sent. It is resent at `timeoutTicks`. */
  quietTicks: number;
  timeoutTicks: number;
  /** Whether the chunk has been resent. */
  wasResent: boolean;
};

/**
 * The leader's record of one peer. These invariants hold between steps:
 * - `match < next`.
 * - `match` never decreases, except that `resetOnDisconnect` sets it to 0.
 * - `inflight` is empty unless `state` is `replicate`. Its `last` indexes ascend, and all lie above `match` and below
 *   `next`.
 * - `transfer` is set exactly when `state` is `snapshot`.
 * - `ackedRound` never decreases.
 */
export type PeerProgress = {
  /**
   * probe: searching for the last matching index, one append at a time.
   * replicate: appends are pipelined.
   * snapshot: the entries the peer needs are compacted.
   */
  state: Progress['state'];
  /** Highest index known to be on the peer's disk. */
  match: Index;
  /** Next index to send. */
  next: Index;
  /** Ticks since the peer last responded in this term. */
  silentTicks: number;
  /** Ticks since `match` advanced or a probe was sent. */
  waitedTicks: number;
  /** In `replicate`: unacknowledged appends, oldest first. */
  inflight: InFlight[];
  /** In `probe`: whether a probe is in flight. */
  probing: boolean;
  /** In `snapshot`: the transfer in progress. */
  transfer: SnapshotTransfer | null;
  /** Highest heartbeat round acknowledged. */
  ackedRound: number;
  /** The commit index sent with the last append, capped at that append's last index. */
  sentCommit: Index;
  /** The peer has confirmed that it uses the longer learner timeout. */
  patient: boolean;
  /** The peer has reported an apply backlog. */
  behind: boolean;
  /**
   * Sends to this peer since the last learner batch, plus one if it is a learner that had to wait for that
   * batch.
   */
  sendsSinceBatch: number;
  /** Highest index a client of this peer is waiting to see committed. */
  awaitedIndex: Index;
};

/** Initial progress, which optimistically assumes that the logs match (Raft §5.3). */
export function createProgress(next: Index): PeerProgress {
  return {
    state: 'probe',
    match: 0,
    next,
    silentTicks: 0,
    waitedTicks: 0,
    inflight: [],
    probing: false,
    transfer: null,
    ackedRound: 0,
    sentCommit: 0,
    patient: false,
    behind: false,
    sendsSinceBatch: 0,
    awaitedIndex: 0,
  };
}

export function becomeProbe(peer: PeerProgress, next: Index): void {
  peer.state = 'probe';
  peer.next = next;
  peer.probing = false;
  peer.inflight = [];
  peer.transfer = null;
}

export function becomeReplicate(peer: PeerProgress): void {
  peer.state = 'replicate';
  peer.next = peer.match + 1;
  peer.inflight = [];
  peer.transfer = null;
}

export function becomeSnapshot(peer: PeerProgress, snapshot: SnapshotMeta, timeoutTicks: number): void {
  peer.state = 'snapshot';
  peer.inflight = [];
  peer.transfer = { snapshot, offset: 0, quietTicks: 0, timeoutTicks, wasResent: false };
}

/** Whether the in-flight window, limited by both count and bytes, allows another append. */
export function hasInflightCapacity(
  { inflight }: PeerProgress,
  { maxInflightAppends, maxInflightBytes }: CoreOptions,
): boolean {
  const bytes = inflight.reduce((sum, append) => sum + append.bytes, 0);
  return inflight.length < maxInflightAppends && bytes < maxInflightBytes;
}

/** Records that the peer has synced up to `match`. Returns whether its match index advanced. */
export function recordAck(peer: PeerProgress, match: Index): boolean {
  peer.inflight = peer.inflight.filter(({ last }) => last > match);
  peer.next = Math.max(peer.next, match + 1);
  if (match <= peer.match) return false;
  peer.match = match;
  peer.waitedTicks = 0;
  return true;
}

/**
 * In-flight messages are lost on disconnect. `match` is reset too: the peer may return with a damaged log,
 * and a rejection below `match` would be ignored as stale.
 */
export function resetOnDisconnect(peer: PeerProgress): void {
  peer.match = 0;
  peer.sentCommit = 0;
  // The peer may return as a voter, or without its backlog.
  peer.patient = false;
  peer.behind = false;
  becomeProbe(peer, peer.next);
}
