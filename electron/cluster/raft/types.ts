/**
 * Types of the consensus core: log entries, messages, and the inputs and effects of `step`. Names follow "In
 * Search of an Understandable Consensus Algorithm (extended version)", Ongaro & Ousterhout 2014 (cited as
 * Raft), and Ongaro's dissertation.
 * All of it is plain data. The core has no clock; the driver supplies ticks.
 */

export type NodeId = string;
/** Raft §5.1: a logical clock, a safe integer ≥ 0. */
export type Term = number;
/** Position in the log; the first entry has index 1, 0 means "before the log". */
export type Index = number;

/**
 * Cluster membership. Learners replicate the log but do not count towards a quorum (dissertation §4.2.1).
 * `outgoing` is empty except in a joint configuration, where it is C_old (Raft §6, dissertation §4.3) and a
 * quorum needs majorities of both `voters` and `outgoing`. An outgoing voter that is being demoted is also
 * listed in `learners`.
 */
export type Configuration = Readonly<{
  voters: readonly NodeId[];
  outgoing: readonly NodeId[];
  learners: readonly NodeId[];
}>;

export type Payload =
  /** A new leader's first entry of its own term (Raft §8). */
  | Readonly<{ kind: 'noop'; leaderId?: string }>
  /** A state machine command, opaque to the core. */
  | Readonly<{ kind: 'command'; data: string }>
  /**
   * Takes effect when appended (Raft §6). `data` is for the state machine. A voter change is two entries,
   * joint and final, with the same `data`, except that the final one has '' if the joint one came from a
   * snapshot.
   */
  | Readonly<{ kind: 'configuration'; configuration: Configuration; data: string }>;

export type Entry = Readonly<{ index: Index; term: Term; payload: Payload }>;

/** Identifies a snapshot that was converted from a log in an older data format. See `provisional.ts`. */
export type Provisional = Readonly<{
  id: string;
  /** The snapshot's index. */
  index: Index;
  /** How much of the converted log was known to be committed. */
  commit: Index;
}>;

/** State that must survive a crash (Raft fig. 2, "Persistent state"). `commit` is only a hint. */
export type HardState = Readonly<{
  term: Term;
  vote: NodeId | null;
  commit: Index;
  /**
   * Set if the latest configuration has other voters. Stored outside the log because a former sole voter that
   * lost the configuration entry would otherwise elect itself.
   */
  othersVote?: true;
  /** The provisional snapshot that the log continues, so that a crash cannot attach the log to its replacement. */
  provisional?: Provisional;
}>;

/** One leader's part of a log: its term, its `leaderId` and the index of its first entry. */
export type Tenure = Readonly<{ term: Term; id: string; index: Index }>;
/** The latest tenures of a log, oldest first. The core only passes it on. */
export type Lineage = readonly Tenure[];

/** The last entry a snapshot covers and the configuration at that index (Raft §7). */
export type SnapshotMeta = Readonly<{
  index: Index;
  term: Term;
  configuration: Configuration;
  lineage?: Lineage;
  provisional?: Provisional;
}>;

/** State loaded from storage at startup. `entries` are contiguous and follow `snapshot`, or start at 1. */
export type RestoredState = Readonly<{
  hardState: HardState;
  snapshot: SnapshotMeta | null;
  entries: readonly Entry[];
  /**
   * True if disk damage may have lost acknowledged entries. The node neither votes nor campaigns, pre-votes
   * included, until it has synced a committed entry from a leader elected after the damage.
   */
  damaged: boolean;
}>;

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** A message between nodes. `term` is the sender's unless noted. */
export type Message =
  /** Dissertation §9.6. `term` is the term the sender would campaign in; it changes no node's term. */
  | Readonly<{ type: 'preVote'; term: Term; lastIndex: Index; lastTerm: Term }>
  /** `term` echoes the request if granted, and is the sender's otherwise. */
  | Readonly<{ type: 'preVoteReply'; term: Term; granted: boolean }>
  /** Raft §5.2, RequestVote. `transfer`: the leader itself asked for this election (dissertation §3.10). */
  | Readonly<{ type: 'vote'; term: Term; lastIndex: Index; lastTerm: Term; transfer: boolean }>
  | Readonly<{ type: 'voteReply'; term: Term; granted: boolean }>
  /**
   * Raft §5.3, AppendEntries. A `notice` carries only the commit index and gets no reply if the logs match.
   * `conversion` is the id of the leader's provisional snapshot, if that ends at `prevIndex`.
   */
  | Readonly<{
      type: 'append';
      term: Term;
      prevIndex: Index;
      prevTerm: Term;
      entries: readonly Entry[];
      commit: Index;
      notice?: true;
      conversion?: string;
    }>
  | Readonly<{ type: 'appendReply'; term: Term; match: Index }>
  /**
   * Fast rejection: the follower has no entry `prevIndex` with that term. The leader goes back to
   * the last of its entries with index ≤ hintIndex and term ≤ hintTerm.
   */
  | Readonly<{ type: 'appendReject'; term: Term; prevIndex: Index; hintIndex: Index; hintTerm: Term }>
  /** Resets election timers and confirms leadership. `commit` never exceeds the follower's match index. */
  | Readonly<{ type: 'heartbeat'; term: Term; commit: Index; round: number }>
  /**
   * `patient`: the sender is a non-voter using the longer leader timeout. `behind`: its apply backlog is over
   * the limit.
   */
  | Readonly<{ type: 'heartbeatReply'; term: Term; round: number; patient?: true; behind?: true }>
  /** Raft §7, InstallSnapshot: `data` are the file's bytes from `offset` on. */
  | Readonly<{
      type: 'snapshotChunk';
      term: Term;
      snapshot: SnapshotMeta;
      offset: number;
      data: Uint8Array;
      done: boolean;
    }>
  /** `offset`: how many bytes of that snapshot the follower holds, so the next chunk starts there. */
  | Readonly<{ type: 'snapshotReply'; term: Term; index: Index; offset: number; installed: boolean }>
  /** Dissertation §3.10: tells the target of a leadership transfer to campaign immediately. */
  | Readonly<{ type: 'timeoutNow'; term: Term }>
  /** Dissertation §6.4: a follower asks the leader for an index to read at. */
  | Readonly<{ type: 'readIndex'; term: Term; ref: number }>
  /** `index` is null if the sender cannot serve the read; the caller should retry. */
  | Readonly<{ type: 'readIndexReply'; term: Term; ref: number; index: Index | null }>;

export type MessageOf<T extends Message['type']> = Extract<Message, { type: T }>;

export type Input =
  /** Advances logical time by one tick. */
  | Readonly<{ type: 'tick' }>
  | Readonly<{ type: 'message'; from: NodeId; message: Message }>
  /**
   * The connection to this peer closed. A follower forgets it as leader; a leader goes back to probing it.
   */
  | Readonly<{ type: 'disconnected'; peer: NodeId }>
  /**
   * Appends entries (leader only). `ref` is echoed in `proposed` or `notProposed`. `submitters` are the peers
   * with a client waiting for them.
   */
  | Readonly<{ type: 'propose'; ref: number; payloads: readonly Payload[]; submitters?: readonly NodeId[] }>
  /**
   * Changes the membership (leader only), provided that `configurationIndex` still equals `basedOn`. `ref` is
   * echoed in `proposed` or `notProposed`. A joint configuration is left automatically once it commits, even
   * by a later leader.
   */
  | Readonly<{
      type: 'reconfigure';
      ref: number;
      basedOn: Index;
      voters: readonly NodeId[];
      learners: readonly NodeId[];
      data: string;
    }>
  /**
   * Transfers leadership (dissertation §3.10). Proposals and reads are rejected until it completes or is
   * aborted after an election timeout. Ignored unless this node is leader and `to` is another voter.
   */
  | Readonly<{ type: 'transfer'; to: NodeId }>
  /** Sent before suspending: a leader or candidate becomes a follower immediately. */
  | Readonly<{ type: 'stepDown' }>
  /** Sent after resuming: like `stepDown`, and also waits a full election timeout before campaigning. */
  | Readonly<{ type: 'listen' }>
  /**
   * Persists the commit index now instead of with the next write. Raft does not require it (fig. 2), but a
   * node that restarts without a leader applies only up to the stored index.
   */
  | Readonly<{ type: 'writeCommit' }>
  /** Requests an index for a linearizable read. `ref` is echoed in `readable` or `notReadable`. */
  | Readonly<{ type: 'read'; ref: number }>
  /** Reports whether the driver's apply backlog is over its limit. */
  | Readonly<{ type: 'behind'; behind: boolean }>
  /** Every write up to and including this number is on disk. */
  | Readonly<{ type: 'persisted'; write: number }>
  /** A local snapshot is durable, so the entries it covers can be dropped from memory. */
  | Readonly<{ type: 'compacted'; snapshot: SnapshotMeta }>
  /** Response to `storeSnapshotChunk`: `offset` bytes are stored, but not durably. */
  | Readonly<{ type: 'snapshotChunkStored'; snapshot: SnapshotMeta; offset: number }>
  /** Response to the last `storeSnapshotChunk`: the snapshot is verified, durable and installed. */
  | Readonly<{ type: 'snapshotStored'; snapshot: SnapshotMeta }>
  /** The received snapshot failed verification and must be resent. */
  | Readonly<{ type: 'snapshotRejected'; snapshot: SnapshotMeta }>;

export type Effect =
  /**
   * Truncate the log at `firstIndex`, append `entries` and store `hardState`. Respond with `persisted` after
   * fsync. Writes must complete in order, and may share an fsync.
   */
  | Readonly<{
      type: 'persist';
      write: number;
      hardState: HardState;
      firstIndex: Index;
      entries: readonly Entry[];
    }>
  /** Send immediately. The core itself holds back messages that depend on a pending write. */
  | Readonly<{ type: 'send'; to: NodeId; message: Message }>
  /**
   * Apply these committed entries in order. They are contiguous, and each is emitted once per process
   * lifetime.
   */
  | Readonly<{ type: 'apply'; entries: readonly Entry[] }>
  | Readonly<{ type: 'proposed'; ref: number; term: Term; firstIndex: Index; lastIndex: Index }>
  | Readonly<{ type: 'notProposed'; ref: number; reason: NotProposedReason; leader: NodeId | null }>
  /** The read is linearizable once `index` has been applied. */
  | Readonly<{ type: 'readable'; ref: number; index: Index }>
  | Readonly<{ type: 'notReadable'; ref: number }>
  /** Term, role or known leader changed. */
  | Readonly<{ type: 'leadership'; role: Role; term: Term; leader: NodeId | null }>
  /** Read the latest snapshot from `offset` and send it as a `snapshotChunk`. */
  | Readonly<{ type: 'sendSnapshotChunk'; to: NodeId; term: Term; snapshot: SnapshotMeta; offset: number }>
  /** Store this chunk; offset 0 restarts. If `done`, verify and install the snapshot. */
  | Readonly<{
      type: 'storeSnapshotChunk';
      snapshot: SnapshotMeta;
      offset: number;
      data: Uint8Array;
      done: boolean;
    }>
  /** Restore the state machine from this stored snapshot. Later `apply` effects continue from it. */
  | Readonly<{ type: 'restore'; snapshot: SnapshotMeta }>
  /** The damaged log is repaired, so the damage marker can be removed. */
  | Readonly<{ type: 'healed' }>
  /** The leader lacks a locally committed entry, so this node cannot follow it. */
  | Readonly<{ type: 'contradicted' }>
  /** A message that breaks the protocol was dropped. */
  | Readonly<{ type: 'dropped'; from: NodeId; reason: string }>;

/** Why a proposal was rejected. All but the first three apply only to membership changes. */
export type NotProposedReason =
  | 'notLeader'
  /** Too many entries are uncommitted or unapplied. */
  | 'busy'
  /** A leadership transfer is in progress. */
  | 'transferring'
  /** A change is in flight: the configuration is joint, or not committed. */
  | 'changing'
  /** The leader has not yet committed an entry in its term. */
  | 'tooEarly'
  /** `basedOn` is not the active configuration. */
  | 'stale'
  /** There are no voters, or an id is duplicated or invalid. */
  | 'invalid';

export type CoreOptions = Readonly<{
  id: NodeId;
  /** Random per boot. Written to the first entry of each term that this node leads. */
  leaderId?: string;
  restored: RestoredState;
  /** Used while the log itself holds no configuration (a node that waits for its first snapshot). */
  fallbackConfiguration: Configuration;
  /** Election timeouts are drawn from [electionTicks, 2 × electionTicks). */
  electionTicks: number;
  heartbeatTicks: number;
  /** Heartbeat interval for learners. Must be below `electionTicks`. */
  learnerHeartbeatTicks: number;
  /** Heartbeat interval for idle learners that have confirmed the longer timeout. */
  idleHeartbeatTicks: number;
  /** Upper bound of the random election timeout after the leader disconnects. */
  disconnectTicks: number;
  /** Limits on one append, and on the messages and entry bytes in flight to one peer. */
  maxAppendBytes: number;
  maxInflightAppends: number;
  maxInflightBytes: number;
  /** Proposals are refused as `busy` while the uncommitted part of the log is larger than this. */
  maxUncommittedBytes: number;
  /**
   * A leader whose disk completes no write for this long transfers leadership, if a quorum of others is ahead
   * of it.
   */
  stalledDiskTicks: number;
  /**
   * Maximum entries, and bytes, retained in memory before the snapshot index for slightly lagging followers.
   */
  keepBehindSnapshot: number;
  keepBehindSnapshotBytes: number;
  /** Maximum entry bytes retained for a follower that is catching up. */
  catchUpBytes: number;
  /** Uniform in [0, 1); seeded by the caller. */
  random: () => number;
}>;

/** The leader's view of one peer. */
export type Progress = Readonly<{
  state: 'probe' | 'replicate' | 'snapshot';
  match: Index;
  next: Index;
  /** Ticks since the peer last responded. */
  silentTicks: number;
}>;

/** A read-only view of the core's state, for status and assertions. */
export type CoreView = Readonly<{
  id: NodeId;
  role: Role;
  term: Term;
  vote: NodeId | null;
  leader: NodeId | null;
  /** The highest index known to be committed. A provisional state may reach further. */
  commit: Index;
  applied: Index;
  /** First index still in memory. */
  firstIndex: Index;
  lastIndex: Index;
  lastTerm: Term;
  /** Highest index on this node's disk. */
  stable: Index;
  /** The newest configuration in the log, committed or not. */
  configuration: Configuration;
  /** Index of the configuration's entry or snapshot; 0 for the fallback. */
  configurationIndex: Index;
  configurationCommitted: boolean;
  /** This leader has committed an entry of its own term. */
  committedInTerm: boolean;
  /** Target of the leadership transfer in progress. */
  transferringTo: NodeId | null;
  damaged: boolean;
  /** The state was converted from an older data format, and may still be replaced by a leader's. */
  provisional: boolean;
  /** Each peer's replication progress. Filled on the leader only. */
  progress: ReadonlyMap<NodeId, Progress>;
}>;

/** Deterministic given its options and inputs. The driver must execute effects in order. */
export type Core = Readonly<{
  step: (input: Input) => readonly Effect[];
  view: () => CoreView;
  /**
   * How many ticks the driver may deliver in one batch because nothing is due sooner. 1 means no batching.
   */
  batchableTicks: () => number;
  /** Whether taking a new snapshot would restart a transfer in progress. */
  isSendingSnapshot: () => boolean;
  /** The rest of the log, committed or not, or null if it is not in memory. */
  entriesAfter: (index: Index) => readonly Entry[] | null;
}>;
