/**
 * The state of one server (Raft fig. 2) and shared helpers to emit effects and send messages. The sibling
 * modules implement the rules by mutating this state and emitting effects.
 */
import { ConfigurationHistory, isSoleVoter, isVoter } from './configuration.ts';
import { Durability } from './durability.ts';
import { Log } from './log.ts';
import type { PeerProgress } from './progress.ts';
import type {
  Configuration,
  CoreOptions,
  CoreView,
  Effect,
  Entry,
  HardState,
  Index,
  Message,
  NodeId,
  Progress,
  Provisional,
  Role,
  SnapshotMeta,
  Term,
} from './types.ts';

/** The requester of a read index. `from` is null for a local read. */
export type ReadOrigin = Readonly<{ from: NodeId | null; ref: number }>;

/** State kept only while leader. */
export type LeaderState = {
  readonly peers: Map<NodeId, PeerProgress>;
  heartbeatElapsed: number;
  /** Ticks since the last heartbeat to busy learners. */
  learnerHeartbeatElapsed: number;
  /** Ticks since the last heartbeat to idle learners. */
  idleHeartbeatElapsed: number;
  /** Ticks since the last learner batch. */
  batchElapsed: number;
  /** The latest heartbeat round. */
  round: number;
  uncommittedBytes: number;
  /** Index of the last configuration for which removed peers were dropped. */
  settledConfiguration: Index;
  /** The leadership transfer in progress. `timeoutSent` is reset with each heartbeat. */
  handover: { readonly to: NodeId; ticksLeft: number; timeoutSent: boolean } | null;
  /** Reads that have no index yet. */
  waitingReads: ReadOrigin[];
  /** Reads waiting for a majority to acknowledge this heartbeat round. */
  confirming: Readonly<{ index: Index; round: number; origins: readonly ReadOrigin[] }> | null;
};

export type Server = {
  readonly id: NodeId;
  readonly options: CoreOptions;
  readonly log: Log;
  readonly configurations: ConfigurationHistory;
  readonly durability: Durability;
  term: Term;
  vote: NodeId | null;
  role: Role;
  leader: NodeId | null;
  commit: Index;
  applied: Index;
  /** Votes received in this term. Cleared on becoming a follower. */
  readonly votes: Set<NodeId>;
  /** Grants received for the latest pre-vote. */
  readonly preVotes: Set<NodeId>;
  /** Ticks since the last campaign, granted vote or leader message. The server campaigns at `timeout`. */
  elapsed: number;
  timeout: number;
  /** Ticks since the last message from the leader. */
  sinceLeader: number;
  /** Set on resume. The timeout cannot be shortened until it expires or a leader makes contact. */
  justResumed: boolean;
  leading: LeaderState | null;
  /** Local reads forwarded to the leader, by wire ref. */
  readonly forwardedReads: Map<number, { readonly ref: number; ticksLeft: number }>;
  nextWireRef: number;
  /** The snapshot being received. `storing` is true while the driver writes a chunk. */
  receiving: {
    readonly from: NodeId;
    readonly term: Term;
    readonly snapshot: SnapshotMeta;
    offset: number;
    storing: boolean;
  } | null;
  /** Whether the local apply backlog is over its limit. */
  behind: boolean;
  /** The term in which the log was found damaged; null if it is intact. */
  damagedInTerm: Term | null;
  /** Whether a candidate has counted this server among its voters since the start. */
  wasAskedToVote: boolean;
  effects: Effect[];
};

/** @throws InvariantError if the restored state is inconsistent */
export function createServer(options: CoreOptions): Server {
  const { hardState, snapshot, entries, damaged } = options.restored;
  const log = new Log(snapshot, entries);
  const configurations = new ConfigurationHistory(options.fallbackConfiguration, snapshot);
  if (log.lastIndex > log.baseIndex) configurations.appended(log.between(log.baseIndex + 1, log.lastIndex));
  // A snapshot may have become durable before the term that it was received in.
  const term = Math.max(hardState.term, log.lastTerm);
  const durability = new Durability(log.lastIndex);
  // Starts the stored log at a provisional snapshot before another can take its place.
  if (log.conversion !== undefined) durability.hardStateChanged();
  return {
    id: options.id,
    options,
    log,
    configurations,
    durability,
    term,
    vote: term === hardState.term ? hardState.vote : null,
    role: 'follower',
    leader: null,
    commit: initialCommit(options, log, configurations.newest.configuration),
    applied: log.baseIndex,
    votes: new Set(),
    preVotes: new Set(),
    elapsed: 0,
    timeout: electionTimeout(options),
    sinceLeader: 0,
    justResumed: false,
    leading: null,
    forwardedReads: new Map(),
    // Random, so that a late reply to a read from before a restart matches nothing.
    nextWireRef: Math.floor(options.random() * 2 ** 32) * 2 ** 20,
    receiving: null,
    behind: false,
    damagedInTerm: damaged ? hardState.term : null,
    wasAskedToVote: false,
    effects: [],
  };
}

/**
 * The commit index to start from. Damage may have lost a truncation and so revived overwritten entries, so
 * nothing after the snapshot is trusted until a leader confirms it. A sole voter's log is never truncated.
 */
function initialCommit({ id, restored }: CoreOptions, log: Log, config: Configuration): Index {
  const soleVoter = isSoleVoter(config, id) && restored.hardState.othersVote !== true;
  if (restored.damaged && !soleVoter) return log.baseIndex;
  return Math.max(log.baseIndex, Math.min(restored.hardState.commit, log.lastIndex));
}

/** Raft §5.2: randomised each time so that split votes do not repeat. */
export function electionTimeout({ electionTicks, random }: CoreOptions): number {
  return electionTicks + Math.floor(random() * electionTicks);
}

export function configuration(server: Server): Configuration {
  return server.configurations.newest.configuration;
}

export function isConfigurationCommitted({ configurations, commit }: Server): boolean {
  return configurations.newest.index <= commit;
}

/** This server's converted snapshot, until an entry after it is known to be committed. */
export function provisional({ log, commit }: Server): Provisional | undefined {
  return commit === log.baseIndex ? log.conversion : undefined;
}

/** Whether a leader's snapshot may be replacing a provisional one on disk. Nothing may build on that meanwhile. */
export function isBeingReplaced(server: Server): boolean {
  return server.receiving?.storing === true && provisional(server) !== undefined;
}

/**
 * Whether this server is a voter in any configuration that is active or could become active. A provisional snapshot
 * has only the latest, which may be uncommitted, so a request for its vote stands in for the earlier ones.
 */
export function mayVote(server: Server): boolean {
  const { configurations, commit, id, wasAskedToVote } = server;
  if (wasAskedToVote && provisional(server) !== undefined) return true;
  return configurations.inPlay(commit).some((config) => isVoter(config, id));
}

/** Whether an entry of the current term, and hence every earlier entry, is committed. */
export function hasCommittedInTerm({ log, commit, term }: Server): boolean {
  return log.termAt(commit) === term;
}

/** The hard state to persist with the log. */
export function hardState(server: Server): HardState {
  const { id, term, vote, commit, damagedInTerm: damagedIn, options } = server;
  // A damaged log may have lost the entry that added other voters.
  const hadOtherVoters = damagedIn !== null && options.restored.hardState.othersVote === true;
  const othersVote = hadOtherVoters || !isSoleVoter(configuration(server), id);
  const base = provisional(server);
  return { term, vote, commit, ...(othersVote ? { othersVote } : {}), ...(base && { provisional: base }) };
}

export function emit(server: Server, effect: Effect): void {
  server.effects.push(effect);
}

/**
 * Records that a client of this peer is waiting for `index`, so that it is not deferred to the next batch.
 */
export function markAwaited({ peers }: LeaderState, id: NodeId, index: Index): void {
  const peer = peers.get(id);
  if (peer !== undefined) peer.awaitedIndex = Math.max(peer.awaitedIndex, index);
}

/** Sends immediately. Only for messages that do not depend on durable state. */
export function send(server: Server, to: NodeId, message: Message): void {
  emit(server, { type: 'send', to, message });
}

/** Sends once all changes so far are on disk. For votes and acknowledgements. */
export function sendOnceDurable(server: Server, to: NodeId, message: Message): void {
  server.durability.hold(to, message);
}

export function drop(server: Server, from: NodeId, reason: string): void {
  emit(server, { type: 'dropped', from, reason });
}

/** Appends entries. Any configuration among them takes effect immediately (Raft §6). */
export function appendToLog(server: Server, entries: readonly Entry[]): void {
  const [first] = entries;
  if (first === undefined) return;
  server.log.append(entries);
  server.configurations.appended(entries);
  server.durability.appendedFrom(first.index);
}

export function truncateLog(server: Server, from: Index): void {
  server.log.truncateFrom(from);
  server.configurations.truncatedFrom(from);
  server.durability.truncatedFrom(from);
}

export function view(server: Server): CoreView {
  const { log } = server;
  const commit = provisional(server)?.commit ?? server.commit;
  const progress = new Map<NodeId, Progress>();
  for (const [id, { state, match, next, silentTicks }] of server.leading?.peers ?? [])
    progress.set(id, { state, match, next, silentTicks });
  return {
    id: server.id,
    role: server.role,
    term: server.term,
    vote: server.vote,
    leader: server.leader,
    commit,
    applied: server.applied,
    firstIndex: log.firstIndex,
    lastIndex: log.lastIndex,
    lastTerm: log.lastTerm,
    stable: server.durability.stable,
    configuration: configuration(server),
    configurationIndex: server.configurations.newest.index,
    configurationCommitted: server.configurations.newest.index <= commit,
    committedInTerm: server.leading !== null && hasCommittedInTerm(server),
    transferringTo: server.leading?.handover?.to ?? null,
    damaged: server.damagedInTerm !== null,
    provisional: provisional(server) !== undefined,
    progress,
  };
}
