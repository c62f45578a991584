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
  type Leading,
  send,
  type Server,
} from './server.ts';
import type { NodeId } from './types.ts';

/** Starts transferring leadership to voter `to`. */
export function transfer(server: Server, to: NodeId): void {
  const { leading, id, options } = server;
  if (leading === null || to === id || !configuration(server).voters.includes(to)) return;
  if (leading.handover?.to === to) return;
  leading.handover = { to, ticksLeft: options.electionTicks, told: false };
}

/** Aborts a transfer that has not completed within an election timeout. */
export function tickHandover(leading: Leading): void {
  if (leading.handover === null) return;
  leading.handover.ticksLeft -= 1;
  if (leading.handover.ticksLeft <= 0) leading.handover = null;
}

/** While true, the leader rejects proposals so that its successor can catch up. */
export function isHandingOver(server: Server): boolean {
  const { leading, id } = server;
  return leading !== null && (leading.handover !== null || !isVoter(configuration(server), id));
}

/**
 * Runs after each step. Sends `timeoutNow` once the target has caught up, or steps down if this leader was
 * removed.
 */
export function handOver(server: Server): void {
  const { leading, log } = server;
  if (leading === null) return;
  if (isOut(server)) return stepOut(server, leading);
  const { handover } = leading;
  if (handover === null || handover.told) return;
  // Acknowledged entries are durable, so the target cannot lose the log it campaigns with.
  if (leading.peers.get(handover.to)?.match !== log.lastIndex) return;
  handover.told = true;
  send(server, handover.to, { type: 'timeoutNow', term: server.term });
}

/** A removed leader keeps replicating until its removal is committed. */
function isOut(server: Server): boolean {
  if (isVoter(configuration(server), server.id)) return false;
  return isConfigurationCommitted(server) && hasCommittedInTerm(server);
}

/**
 * Only the configuration and this term's no-op were appended, so the most up-to-date voter has the whole log.
 */
function stepOut(server: Server, leading: Leading): void {
  send(server, furthest(server, leading), { type: 'timeoutNow', term: server.term });
  becomeFollower(server, server.term, null);
}

/** The other voter with the highest match index. */
export function furthest(server: Server, leading: Leading): NodeId {
  const matchOf = (id: NodeId) => leading.peers.get(id)?.match ?? 0;
  return configuration(server).voters.reduce((a, b) => (matchOf(b) > matchOf(a) ? b : a));
}
