/**
 * Leader: transfers leadership on request (dissertation §3.10) or after being removed from the voters
 * (§4.2.2).
 */
import { isVoter } from './configuration.ts';
import { becomeFollower } from './roles.ts';
import {
  configuration,
  hasCommittedInTerm,
  isConfigurationCommitted,
  type LeaderState,
  send,
  type Server,
} from './server.ts';
import type { NodeId } from './types.ts';

/** Starts transferring leadership to voter `to`. */
export function transferLeadership(server: Server, to: NodeId): void {
  const { leading, id, options } = server;
  if (leading === null || to === id || !configuration(server).voters.includes(to)) return;
  if (leading.handover?.to === to) return;
  leading.handover = { to, ticksLeft: options.electionTicks, timeoutSent: false };
}

/** Aborts a transfer that has not completed within an election timeout. */
export function tickLeadershipTransfer(leading: LeaderState): void {
  if (leading.handover === null) return;
  leading.handover.ticksLeft -= 1;
  if (leading.handover.ticksLeft <= 0) leading.handover = null;
}

/** While true, the leader rejects proposals so that its successor can catch up. */
export function isTransferringLeadership(server: Server): boolean {
  const { leading, id } = server;
  return leading !== null && (leading.handover !== null || !isVoter(configuration(server), id));
}

/**
 * Runs after each step. Sends `timeoutNow` once the target has caught up, or steps down if this leader was
 * removed.
 */
export function advanceLeadershipTransfer(server: Server): void {
  const { leading, log } = server;
  if (leading === null) return;
  if (isRemovalCommitted(server)) return stepDownAfterRemoval(server, leading);
  const { handover } = leading;
  if (handover === null || handover.timeoutSent) return;
  // Acknowledged entries are durable, so the target cannot lose the log it campaigns with.
  if (leading.peers.get(handover.to)?.match !== log.lastIndex) return;
  handover.timeoutSent = true;
  send(server, handover.to, { type: 'timeoutNow', term: server.term });
}

/** A removed leader keeps replicating until its removal is committed. */
function isRemovalCommitted(server: Server): boolean {
  if (isVoter(configuration(server), server.id)) return false;
  return isConfigurationCommitted(server) && hasCommittedInTerm(server);
}

/**
 * Only the configuration and this term's no-op were appended, so the most up-to-date voter has the whole log.
 */
function stepDownAfterRemoval(server: Server, leading: LeaderState): void {
  send(server, mostUpToDateVoter(server, leading), { type: 'timeoutNow', term: server.term });
  becomeFollower(server, server.term, null);
}

/** The other voter with the highest match index. */
export function mostUpToDateVoter(server: Server, leading: LeaderState): NodeId {
  const matchOf = (id: NodeId) => leading.peers.get(id)?.match ?? 0;
  return configuration(server).voters.reduce((a, b) => (matchOf(b) > matchOf(a) ? b : a));
}
