/** Leader: heartbeats and check-quorum (Raft §5.2, dissertation §6.2). */
import { isQuorum, isSoleVoter, isVoter, votersOf } from './configuration.ts';
import { configuration, type LeaderState, mayVote, send, type Server } from './server.ts';
import type { PeerProgress } from './progress.ts';
import type { Index, MessageOf } from './types.ts';

/** Which learners a heartbeat round includes. In a shop of thirty, learners account for most idle traffic. */
export type LearnerScope = 'none' | 'busy' | 'all';

/** Sends the heartbeats that are due on this tick. */
export function tickHeartbeats(server: Server, leading: LeaderState): void {
  const { learnerHeartbeatTicks, idleHeartbeatTicks } = server.options;
  leading.heartbeatElapsed += 1;
  leading.learnerHeartbeatElapsed += 1;
  leading.idleHeartbeatElapsed += 1;
  const isBusyDue =
    leading.learnerHeartbeatElapsed >= learnerHeartbeatTicks && hasBusyLearner(server, leading);
  const isAllDue = leading.idleHeartbeatElapsed >= idleHeartbeatTicks;
  // Reads keep resetting the voters' timer, so the learners' timers are checked separately.
  if (leading.heartbeatElapsed < heartbeatInterval(server, leading) && !isBusyDue && !isAllDue) return;
  sendHeartbeats(server, leading, isAllDue ? 'all' : isBusyDue ? 'busy' : 'none');
}

/**
 * Ticks between heartbeats to voters. Doubles when idle if there are at least two other voters: should one
 * miss heartbeats, the rest reject its pre-vote (dissertation §9.6) and keep the leader's quorum. A late
 * reply restores the normal interval.
 */
function heartbeatInterval(server: Server, { peers }: LeaderState): number {
  const { heartbeatTicks, electionTicks } = server.options;
  const slow = 2 * heartbeatTicks;
  const others = votersOf(configuration(server)).filter((id) => id !== server.id);
  if (others.length < 2 || 2 * slow > electionTicks) return heartbeatTicks;
  for (const id of others) {
    const peer = peers.get(id);
    if (peer === undefined) continue;
    const { state, match, waitedTicks, silentTicks } = peer;
    const isIdle = state === 'replicate' && match === server.log.lastIndex && waitedTicks > electionTicks;
    if (!isIdle || silentTicks > slow) return heartbeatTicks;
  }
  return slow;
}

/**
 * How many ticks the driver may deliver in one batch. Drops to 1 as the election timeout nears, or several
 * followers would time out together and split the vote.
 */
export function batchableTicks(server: Server): number {
  const { role, leader, leading, timeout, elapsed, options } = server;
  if (leading !== null) return Math.max(1, ticksToHeartbeat(server, leading));
  if (role !== 'follower' || leader === null) return 1;
  // Learners never campaign, so their timing can be coarse.
  if (!mayVote(server)) return options.learnerHeartbeatTicks;
  return timeout - elapsed > 2 * options.heartbeatTicks ? options.heartbeatTicks : 1;
}

/** Ticks until the next heartbeat to any peer. */
function ticksToHeartbeat(server: Server, leading: LeaderState): number {
  const { learnerHeartbeatTicks, idleHeartbeatTicks } = server.options;
  const toLearners = hasBusyLearner(server, leading)
    ? learnerHeartbeatTicks - leading.learnerHeartbeatElapsed
    : Infinity;
  const toAll = idleHeartbeatTicks - leading.idleHeartbeatElapsed;
  return Math.min(heartbeatInterval(server, leading) - leading.heartbeatElapsed, toLearners, toAll);
}

/** Starts a new round. A reply proves that the peer still followed this leader after the round began. */
export function sendHeartbeats(server: Server, leading: LeaderState, learners: LearnerScope): number {
  leading.round += 1;
  leading.heartbeatElapsed = 0;
  if (learners !== 'none') leading.learnerHeartbeatElapsed = 0;
  if (learners === 'all') leading.idleHeartbeatElapsed = 0;
  // Resend `timeoutNow` with each heartbeat in case it was lost.
  if (leading.handover !== null) leading.handover.timeoutSent = false;
  const { term } = server;
  const { round } = leading;
  // Peers with the same commit index share one message object, which is encoded once.
  const messageByCommit = new Map<Index, MessageOf<'heartbeat'>>();
  for (const [to, peer] of leading.peers) {
    const isDue = learners === 'all' || (learners === 'busy' && !isIdle(server, peer));
    if (!isDue && !isVoter(configuration(server), to)) continue;
    // Cap at the match index: the rest of the peer's log may differ from ours.
    const commit = Math.min(peer.match, server.commit);
    const message = messageByCommit.get(commit) ?? { type: 'heartbeat', term, commit, round };
    messageByCommit.set(commit, message);
    send(server, to, message);
  }
  return round;
}

function hasBusyLearner(server: Server, { peers }: LeaderState): boolean {
  const config = configuration(server);
  // Runs on most ticks; `forEach` avoids allocating a pair per peer.
  let isBusy = false;
  peers.forEach((peer, id) => {
    isBusy ||= !isIdle(server, peer) && !isVoter(config, id);
  });
  return isBusy;
}

/**
 * Whether a learner needs neither entries nor a repeat of the commit index. Never true under a sole voter,
 * which relies on learners for a second copy.
 */
function isIdle(server: Server, { patient, state, match, waitedTicks }: PeerProgress): boolean {
  const isCaughtUp = state === 'replicate' && match === server.log.lastIndex;
  const isQuiet = isCaughtUp && waitedTicks > server.options.learnerHeartbeatTicks;
  return patient && isQuiet && !isSoleVoter(configuration(server), server.id);
}

/** Check-quorum: whether a majority has responded within the election timeout. */
export function isQuorumActive(server: Server, leading: LeaderState): boolean {
  return isQuorum(
    configuration(server),
    (id) =>
      id === server.id || (leading.peers.get(id)?.silentTicks ?? Infinity) < server.options.electionTicks,
  );
}
