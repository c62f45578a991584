/**
 * The consensus core: Raft as a pure function from inputs to effects, with no clock, no I/O and only injected
 * randomness. This module dispatches inputs to the rules in its sibling modules.
 */
import { isSendingSnapshot } from './log-retention.ts';
import { applyCommitted } from './commit.ts';
import { isMember } from './configuration.ts';
import { maybeHeal } from './damaged-log.ts';
import {
  onLeaderDisconnected,
  listen,
  onPreVote,
  onPreVoteReply,
  onTimeoutNow,
  onVote,
  onVoteReply,
  stepDown,
  tickElection,
} from './election.ts';
import { onAppend, onHeartbeat } from './follower.ts';
import { invariant } from './invariant.ts';
import { batchableTicks } from './heartbeat.ts';
import { advanceLeadershipTransfer, transferLeadership } from './leadership-transfer.ts';
import { onPeerDisconnected, propose, tickLeader } from './leadership.ts';
import { reconfigure, advanceMembership } from './membership.ts';
import { validateMessage, MAX_TERM_STEP } from './messages.ts';
import { onReadIndex, onReadIndexReply, read, tickForwardedReads } from './reads.ts';
import {
  commitAndBroadcast,
  markActive,
  onAppendReject,
  onAppendReply,
  onHeartbeatReply,
  replicateTo,
} from './replication.ts';
import { becomeFollower } from './roles.ts';
import {
  configuration,
  createServer,
  drop,
  hardState,
  emit,
  provisional,
  send,
  type Server,
  view,
} from './server.ts';
import {
  compact,
  onChunkStored,
  onSnapshotChunk,
  onSnapshotRejected,
  onSnapshotStored,
} from './snapshot-receiver.ts';
import { onSnapshotReply } from './snapshot-sender.ts';
import type { Core, CoreOptions, Effect, Input, Message, MessageOf, NodeId } from './types.ts';

export { InvariantError } from './invariant.ts';

/**
 * Creates a core from the state restored by storage.
 * @throws InvariantError if that state is inconsistent. `step` also throws it if continuing could lose data
 * because of a bug in the driver or the core. No incoming message can make it throw.
 */
export function createCore(options: CoreOptions): Core {
  const server = createServer(options);
  return {
    step: (input) => step(server, input),
    view: () => view(server),
    batchableTicks: () => batchableTicks(server),
    isSendingSnapshot: () => isSendingSnapshot(server),
    entriesAfter: (index) =>
      index < server.log.baseIndex ? null : server.log.between(index + 1, server.log.lastIndex),
  };
}

function step(server: Server, input: Input): readonly Effect[] {
  const { term, role, leader, commit } = server;
  const wasProvisional = provisional(server) !== undefined;
  // On the first step, applies the entries known to be committed before the restart.
  applyCommitted(server);
  handle(server, input);
  advanceMembership(server);
  advanceLeadershipTransfer(server);
  maybeHeal(server);
  if (server.term !== term || server.role !== role || server.leader !== leader)
    emit(server, { type: 'leadership', role: server.role, term: server.term, leader: server.leader });
  finishStep(server);
  invariant(server.term >= term, 'term decreased');
  invariant(server.commit >= commit || wasProvisional, 'commit index decreased');
  invariant(server.applied <= server.commit, 'applied index exceeds commit index');
  invariant(server.commit <= server.log.lastIndex, 'commit index exceeds last index');
  invariant(server.durability.stable <= server.log.lastIndex, 'stable index exceeds last index');
  const { effects } = server;
  server.effects = [];
  return effects;
}

function handle(server: Server, input: Input): void {
  switch (input.type) {
    case 'tick':
      server.durability.tick();
      tickForwardedReads(server);
      return server.leading === null ? tickElection(server) : tickLeader(server);
    case 'message':
      return receive(server, input.from, input.message);
    case 'disconnected':
      if (input.peer === server.leader && server.leading === null) return onLeaderDisconnected(server);
      return onPeerDisconnected(server, input.peer);
    case 'propose':
      return propose(server, input);
    case 'reconfigure':
      return reconfigure(server, input);
    case 'transfer':
      return transferLeadership(server, input.to);
    case 'stepDown':
      return stepDown(server);
    case 'listen':
      return listen(server);
    case 'writeCommit':
      return server.durability.hardStateChanged();
    case 'read':
      return read(server, input.ref);
    case 'behind':
      server.behind = input.behind;
      return;
    case 'persisted':
      return onPersisted(server, input.write);
    case 'compacted':
      return compact(server, input.snapshot);
    case 'snapshotChunkStored':
      return onChunkStored(server, input.snapshot, input.offset);
    case 'snapshotStored':
      return onSnapshotStored(server, input.snapshot);
    case 'snapshotRejected':
      return onSnapshotRejected(server, input.snapshot);
  }
}

/** Handles a completed write: sends held messages, and counts this node's own vote or entries. */
function onPersisted(server: Server, write: number): void {
  for (const { to, message } of server.durability.persisted(write)) {
    // Messages of an earlier term are obsolete.
    if (message.term < server.term) continue;
    if (to !== server.id) send(server, to, message);
    else if (message.type === 'voteReply') onVoteReply(server, to, message);
  }
  commitAndBroadcast(server);
}

/** Ends a step by emitting a single write for all its changes. */
function finishStep(server: Server): void {
  const { log } = server;
  const { write, free } = server.durability.finishStep(log.lastIndex);
  for (const { to, message } of free) send(server, to, message);
  if (write === null) return;
  const entries = log.between(write.firstIndex, log.lastIndex);
  emit(server, { type: 'persist', ...write, hardState: hardState(server), entries });
}

function receive(server: Server, from: NodeId, message: Message): void {
  const malformed = validateMessage(message);
  if (malformed !== null) return drop(server, from, malformed);
  if (message.term - server.term > MAX_TERM_STEP) return drop(server, from, 'a term that is out of reach');
  if (from === server.id) return drop(server, from, 'a message under this own id');
  if (!isAllowedFromNonMember(message) && from !== server.leader && !isKnown(server, from))
    return drop(server, from, 'not a member');
  switch (message.type) {
    // Election messages have their own rules for adopting a higher term.
    case 'preVote':
      return onPreVote(server, from, message);
    case 'preVoteReply':
      return onPreVoteReply(server, from, message);
    case 'vote':
      return onVote(server, from, message);
    case 'voteReply':
      return onVoteReply(server, from, message);
    default:
      if (message.term > server.term)
        becomeFollower(server, message.term, isFromLeader(message) ? from : null);
      if (message.term < server.term) return replyToStale(server, from, message);
      return receiveInTerm(server, from, message);
  }
}

type NonElectionMessage = Exclude<Message, MessageOf<'preVote' | 'preVoteReply' | 'vote' | 'voteReply'>>;

function receiveInTerm(server: Server, from: NodeId, message: NonElectionMessage): void {
  switch (message.type) {
    case 'append':
      return onAppend(server, from, message);
    case 'heartbeat':
      return onHeartbeat(server, from, message);
    case 'snapshotChunk':
      return onSnapshotChunk(server, from, message);
    case 'appendReply':
      return onAppendReply(server, from, message);
    case 'appendReject':
      return onAppendReject(server, from, message);
    case 'heartbeatReply':
      return onHeartbeatReply(server, from, message);
    case 'snapshotReply': {
      const peer = markActive(server, from);
      if (peer === null) return;
      if (message.index > server.log.lastIndex) return drop(server, from, 'installed what was never sent');
      if (!onSnapshotReply(server, from, peer, message)) return;
      commitAndBroadcast(server);
      return replicateTo(server, from, peer);
    }
    case 'timeoutNow':
      return onTimeoutNow(server, from);
    case 'readIndex':
      return onReadIndex(server, from, message.ref);
    case 'readIndexReply':
      return onReadIndexReply(server, from, message.ref, message.index);
  }
}

/** Replies to a stale message with the current term, so that a deposed leader steps down. */
function replyToStale(server: Server, to: NodeId, message: NonElectionMessage): void {
  const { term } = server;
  if (isFromLeader(message)) send(server, to, { type: 'heartbeatReply', term, round: 0 });
  if (message.type === 'readIndex')
    send(server, to, { type: 'readIndexReply', term, ref: message.ref, index: null });
}

function isFromLeader({ type }: Message): boolean {
  return type === 'append' || type === 'heartbeat' || type === 'snapshotChunk';
}

/**
 * A leader or candidate may be missing from our configuration because our log is behind, and a quorum may
 * need our vote (dissertation §4.1). Other messages from non-members are dropped.
 */
function isAllowedFromNonMember(message: Message): boolean {
  return isFromLeader(message) || message.type === 'vote' || message.type === 'preVote';
}

/** True for members, and for removed members that have not been notified yet. */
function isKnown(server: Server, id: NodeId): boolean {
  return isMember(configuration(server), id) || (server.leading?.peers.has(id) ?? false);
}
