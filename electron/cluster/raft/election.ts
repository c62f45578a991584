/** Leader election with pre-vote (Raft §5.2, §5.4.1; dissertation §9.6). */
import { isQuorum, isSoleVoter, isVoter, votersOf } from './configuration.ts';
import { isDamaged, mustRecoverAlone } from './damaged-log.ts';
import { becomeLeader } from './leadership.ts';
import { MAX_TERM } from './messages.ts';
import { becomeFollower, enterTerm, resetTimer, setLeader } from './roles.ts';
import { configuration, isBeingReplaced, mayVote, send, sendOnceDurable, type Server } from './server.ts';
import type { MessageOf, NodeId } from './types.ts';

/**
 * A learner's leader timeout, in idle heartbeat intervals. Allows for one lost heartbeat and one late one.
 */
const LEARNER_TIMEOUT_HEARTBEATS = 2.5;

type VoteRequest = MessageOf<'vote' | 'preVote'>;

/** Tick handler for non-leaders: times out a silent leader. */
export function tickElection(server: Server): void {
  server.sinceLeader += 1;
  // A candidate sends no requests until its vote is synced, so its timer starts only then.
  server.elapsed = server.role === 'candidate' && isBlockedOnDisk(server) ? 0 : server.elapsed + 1;
  if (!hasTimedOut(server)) return;
  server.justResumed = false;
  if (mayCampaign(server) && !isBlockedOnDisk(server)) return startPreVote(server);
  resetTimer(server);
  becomeFollower(server, server.term, null);
}

/**
 * Whether a write has been pending for an election timeout. Such a node cannot win, because its own vote
 * would queue behind that write. Campaigning would only make others yield, and disrupt them with higher
 * terms.
 */
const isBlockedOnDisk = ({ durability, options }: Server): boolean =>
  durability.waitedTicks >= options.electionTicks;

/**
 * A sole voter campaigns immediately, so that a single-node shop is writable at once, and never times out
 * while syncing its vote.
 */
function hasTimedOut(server: Server): boolean {
  const { role, leader, elapsed, timeout, id } = server;
  if (isSoleVoter(configuration(server), id)) {
    if (role === 'candidate') return false;
    if (role === 'follower' && leader === null && mayCampaign(server)) return true;
  }
  return elapsed >= timeout && !isWithinLearnerTimeout(server);
}

/**
 * Learners use a longer timeout: they get few heartbeats when idle, and a new leader contacts them
 * immediately.
 */
function isWithinLearnerTimeout(server: Server): boolean {
  const timeoutTicks = LEARNER_TIMEOUT_HEARTBEATS * server.options.idleHeartbeatTicks;
  return server.leader !== null && server.elapsed < timeoutTicks && !mayVote(server);
}

/** The leader's connection closed. It is probably down, so shorten the election timeout. */
export function onLeaderDisconnected(server: Server): void {
  setLeader(server, null);
  // Sleep closes all connections, which says nothing about the leader.
  if (server.justResumed) return;
  const { random, disconnectTicks } = server.options;
  server.elapsed = 0;
  server.timeout = 1 + Math.floor(random() * disconnectTicks);
}

/** Gives up leadership or candidacy before the node goes offline. */
export function stepDown(server: Server): void {
  if (server.role === 'follower') return;
  becomeFollower(server, server.term, null);
  resetTimer(server);
}

/** After resuming, waits a full election timeout to hear from the current leader. */
export function listen(server: Server): void {
  stepDown(server);
  resetTimer(server);
  server.justResumed = true;
}

/** Leadership transfer: skips the pre-vote, since the leader itself requested the election. */
export function onTimeoutNow(server: Server, from: NodeId): void {
  if (server.leader !== from || !mayCampaign(server)) return;
  setLeader(server, null);
  startElection(server, true);
}

/**
 * Asks whether the others would vote for this server. A pre-vote changes no term, so a partitioned server
 * cannot return and depose a healthy leader.
 */
function startPreVote(server: Server): void {
  resetTimer(server);
  setLeader(server, null);
  server.role = 'preCandidate';
  server.preVotes.clear();
  server.preVotes.add(server.id);
  if (hasQuorum(server, server.preVotes)) return startElection(server, false);
  const { lastIndex, lastTerm } = server.log;
  for (const to of otherVoters(server))
    send(server, to, { type: 'preVote', term: server.term + 1, lastIndex, lastTerm });
}

/** Raft §5.2. Counts the server's own vote and sends the requests once that vote is durable. */
function startElection(server: Server, transfer: boolean): void {
  enterTerm(server, server.term + 1);
  resetTimer(server);
  server.vote = server.id;
  server.durability.hardStateChanged();
  server.role = 'candidate';
  server.votes.clear();
  sendOnceDurable(server, server.id, { type: 'voteReply', term: server.term, granted: true });
  const { lastIndex, lastTerm } = server.log;
  for (const to of otherVoters(server))
    sendOnceDurable(server, to, { type: 'vote', term: server.term, lastIndex, lastTerm, transfer });
}

/**
 * A candidacy survives its timeout, since a pre-vote for the next term changes nothing. Raft §5.6 assumes
 * that replies are much faster than the timeout; without this, a voter with a slower disk would be too late
 * in every term. `becomeFollower` ends the candidacy and clears the votes, so no server is elected twice in
 * one term.
 */
const hasOpenCandidacy = ({ role, votes, id }: Server): boolean =>
  role === 'candidate' || (role === 'preCandidate' && votes.has(id));

/** Whether a vote is being synced. A new term would waste it, and the next vote would queue behind it. */
const isWritingVote = ({ durability }: Server): boolean => durability.holds('voteReply');

export function onPreVote(server: Server, from: NodeId, request: MessageOf<'preVote'>): void {
  server.wasAskedToVote = true;
  const granted =
    request.term > server.term && !isWritingVote(server) && !mustRejectVote(server, from, request);
  if (granted) maybeYield(server, from);
  // A grant echoes the requested term; a rejection carries ours, which may be higher.
  send(server, from, { type: 'preVoteReply', term: granted ? request.term : server.term, granted });
}

/**
 * Breaks pre-vote ties. Followers that lose their leader together may campaign together and split the vote,
 * costing another timeout. If two would grant each other's pre-vote, the lower id yields. The other's request
 * arrives before its grant, so with two of three voters left only one starts an election. (With five, others
 * may still grant both.) A server that can still win the current term yields only the next.
 */
function maybeYield(server: Server, to: NodeId): void {
  if (server.role !== 'preCandidate' || server.id > to) return;
  if (hasOpenCandidacy(server)) server.role = 'candidate';
  else becomeFollower(server, server.term, null);
}

export function onPreVoteReply(server: Server, from: NodeId, reply: MessageOf<'preVoteReply'>): void {
  if (!reply.granted) {
    if (reply.term > server.term) becomeFollower(server, reply.term, null);
    return;
  }
  if (server.role !== 'preCandidate' || reply.term !== server.term + 1) return;
  server.preVotes.add(from);
  if (hasQuorum(server, server.preVotes)) startElection(server, false);
}

export function onVote(server: Server, from: NodeId, request: MessageOf<'vote'>): void {
  // While the leader is active, ignore the request and its term, except in a leadership transfer. The target
  // must be a voter, since a removed node may not know that it was removed.
  const isTransferTarget = request.transfer && isVoter(configuration(server), from);
  if (request.term > server.term && leaderIsFresh(server, from) && !isTransferTarget) return;
  if (request.term > server.term) becomeFollower(server, request.term, null);
  const granted =
    request.term === server.term &&
    server.leader === null &&
    (server.vote === null || server.vote === from) &&
    !mustRejectVote(server, from, request);
  if (!granted) return send(server, from, { type: 'voteReply', term: server.term, granted });
  if (server.vote === null) {
    server.vote = from;
    server.durability.hardStateChanged();
  }
  resetTimer(server);
  sendOnceDurable(server, from, { type: 'voteReply', term: server.term, granted });
}

export function onVoteReply(server: Server, from: NodeId, reply: MessageOf<'voteReply'>): void {
  if (reply.term > server.term) return becomeFollower(server, reply.term, null);
  if (!hasOpenCandidacy(server) || reply.term !== server.term || !reply.granted) return;
  server.votes.add(from);
  if (hasQuorum(server, server.votes)) becomeLeader(server);
}

/**
 * Only undamaged voters campaign. A voter removed by a possibly uncommitted entry still does, without
 * counting its own vote: servers lacking that entry may need its vote, but its log is too long to grant it
 * (dissertation §4.2.2, fig. 4.6).
 */
function mayCampaign(server: Server): boolean {
  const isLogTrusted = !isDamaged(server) || mustRecoverAlone(server);
  return isLogTrusted && server.term < MAX_TERM && mayVote(server) && !isBeingReplaced(server);
}

function mustRejectVote(server: Server, from: NodeId, request: VoteRequest): boolean {
  return isDamaged(server) || leaderIsFresh(server, from) || !isUpToDate(server, request);
}

/**
 * Dissertation §4.2.3: do not help depose an active leader. A request from the leader itself means that it
 * has stepped down.
 */
function leaderIsFresh(server: Server, from: NodeId): boolean {
  if (server.role === 'leader') return true;
  const { leader, sinceLeader, options } = server;
  return leader !== null && leader !== from && sinceLeader < options.electionTicks;
}

/** Raft §5.4.1: the higher last term wins; if they are equal, the longer log. */
function isUpToDate({ log }: Server, { lastIndex, lastTerm }: VoteRequest): boolean {
  return lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.lastIndex);
}

/** Duplicate grants count once, and grants from learners not at all. */
function hasQuorum(server: Server, grants: ReadonlySet<NodeId>): boolean {
  return isQuorum(configuration(server), (id) => grants.has(id));
}

function otherVoters(server: Server): readonly NodeId[] {
  return votersOf(configuration(server)).filter((voter) => voter !== server.id);
}
