/** Leader: bringing every peer's log to its own (Raft §5.3). */
import { commitByCounting } from './commit.ts';
import { isMember, isSoleVoter, isVoter } from './configuration.ts';
import { entryBytes } from './log.ts';
import { isSpared } from './pressure.ts';
import {
  acknowledged,
  becomeProbe,
  becomeReplicate,
  hasRoom,
  type InFlight,
  type PeerProgress,
} from './progress.ts';
import { confirmReads, startReads } from './reads.ts';
import { configuration, drop, hasCommittedInTerm, type Leading, send, type Server } from './server.ts';
import { startTransfer } from './snapshot-sending.ts';
import type { MessageOf, NodeId } from './types.ts';

/** What was sent in this step, by what it follows: who lacks the same gets the same object, which is encoded once. */
type Sent = Map<string, MessageOf<'append'>>;

/** Whether something happened, or a tick has passed. */
type When = 'at once' | 'with a tick';

/** How often at most a learner is sent something from one batch to the next: a change at once, and that it counts. */
const TURNS = 2;
/** A voter that was sent something so often since the last batch will be sent more soon. */
const BUSY_TURNS = 6;
/** For each so many learners, a batch gathers what comes in within one more tick … */
const LEARNERS_A_TICK = 5;
/** … up to so many ticks. */
const MAX_BATCH_TICKS = 10;

/** Sends each peer what it lacks, as far as its window allows. */
export function replicate(server: Server, leading: Leading, when: When = 'at once'): void {
  const already: Sent = new Map();
  for (const [to, peer] of leading.peers) replicateTo(server, to, peer, already, when);
}

export function replicateTo(
  server: Server,
  to: NodeId,
  peer: PeerProgress,
  already: Sent = new Map(),
  when: When = 'at once',
): void {
  switch (peer.state) {
    case 'snapshot':
      return;
    case 'probe':
      if (peer.probing || mustWaitForVoters(server, to)) return;
      // Even with nothing to carry: the answer says where the logs part.
      if (sendAppend(server, to, peer, 'entries', already) === null) return;
      peer.probing = true;
      peer.waitedTicks = 0;
      return;
    case 'replicate': {
      if (hadItsTurns(server, to, peer) || isSpared(server, to, peer)) return;
      const { next, toldCommit } = peer;
      while (peer.next <= server.log.lastIndex && hasRoom(peer, server.options)) {
        const sent = sendAppend(server, to, peer, 'entries', already);
        if (sent === null) return;
        peer.next = sent.last + 1;
        peer.inflight.push(sent);
      }
      // Nothing to carry, but the commit index is news.
      if (isOwedCommit(server, peer) && (when === 'with a tick' || isToldAtOnce(server, to, peer)))
        sendAppend(server, to, peer, 'notice', already);
      if (peer.next !== next || peer.toldCommit !== toldCommit) peer.turns += 1;
    }
  }
}

/**
 * A learner gets a term's first entry only once a majority of the voters has it. Were this leader lost before, the learner alone could
 * have the newest log. It never campaigns, and would refuse its vote to a voter that needs it by a configuration that was never committed.
 * Who is being removed does not wait: with that commit it is forgotten.
 */
function mustWaitForVoters(server: Server, to: NodeId): boolean {
  const known = configuration(server);
  return !hasCommittedInTerm(server) && isMember(known, to) && !isVoter(known, to);
}

/** Whether it has what is committed, and was not told so. */
const isOwedCommit = ({ commit }: Server, { state, toldCommit, next }: PeerProgress) =>
  state === 'replicate' && toldCommit < Math.min(commit, next - 1);

/** Whether there is anything that it was not sent. */
const isOwed = (server: Server, peer: PeerProgress) =>
  (peer.state === 'replicate' && peer.next <= server.log.lastIndex) || isOwedCommit(server, peer);

/**
 * While more is under way, or one change follows the other and nobody waits for them there, what comes next brings along what is
 * committed, or the next tick does. Who is removed has no next tick.
 */
function isToldAtOnce(server: Server, to: NodeId, { turns, toldCommit, awaits }: PeerProgress): boolean {
  if (server.log.lastIndex === server.commit && (turns < BUSY_TURNS || toldCommit < awaits)) return true;
  return !isMember(configuration(server), to);
}

/**
 * A unit of time. What learners were not sent at once goes out now and then, to all of them in the same messages, and the
 * more of them there are the rarer: in a shop of thirty they would else cost the leader several times what the majority
 * does. Voters are told with every tick what is committed, where nothing brought it along.
 */
export function replicateRest(server: Server, leading: Leading): void {
  leading.batchElapsed += 1;
  const ticks = Math.min(configuration(server).learners.length / LEARNERS_A_TICK, MAX_BATCH_TICKS);
  if (leading.batchElapsed >= ticks) {
    leading.batchElapsed = 0;
    for (const [to, peer] of leading.peers) {
      // Changes keep coming, and each batch says what counts of the one before: a second turn would double the messages.
      const wasKeptWaiting = hadItsTurns(server, to, peer) && isOwed(server, peer);
      peer.turns = wasKeptWaiting ? TURNS - 1 : 0;
    }
  }
  for (const peer of leading.peers.values())
    if (isOwed(server, peer)) return replicate(server, leading, 'with a tick');
}

/** Nobody counts on a learner's disk but a leader that votes alone. */
function hadItsTurns(server: Server, to: NodeId, { turns, awaits, toldCommit }: PeerProgress): boolean {
  const known = configuration(server);
  if (turns < TURNS || toldCommit < awaits || isVoter(known, to) || isSoleVoter(known, server.id))
    return false;
  // Who is none any more has little time left to hear of it.
  return known.learners.includes(to);
}

/** Counts, and lets everybody know what is committed. For when a match or the own disk moved. */
export function countAndCommit(server: Server): void {
  const { leading } = server;
  if (leading === null || !commitByCounting(server)) return;
  replicate(server, leading);
  startReads(server);
}

export function onAppendReply(server: Server, from: NodeId, { match }: MessageOf<'appendReply'>): void {
  const peer = heard(server, from);
  if (peer === null) return;
  if (match > server.log.lastIndex) return drop(server, from, 'acknowledges what was never sent');
  const news = acknowledged(peer, match);
  if (peer.state === 'probe') becomeReplicate(peer);
  // It got there without the snapshot.
  if (peer.state === 'snapshot' && peer.match >= server.log.baseIndex) becomeReplicate(peer);
  if (news) countAndCommit(server);
  replicateTo(server, from, peer);
}

/** Goes back to where the logs may still agree, in one step for each term that differs. */
export function onAppendReject(server: Server, from: NodeId, reject: MessageOf<'appendReject'>): void {
  const peer = heard(server, from);
  if (peer === null) return;
  const { prevIndex, hintIndex, hintTerm } = reject;
  const stale =
    prevIndex <= peer.match ||
    peer.state === 'snapshot' ||
    // Only the newest probe is under way.
    (peer.state === 'probe' && prevIndex !== peer.next - 1);
  if (stale) return;
  const agree = Math.min(prevIndex - 1, server.log.lastAtMost(hintIndex, hintTerm));
  becomeProbe(peer, Math.max(peer.match, agree) + 1);
  replicateTo(server, from, peer);
}

/** Proof of life: the leader is confirmed, and sending goes on where everything under way was lost. */
export function onHeartbeatReply(server: Server, from: NodeId, reply: MessageOf<'heartbeatReply'>): void {
  const { round, patient, behind } = reply;
  const { leading } = server;
  if (leading === null) return;
  if (round > leading.round) return drop(server, from, 'answers a heartbeat that was never sent');
  const peer = heard(server, from);
  if (peer === null) return;
  peer.patient = patient === true;
  peer.behind = behind === true;
  peer.ackedRound = Math.max(peer.ackedRound, round);
  confirmReads(server);
  const stuck = peer.waitedTicks >= server.options.heartbeatTicks;
  if (peer.state === 'probe' && stuck) peer.probing = false;
  if (peer.state === 'replicate' && stuck && peer.match < server.log.lastIndex) {
    // Is the end of what was sent there? Its acknowledgement frees the window, its rejection says
    // what is missing. Beside the window, which may be full.
    peer.waitedTicks = 0;
    sendAppend(server, from, peer, 'nothing');
  }
  replicateTo(server, from, peer);
}

/** Null: not a leader (any more), or not a peer. */
export function heard(server: Server, from: NodeId): PeerProgress | null {
  const peer = server.leading?.peers.get(from) ?? null;
  if (peer !== null) peer.silentTicks = 0;
  return peer;
}

/** Sends what comes next. Returns what is on the way now, or null: it is no longer in memory. */
function sendAppend(
  server: Server,
  to: NodeId,
  peer: PeerProgress,
  carry: 'entries' | 'nothing' | 'notice',
  already: Sent = new Map(),
): InFlight | null {
  const prevIndex = peer.next - 1;
  const known = already.get(`${carry} ${prevIndex}`);
  if (known !== undefined) return sendThis(server, to, peer, known);
  const prevTerm = server.log.termAt(prevIndex);
  if (prevTerm === null) {
    startTransfer(server, to, peer);
    return null;
  }
  const entries = carry === 'entries' ? server.log.upTo(peer.next, server.options.maxAppendBytes) : [];
  const { term, commit } = server;
  const notice = carry === 'notice' ? ({ notice: true } as const) : {};
  const message = { type: 'append', term, prevIndex, prevTerm, entries, commit, ...notice } as const;
  already.set(`${carry} ${prevIndex}`, message);
  return sendThis(server, to, peer, message);
}

function sendThis(server: Server, to: NodeId, peer: PeerProgress, message: MessageOf<'append'>): InFlight {
  const { prevIndex, entries, commit } = message;
  const last = prevIndex + entries.length;
  peer.toldCommit = Math.min(commit, last);
  send(server, to, message);
  return { last, bytes: entries.reduce((bytes, entry) => bytes + entryBytes(entry), 0) };
}
