/** Leader: log replication (Raft §5.3). */
import { maybeCommit } from './commit.ts';
import { isMember, isSoleVoter, isVoter } from './configuration.ts';
import { entryBytes } from './log.ts';
import { isPaused } from './backpressure.ts';
import {
  recordAck,
  becomeProbe,
  becomeReplicate,
  hasInflightCapacity,
  type InFlight,
  type PeerProgress,
} from './progress.ts';
import { confirmReads, startReads } from './reads.ts';
import { configuration, drop, hasCommittedInTerm, type LeaderState, send, type Server } from './server.ts';
import { startSnapshotTransfer } from './snapshot-sender.ts';
import type { MessageOf, NodeId } from './types.ts';

/**
 * Appends built in this step, by kind and `prevIndex`. Peers at the same position share one object, which is
 * encoded once.
 */
type AppendCache = Map<string, MessageOf<'append'>>;

/** Whether an event or a tick triggered replication. */
type Trigger = 'immediate' | 'tick';

/** Maximum sends to a learner between batches: one for an entry and one for its commit. */
const MAX_LEARNER_SENDS = 2;
/** After this many sends to a voter since the last batch, another is expected soon. */
const BUSY_SENDS = 6;
/** The batch interval grows by one tick for every this many learners. */
const LEARNERS_PER_TICK = 5;
/** Upper limit of the batch interval. */
const MAX_BATCH_TICKS = 10;

/** Sends each peer its missing entries, as far as its window allows. */
export function replicate(server: Server, leading: LeaderState, trigger: Trigger = 'immediate'): void {
  const cache: AppendCache = new Map();
  for (const [to, peer] of leading.peers) replicateTo(server, to, peer, cache, trigger);
}

export function replicateTo(
  server: Server,
  to: NodeId,
  peer: PeerProgress,
  cache: AppendCache = new Map(),
  trigger: Trigger = 'immediate',
): void {
  switch (peer.state) {
    case 'snapshot':
      return;
    case 'probe':
      if (peer.probing || mustWaitForVoters(server, to)) return;
      // Probe even without entries: the reply shows where the logs diverge.
      if (sendAppend(server, to, peer, 'entries', cache) === null) return;
      peer.probing = true;
      peer.waitedTicks = 0;
      return;
    case 'replicate': {
      if (isLearnerThrottled(server, to, peer) || isPaused(server, to, peer)) return;
      const { next, sentCommit } = peer;
      while (peer.next <= server.log.lastIndex && hasInflightCapacity(peer, server.options)) {
        const sent = sendAppend(server, to, peer, 'entries', cache);
        if (sent === null) return;
        peer.next = sent.last + 1;
        peer.inflight.push(sent);
      }
      // No entries to send, but the commit index has advanced.
      if (needsCommitNotice(server, peer) && (trigger === 'tick' || shouldNotifyNow(server, to, peer)))
        sendAppend(server, to, peer, 'notice', cache);
      if (peer.next !== next || peer.sentCommit !== sentCommit) peer.sendsSinceBatch += 1;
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
const needsCommitNotice = ({ commit }: Server, { state, sentCommit, next }: PeerProgress) =>
  state === 'replicate' && sentCommit < Math.min(commit, next - 1);

/** Whether there are entries or a commit index to send. */
const needsUpdate = (server: Server, peer: PeerProgress) =>
  (peer.state === 'replicate' && peer.next <= server.log.lastIndex) || needsCommitNotice(server, peer);

/**
 * The commit index waits for the next append or tick if more entries are in flight, or if writes are frequent
 * and the peer has no client waiting. Removed peers get no next tick, so they are always notified now.
 */
function shouldNotifyNow(
  server: Server,
  to: NodeId,
  { sendsSinceBatch, sentCommit, awaitedIndex }: PeerProgress,
): boolean {
  if (server.log.lastIndex === server.commit && (sendsSinceBatch < BUSY_SENDS || sentCommit < awaitedIndex))
    return true;
  return !isMember(configuration(server), to);
}

/**
 * Runs on each tick. Sends deferred entries to all learners in shared batches, less often the more learners
 * there are; in a shop of thirty they would otherwise cost several times as much as the quorum. Also sends
 * voters any outstanding commit index.
 */
export function tickReplication(server: Server, leading: LeaderState): void {
  leading.batchElapsed += 1;
  const ticks = Math.min(configuration(server).learners.length / LEARNERS_PER_TICK, MAX_BATCH_TICKS);
  if (leading.batchElapsed >= ticks) {
    leading.batchElapsed = 0;
    for (const [to, peer] of leading.peers) {
      // Under continuous writes each batch carries the previous one's commit, so a second send would only
      // double the messages.
      const wasDeferred = isLearnerThrottled(server, to, peer) && needsUpdate(server, peer);
      peer.sendsSinceBatch = wasDeferred ? MAX_LEARNER_SENDS - 1 : 0;
    }
  }
  for (const peer of leading.peers.values())
    if (needsUpdate(server, peer)) return replicate(server, leading, 'tick');
}

/**
 * Whether a learner must wait for the next batch. Never under a sole voter, which relies on the learners'
 * disks.
 */
function isLearnerThrottled(
  server: Server,
  to: NodeId,
  { sendsSinceBatch, awaitedIndex, sentCommit }: PeerProgress,
): boolean {
  const known = configuration(server);
  if (
    sendsSinceBatch < MAX_LEARNER_SENDS ||
    sentCommit < awaitedIndex ||
    isVoter(known, to) ||
    isSoleVoter(known, server.id)
  )
    return false;
  // A removed member is never throttled: it has little time left to learn of its removal.
  return known.learners.includes(to);
}

/**
 * Advances and broadcasts the commit index if possible. Call when a match index or the stable index changes.
 */
export function commitAndBroadcast(server: Server): void {
  const { leading } = server;
  if (leading === null || !maybeCommit(server)) return;
  replicate(server, leading);
  startReads(server);
}

export function onAppendReply(server: Server, from: NodeId, { match }: MessageOf<'appendReply'>): void {
  const peer = markActive(server, from);
  if (peer === null) return;
  if (match > server.log.lastIndex) return drop(server, from, 'acknowledges what was never sent');
  const advanced = recordAck(peer, match);
  if (peer.state === 'probe') becomeReplicate(peer);
  // The peer caught up without the snapshot.
  if (peer.state === 'snapshot' && peer.match >= server.log.baseIndex) becomeReplicate(peer);
  if (advanced) commitAndBroadcast(server);
  replicateTo(server, from, peer);
}

/** Backtracks to where the logs may match, skipping a whole term per rejection. */
export function onAppendReject(server: Server, from: NodeId, reject: MessageOf<'appendReject'>): void {
  const peer = markActive(server, from);
  if (peer === null) return;
  const { prevIndex, hintIndex, hintTerm } = reject;
  const stale =
    prevIndex <= peer.match ||
    peer.state === 'snapshot' ||
    // Only the latest probe counts.
    (peer.state === 'probe' && prevIndex !== peer.next - 1);
  if (stale) return;
  const possibleMatch = Math.min(prevIndex - 1, server.log.findConflictByTerm(hintIndex, hintTerm));
  becomeProbe(peer, Math.max(peer.match, possibleMatch) + 1);
  replicateTo(server, from, peer);
}

/** Confirms pending reads and resumes replication if all in-flight appends were lost. */
export function onHeartbeatReply(server: Server, from: NodeId, reply: MessageOf<'heartbeatReply'>): void {
  const { round, patient, behind } = reply;
  const { leading } = server;
  if (leading === null) return;
  if (round > leading.round) return drop(server, from, 'answers a heartbeat that was never sent');
  const peer = markActive(server, from);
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
export function markActive(server: Server, from: NodeId): PeerProgress | null {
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
  content: 'entries' | 'nothing' | 'notice',
  cache: AppendCache = new Map(),
): InFlight | null {
  const prevIndex = peer.next - 1;
  const known = cache.get(`${content} ${prevIndex}`);
  if (known !== undefined) return sendAndTrack(server, to, peer, known);
  const prevTerm = server.log.termAt(prevIndex);
  if (prevTerm === null) {
    startSnapshotTransfer(server, to, peer);
    return null;
  }
  const entries = content === 'entries' ? server.log.batchFrom(peer.next, server.options.maxAppendBytes) : [];
  const { term, commit } = server;
  const notice = content === 'notice' ? ({ notice: true } as const) : {};
  const base = prevIndex === server.log.baseIndex ? server.log.conversion : undefined;
  const optional = { ...notice, ...(base && { conversion: base.id }) };
  const message = { type: 'append', term, prevIndex, prevTerm, entries, commit, ...optional } as const;
  cache.set(`${content} ${prevIndex}`, message);
  return sendAndTrack(server, to, peer, message);
}

function sendAndTrack(
  server: Server,
  to: NodeId,
  peer: PeerProgress,
  message: MessageOf<'append'>,
): InFlight {
  const { prevIndex, entries, commit } = message;
  const last = prevIndex + entries.length;
  peer.sentCommit = Math.min(commit, last);
  send(server, to, message);
  return { last, bytes: entries.reduce((bytes, entry) => bytes + entryBytes(entry), 0) };
}
