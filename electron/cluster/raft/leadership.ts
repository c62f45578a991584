/** Becoming leader, the leader's tick, and proposals (Raft §5.2, §5.3, §8). */
import { append, trackPeers } from './leader-append.ts';
import { isTransferringLeadership, tickLeadershipTransfer } from './leadership-transfer.ts';
import { isQuorumActive, tickHeartbeats } from './heartbeat.ts';
import { invariant } from './invariant.ts';
import { entryBytes } from './log.ts';
import { isOverloaded } from './backpressure.ts';
import { resetOnDisconnect } from './progress.ts';
import { tickReplication } from './replication.ts';
import { becomeFollower, setLeader } from './roles.ts';
import { markAwaited, emit, type Server } from './server.ts';
import { tickSnapshotTransfer } from './snapshot-sender.ts';
import { tickStalledDisk } from './stalled-disk.ts';
import type { Input, NodeId } from './types.ts';

type Propose = Extract<Input, { type: 'propose' }>;

/** Becomes leader and appends a no-op, which lets entries of earlier terms commit. */
export function becomeLeader(server: Server): void {
  const { log, commit } = server;
  const uncommitted = log.between(commit + 1, log.lastIndex);
  server.role = 'leader';
  setLeader(server, server.id);
  server.leading = {
    peers: new Map(),
    heartbeatElapsed: 0,
    learnerHeartbeatElapsed: 0,
    idleHeartbeatElapsed: 0,
    batchElapsed: 0,
    round: 0,
    uncommittedBytes: uncommitted.reduce((bytes, entry) => bytes + entryBytes(entry), 0),
    settledConfiguration: -1,
    handover: null,
    waitingReads: [],
    confirming: null,
  };
  trackPeers(server, server.leading);
  const { leaderId } = server.options;
  append(server, [{ kind: 'noop', ...(leaderId && { leaderId }) }]);
}

export function tickLeader(server: Server): void {
  const { leading } = server;
  if (leading === null) return;
  for (const [id, peer] of leading.peers) {
    peer.silentTicks += 1;
    peer.waitedTicks += 1;
    tickSnapshotTransfer(server, id, peer);
  }
  if (!isQuorumActive(server, leading)) return becomeFollower(server, server.term, null);
  tickLeadershipTransfer(leading);
  tickStalledDisk(server, leading);
  if (server.leading === null) return;
  tickReplication(server, leading);
  tickHeartbeats(server, leading);
}

/**
 * Appends the payloads and emits `proposed`, or emits `notProposed`.
 * @throws InvariantError for a configuration payload; use `reconfigure` instead
 */
export function propose(server: Server, { ref, payloads, submitters = [] }: Propose): void {
  const { leading, leader } = server;
  invariant(
    payloads.every(({ kind }) => kind !== 'configuration'),
    'configurations must be changed with reconfigure',
  );
  if (leading === null) return emit(server, { type: 'notProposed', ref, reason: 'notLeader', leader });
  if (isTransferringLeadership(server))
    return emit(server, { type: 'notProposed', ref, reason: 'transferring', leader });
  if (leading.uncommittedBytes > server.options.maxUncommittedBytes || isOverloaded(server, leading))
    return emit(server, { type: 'notProposed', ref, reason: 'busy', leader });
  for (const id of submitters) markAwaited(leading, id, server.log.lastIndex + payloads.length);
  const firstIndex = server.log.lastIndex + 1;
  const lastIndex = append(server, payloads);
  emit(server, { type: 'proposed', ref, term: server.term, firstIndex, lastIndex });
}

/** Treats all in-flight messages to this peer as lost. */
export function onPeerDisconnected(server: Server, id: NodeId): void {
  const peer = server.leading?.peers.get(id);
  if (peer !== undefined) resetOnDisconnect(peer);
}
