/** Leader: heartbeats, and what they say of who still follows (Raft §5.2, dissertation §6.2). */
import { isQuorum, isSoleVoter, isVoter, votersOf } from './configuration.ts';
import { configuration, type Leading, mayVote, send, type Server } from './server.ts';
import type { PeerProgress } from './progress.ts';
import type { Index, MessageOf } from './types.ts';

/** Who beside the voters is sent a heartbeat: in a shop of thirty, they are most of what a leader says at rest. */
export type Learners = 'none' | 'busy' | 'all';

/** A leader's unit of time: heartbeats go out as often as each needs them. */
export function tickHeartbeats(server: Server, leading: Leading): void {
  const { learnerHeartbeatTicks, restHeartbeatTicks } = server.options;
  leading.heartbeatElapsed += 1;
  leading.learnerHeartbeatElapsed += 1;
  leading.restHeartbeatElapsed += 1;
  const isForBusy =
    leading.learnerHeartbeatElapsed >= learnerHeartbeatTicks && hasBusyLearner(server, leading);
  const isForAll = leading.restHeartbeatElapsed >= restHeartbeatTicks;
  // Reads ask the voters, and them alone, as often as they like.
  if (leading.heartbeatElapsed < heartbeatPace(server, leading) && !isForBusy && !isForAll) return;
  sendHeartbeats(server, leading, isForAll ? 'all' : isForBusy ? 'busy' : 'none');
}

/**
 * Ticks from one heartbeat to the next, to who votes. At rest every other one is left out where two others vote or more: should
 * one follower miss what comes then, the rest still hear this leader, refuse it their votes (dissertation §9.6), and keep the
 * leader its majority. A follower that is late with an answer is asked as often as ever.
 */
function heartbeatPace(server: Server, { peers }: Leading): number {
  const { heartbeatTicks, electionTicks } = server.options;
  const slow = 2 * heartbeatTicks;
  const others = votersOf(configuration(server)).filter((id) => id !== server.id);
  if (others.length < 2 || 2 * slow > electionTicks) return heartbeatTicks;
  for (const id of others) {
    const peer = peers.get(id);
    if (peer === undefined) continue;
    const { state, match, waitedTicks, silentTicks } = peer;
    const isAtRest = state === 'replicate' && match === server.log.lastIndex && waitedTicks > electionTicks;
    if (!isAtRest || silentTicks > slow) return heartbeatTicks;
  }
  return slow;
}

/**
 * How many ticks may come together. Those of one whose leader fell silent come one by one well before it
 * gives that up: counted in fives, several would do so at the same moment, and split the votes.
 */
export function calmTicks(server: Server): number {
  const { role, leader, leading, timeout, elapsed, options } = server;
  if (leading !== null) return Math.max(1, ticksToHeartbeat(server, leading));
  if (role !== 'follower' || leader === null) return 1;
  // No election waits for who may not vote.
  if (!mayVote(server)) return options.learnerHeartbeatTicks;
  return timeout - elapsed > 2 * options.heartbeatTicks ? options.heartbeatTicks : 1;
}

/** Until it sends the next one to anybody. */
function ticksToHeartbeat(server: Server, leading: Leading): number {
  const { learnerHeartbeatTicks, restHeartbeatTicks } = server.options;
  const toLearners = hasBusyLearner(server, leading)
    ? learnerHeartbeatTicks - leading.learnerHeartbeatElapsed
    : Infinity;
  const toAll = restHeartbeatTicks - leading.restHeartbeatElapsed;
  return Math.min(heartbeatPace(server, leading) - leading.heartbeatElapsed, toLearners, toAll);
}

/** Starts a new round; a peer that answers it followed this leader after it was sent. */
export function sendHeartbeats(server: Server, leading: Leading, learners: Learners): number {
  leading.round += 1;
  leading.heartbeatElapsed = 0;
  if (learners !== 'none') leading.learnerHeartbeatElapsed = 0;
  if (learners === 'all') leading.restHeartbeatElapsed = 0;
  // Said once for each heartbeat, until the successor is heard of: a message may be lost.
  if (leading.handover !== null) leading.handover.told = false;
  const { term } = server;
  const { round } = leading;
  // Who is as far gets the same object, which is encoded once.
  const told = new Map<Index, MessageOf<'heartbeat'>>();
  for (const [to, peer] of leading.peers) {
    const isOwed = learners === 'all' || (learners === 'busy' && !isAtRest(server, peer));
    if (!isOwed && !isVoter(configuration(server), to)) continue;
    // Never beyond what it has: the rest of its log may still differ from this one.
    const commit = Math.min(peer.match, server.commit);
    const message = told.get(commit) ?? { type: 'heartbeat', term, commit, round };
    told.set(commit, message);
    send(server, to, message);
  }
  return round;
}

function hasBusyLearner(server: Server, { peers }: Leading): boolean {
  const known = configuration(server);
  // Asked with most ticks: as in `tickLeader`, no pair is made for each peer.
  let isBusy = false;
  peers.forEach((peer, id) => {
    isBusy ||= !isAtRest(server, peer) && !isVoter(known, id);
  });
  return isBusy;
}

/**
 * A learner with which there is nothing to do, not even to say once more what counts: that may have been lost. One that a
 * lone voter has for its second disk is looked after.
 */
function isAtRest(server: Server, { patient, state, match, waitedTicks }: PeerProgress): boolean {
  const hasAll = state === 'replicate' && match === server.log.lastIndex;
  const isQuiet = hasAll && waitedTicks > server.options.learnerHeartbeatTicks;
  return patient && isQuiet && !isSoleVoter(configuration(server), server.id);
}

/** Check-quorum: a leader that a majority has not answered for an election timeout leads nobody. */
export function hearsQuorum(server: Server, leading: Leading): boolean {
  return isQuorum(
    configuration(server),
    (id) =>
      id === server.id || (leading.peers.get(id)?.silentTicks ?? Infinity) < server.options.electionTicks,
  );
}
