/** Leader: log replication (Raft §5.3). */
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

/**
 * Appends built in this step, by kind and `prevIndex`. Peers at the same position share one object, which is
 * encoded once.
 */
type Sent = Map<string, MessageOf<'append'>>;

/** Whether an event or a tick triggered replication. */
type When = 'at once' | 'with a tick';

/** Maximum sends to a learner between batches: one for an entry and one for its commit. */
const TURNS = 2;
/** After this many sends to a voter since the last batch, another is expected soon. */
const BUSY_TURNS = 6;
/** The batch interval grows by one tick for every this many learners. */
const LEARNERS_A_TICK = 5;
/** Upper limit of the batch interval. */
const MAX_BATCH_TICKS = 10;

/** Sends each peer its missing entries, as far as its window allows. */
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
      // Probe even without entries: the reply shows where the logs diverge.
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
      // No entries to send, but the commit index has advanced.
      if (isOwedCommit(server, peer) && (when === 'with a tick' || isToldAtOnce(server, to, peer)))
        sendAppend(server, to, peer, 'notice', already);
      if (peer.next !== next || peer.toldCommit !== toldCommit) peer.turns += 1;
    }
  }
}

/**
 * A learner gets a term's first entry only once it is committed. If the leader failed earlier, the learner
 * alone could have the newest log. It never campaigns, and would deny its vote to a voter that needs it under
 * an uncommitted configuration. Peers being removed do not wait, since that commit drops them.
 */
function mustWaitForVoters(server: Server, to: NodeId): boolean {
  const known = configuration(server);
  return !hasCommittedInTerm(server) && isMember(known, to) && !isVoter(known, to);
}

/** Whether the peer was sent entries without being told that they are committed. */
const isOwedCommit = ({ commit }: Server, { state, toldCommit, next }: PeerProgress) =>
  state === 'replicate' && toldCommit < Math.min(commit, next - 1);

/** Whether there are entries or a commit index to send. */
const isOwed = (server: Server, peer: PeerProgress) =>
  (peer.state === 'replicate' && peer.next <= server.log.lastIndex) || isOwedCommit(server, peer);

/**
 * The commit index waits for the next append or tick if more entries are in flight, or if writes are frequent
 * and the peer has no client waiting. Removed peers get no next tick, so they are always notified now.
 */
function isToldAtOnce(server: Server, to: NodeId, { turns, toldCommit, awaits }: PeerProgress): boolean {
  if (server.log.lastIndex === server.commit && (turns < BUSY_TURNS || toldCommit < awaits)) return true;
  return !isMember(configuration(server), to);
}

/**
 * Runs on each tick. Sends deferred entries to all learners in shared batches, less often the more learners
 * there are; in a shop of thirty they would otherwise cost several times as much as the quorum. Also sends
 * voters any outstanding commit index.
 */
export function replicateRest(server: Server, leading: Leading): void {
  leading.batchElapsed += 1;
  const ticks = Math.min(configuration(server).learners.length / LEARNERS_A_TICK, MAX_BATCH_TICKS);
  if (leading.batchElapsed >= ticks) {
    leading.batchElapsed = 0;
    for (const [to, peer] of leading.peers) {
      // Under continuous writes each batch carries the previous one's commit, so a second send would only
      // double the messages.
      const wasKeptWaiting = hadItsTurns(server, to, peer) && isOwed(server, peer);
      peer.turns = wasKeptWaiting ? TURNS - 1 : 0;
    }
  }
  for (const peer of leading.peers.values())
    if (isOwed(server, peer)) return replicate(server, leading, 'with a tick');
}

/**
 * Whether a learner must wait for the next batch. Never under a sole voter, which relies on the learners'
 * disks.
 */
function hadItsTurns(server: Server, to: NodeId, { turns, awaits, toldCommit }: PeerProgress): boolean {
  const known = configuration(server);
  if (turns < TURNS || toldCommit < awaits || isVoter(known, to) || isSoleVoter(known, server.id))
    return false;
  // A removed member is never throttled: it has little time left to learn of its removal.
  return known.learners.includes(to);
}

/**
 * Advances and broadcasts the commit index if possible. Call when a match index or the stable index changes.
 */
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
  // The peer caught up without the snapshot.
  if (peer.state === 'snapshot' && peer.match >= server.log.baseIndex) becomeReplicate(peer);
  if (news) countAndCommit(server);
  replicateTo(server, from, peer);
}

/** Backtracks to where the logs may match, skipping a whole term per rejection. */
export function onAppendReject(server: Server, from: NodeId, reject: MessageOf<'appendReject'>): void {
  const peer = heard(server, from);
  if (peer === null) return;
  const { prevIndex, hintIndex, hintTerm } = reject;
  const stale =
    prevIndex <= peer.match ||
    peer.state === 'snapshot' ||
    // Only the latest probe counts.
    (peer.state === 'probe' && prevIndex !== peer.next - 1);
  if (stale) return;
  const agree = Math.min(prevIndex - 1, server.log.lastAtMost(hintIndex, hintTerm));
  becomeProbe(peer, Math.max(peer.match, agree) + 1);
  replicateTo(server, from, peer);
}

/** Confirms pending reads and resumes replication if all in-flight appends were lost. */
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
    // Send an empty append, bypassing the window, which may be full. An acknowledgement frees the window; a
    // rejection shows what is missing.
    peer.waitedTicks = 0;
    sendAppend(server, from, peer, 'nothing');
  }
  replicateTo(server, from, peer);
}

/**
 * Marks the peer as responsive and returns its progress, or null if this server is not leader or the peer is
 * unknown.
 */
export function heard(server: Server, from: NodeId): PeerProgress | null {
  const peer = server.leading?.peers.get(from) ?? null;
  if (peer !== null) peer.silentTicks = 0;
  return peer;
}

/**
 * Sends the next append and returns it, or starts a snapshot and returns null if the entries are compacted.
 */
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
