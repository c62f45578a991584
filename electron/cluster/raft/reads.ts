/**
 * Linearizable reads without a log entry: ReadIndex (dissertation §6.4). The leader records its commit index,
 * confirms its leadership with a heartbeat round, and replies. Leases are not used because a laptop's clock
 * stops during sleep.
 */
import { isQuorum } from './configuration.ts';
import { sendHeartbeats } from './heartbeat.ts';
import {
  configuration,
  hasCommittedInTerm,
  markAwaited,
  type ReadOrigin,
  emit,
  send,
  type Server,
} from './server.ts';
import type { Index, NodeId } from './types.ts';

/** Maximum reads queued on the leader. Further reads from peers are rejected. */
const MAX_QUEUED_READS = 10_000;

/** Handles a local read. */
export function read(server: Server, ref: number): void {
  const { leading, leader } = server;
  if (leading !== null) {
    if (leading.handover !== null) return emit(server, { type: 'notReadable', ref });
    leading.waitingReads.push({ from: null, ref });
    startReads(server);
  } else if (leader !== null) {
    const wireRef = server.nextWireRef++;
    server.forwardedReads.set(wireRef, { ref, ticksLeft: server.options.electionTicks });
    send(server, leader, { type: 'readIndex', term: server.term, ref: wireRef });
  } else emit(server, { type: 'notReadable', ref });
}

/** Handles a read forwarded by a peer. */
export function onReadIndex(server: Server, from: NodeId, ref: number): void {
  const { leading } = server;
  if (leading === null || leading.handover !== null || leading.waitingReads.length >= MAX_QUEUED_READS)
    return completeRead(server, { from, ref }, null);
  leading.waitingReads.push({ from, ref });
  startReads(server);
}

export function onReadIndexReply(server: Server, from: NodeId, wireRef: number, index: Index | null): void {
  const forwarded = server.forwardedReads.get(wireRef);
  if (forwarded === undefined || from !== server.leader) return;
  server.forwardedReads.delete(wireRef);
  completeRead(server, { from: null, ref: forwarded.ref }, index);
}

/**
 * Starts one confirmation round for all queued reads; later ones wait for the next round. A new leader knows
 * the commit index only after committing an entry of its own term.
 */
export function startReads(server: Server): void {
  const { leading } = server;
  if (leading === null || leading.confirming !== null || leading.waitingReads.length === 0) return;
  if (!hasCommittedInTerm(server)) return;
  const origins = leading.waitingReads;
  leading.waitingReads = [];
  const round = sendHeartbeats(server, leading, 'none');
  leading.confirming = { index: server.commit, round, origins };
  confirmReads(server);
}

/** Completes the current round's reads once a majority has acknowledged that round or a later one. */
export function confirmReads(server: Server): void {
  const { leading } = server;
  if (leading === null || leading.confirming === null) return;
  const { index, round, origins } = leading.confirming;
  const confirmed = isQuorum(
    configuration(server),
    (id) => id === server.id || (leading.peers.get(id)?.ackedRound ?? 0) >= round,
  );
  if (!confirmed) return;
  leading.confirming = null;
  for (const origin of origins) completeRead(server, origin, index);
  startReads(server);
}

/** Fails all pending reads when leadership is lost. */
export function failReads(server: Server): void {
  const { leading } = server;
  if (leading === null) return;
  for (const origin of [...(leading.confirming?.origins ?? []), ...leading.waitingReads])
    completeRead(server, origin, null);
}

/** Fails the reads forwarded to the previous leader. */
export function failForwardedReads(server: Server): void {
  for (const { ref } of server.forwardedReads.values()) emit(server, { type: 'notReadable', ref });
  server.forwardedReads.clear();
}

/** Fails forwarded reads after an election timeout, in case a message was lost. The driver retries. */
export function tickForwardedReads(server: Server): void {
  for (const [wireRef, forwarded] of server.forwardedReads) {
    forwarded.ticksLeft -= 1;
    if (forwarded.ticksLeft > 0) continue;
    server.forwardedReads.delete(wireRef);
    emit(server, { type: 'notReadable', ref: forwarded.ref });
  }
}

function completeRead(server: Server, { from, ref }: ReadOrigin, index: Index | null): void {
  if (from !== null) {
    if (index !== null && server.leading !== null) markAwaited(server.leading, from, index);
    send(server, from, { type: 'readIndexReply', term: server.term, ref, index });
  } else if (index !== null) emit(server, { type: 'readable', ref, index });
  else emit(server, { type: 'notReadable', ref });
}
