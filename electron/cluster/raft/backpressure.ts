/**
 * Back-pressure from the state machine. The disk can accept entries faster than they are applied, and the
 * backlog stays in memory. A follower with too large a backlog reports it in its heartbeat replies, and the
 * leader pauses replication to it while the others form a quorum. If the quorum needs it, or the leader
 * itself is behind, proposals are rejected. Durable entries are still acknowledged.
 */
import { isQuorum, isVoter } from './configuration.ts';
import type { PeerProgress } from './progress.ts';
import { configuration, type LeaderState, type Server } from './server.ts';
import type { NodeId } from './types.ts';

/** Whether replication to this peer is paused until it clears its apply backlog. */
export function isPaused(server: Server, to: NodeId, { behind }: PeerProgress): boolean {
  const { leading } = server;
  // A transfer target needs the whole log.
  if (!behind || leading === null || leading.handover?.to === to) return false;
  const config = configuration(server);
  // A removed member is never paused: it has little time left to learn of its removal.
  return isVoter(config, to) ? hasHealthyQuorum(server, leading) : config.learners.includes(to);
}

/** Whether new proposals would pile up on a node that the quorum needs. */
export function isOverloaded(server: Server, leading: LeaderState): boolean {
  if (server.behind) return true;
  const config = configuration(server);
  const isAnyBehind = [...leading.peers].some(([id, { behind }]) => behind && isVoter(config, id));
  return isAnyBehind && !hasHealthyQuorum(server, leading);
}

/** Whether the responsive, replicating voters without a backlog form a quorum. */
function hasHealthyQuorum(server: Server, { peers }: LeaderState): boolean {
  return isQuorum(configuration(server), (id) => {
    if (id === server.id) return true;
    const peer = peers.get(id);
    if (peer === undefined || peer.behind || peer.state !== 'replicate') return false;
    return peer.silentTicks < server.options.electionTicks;
  });
}
