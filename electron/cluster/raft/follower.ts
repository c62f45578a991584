/** Follower: handles appends and heartbeats (Raft §5.3, fig. 2 "AppendEntries RPC", receiver). */
import { advanceCommit } from './commit.ts';
import { isDamaged } from './damaged-log.ts';
import { becomeFollower, resetTimer } from './roles.ts';
import {
  appendToLog,
  drop,
  mayVote,
  emit,
  isBeingReplaced,
  provisional,
  send,
  sendOnceDurable,
  type Server,
  truncateLog,
} from './server.ts';
import type { Entry, MessageOf, NodeId } from './types.ts';

/**
 * Drops a message that conflicts with a committed entry, which means that some disk lost acknowledged data
 * (Raft §5.4).
 */
export function reportCommitConflict(server: Server, leader: NodeId): void {
  drop(server, leader, 'contradicts a committed entry');
  emit(server, { type: 'contradicted' });
}

/**
 * Accepts `from` as leader of the current term and resets the election timer.
 * @returns false, after dropping the message, if the term already has another leader
 */
export function follow(server: Server, from: NodeId): boolean {
  const hasOtherLeader = server.leader !== null && server.leader !== from;
  if (server.role === 'leader' || hasOtherLeader) {
    drop(server, from, 'a second leader in one term');
    return false;
  }
  if (server.role !== 'follower' || server.leader === null) becomeFollower(server, server.term, from);
  server.sinceLeader = 0;
  server.justResumed = false;
  resetTimer(server);
  return true;
}

export function onAppend(server: Server, from: NodeId, message: MessageOf<'append'>): void {
  const { prevIndex, prevTerm, entries, commit } = message;
  if (!follow(server, from) || isBeingReplaced(server)) return;
  const { log, term } = server;
  const own = provisional(server);
  // A hint of 0 makes the leader send its snapshot.
  if (own !== undefined && prevIndex <= own.index && message.conversion !== own.id)
    return send(server, from, { type: 'appendReject', term, prevIndex, hintIndex: 0, hintTerm: 0 });
  const present = log.termAt(prevIndex);
  if (present !== prevTerm) {
    // Committed entries match on all nodes, and compacted ones cannot be compared.
    if (prevIndex <= server.commit) {
      if (present !== null) return reportCommitConflict(server, from);
    } else return reject(server, from, message);
  }
  const added = countMatching(server, entries);
  const next = entries[added];
  if (next !== undefined) {
    if (next.index <= server.commit) return reportCommitConflict(server, from);
    // Truncate only on a conflict: a stale, shorter append says nothing about later entries.
    if (next.index <= log.lastIndex) truncateLog(server, next.index);
    appendToLog(server, entries.slice(added));
  }
  const match = prevIndex + entries.length;
  // Entries beyond `match` may differ from the leader's.
  advanceCommit(server, Math.min(commit, match));
  // A commit notice needs no reply: the entries are acknowledged separately.
  if (message.notice === true && entries.length === 0) return;
  sendOnceDurable(server, from, { type: 'appendReply', term, match });
}

export function onHeartbeat(server: Server, from: NodeId, { commit, round }: MessageOf<'heartbeat'>): void {
  if (!follow(server, from)) return;
  // `commit` relies on our earlier acknowledgements, which a damaged log may no longer honour. Checking the
  // last index is not enough, since a lost write may have truncated the entries now there.
  if (!isDamaged(server) && commit <= server.log.lastIndex) advanceCommit(server, commit);
  const { term, behind } = server;
  const patient = !mayVote(server);
  const state = { ...(patient ? { patient } : {}), ...(behind ? { behind } : {}) };
  send(server, from, { type: 'heartbeatReply', term, round, ...state });
}

/** Counts the leading entries that are already in the log, or compacted and therefore committed. */
function countMatching({ log }: Server, entries: readonly Entry[]): number {
  const differs = entries.findIndex(
    ({ index, term }) => index >= log.baseIndex && log.termAt(index) !== term,
  );
  return differs === -1 ? entries.length : differs;
}

function reject(server: Server, to: NodeId, { prevIndex, prevTerm }: MessageOf<'append'>): void {
  const { log, term } = server;
  const hintIndex = Math.max(log.baseIndex, log.findConflictByTerm(prevIndex, prevTerm));
  const hintTerm = log.termAt(hintIndex) ?? 0;
  send(server, to, { type: 'appendReject', term, prevIndex, hintIndex, hintTerm });
}
