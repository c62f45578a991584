/** Follower: receives a snapshot in chunks and installs it (Raft §7, fig. 13). */
import { compactionIndex } from './log-retention.ts';
import { advanceCommit } from './commit.ts';
import { reportCommitConflict, follow } from './follower.ts';
import { invariant } from './invariant.ts';
import { displaces, isSameSnapshot } from './provisional.ts';
import { emit, isBeingReplaced, provisional, sendOnceDurable, type Server } from './server.ts';
import { restartSnapshotTransfers } from './snapshot-sender.ts';
import type { MessageOf, NodeId, SnapshotMeta } from './types.ts';

export function onSnapshotChunk(server: Server, from: NodeId, chunk: MessageOf<'snapshotChunk'>): void {
  if (!follow(server, from) || isBeingReplaced(server)) return;
  const { snapshot, offset, data, done } = chunk;
  const localTerm = server.log.termAt(snapshot.index);
  const isCovered = localTerm === snapshot.term || snapshot.index <= server.commit;
  if (isCovered && !displaces(snapshot, provisional(server))) {
    if (localTerm !== null && localTerm !== snapshot.term) return reportCommitConflict(server, from);
    // The log already holds everything the snapshot covers.
    advanceCommit(server, snapshot.index);
    return reply(server, from, snapshot, 0, true);
  }
  // A chunk is still being stored. Ignore this one; the leader resends it if needed.
  if (server.receiving?.storing === true) return;
  const receiving = resumeOrStartReceiving(server, from, snapshot);
  if (receiving === null) return;
  if (offset !== receiving.offset) return reply(server, from, snapshot, receiving.offset, false);
  receiving.storing = true;
  emit(server, { type: 'storeSnapshotChunk', snapshot, offset, data, done });
}

/** The first `offset` bytes are stored. */
export function onChunkStored(server: Server, snapshot: SnapshotMeta, offset: number): void {
  const { receiving } = server;
  if (receiving === null || !isSameSnapshot(receiving.snapshot, snapshot)) return;
  receiving.storing = false;
  receiving.offset = offset;
  replyToSender(server, snapshot, offset);
}

/** The snapshot failed verification, so restart the transfer. */
export function onSnapshotRejected(server: Server, snapshot: SnapshotMeta): void {
  const { receiving } = server;
  if (receiving === null || !isSameSnapshot(receiving.snapshot, snapshot)) return;
  replyToSender(server, snapshot, 0);
  server.receiving = null;
}

/** The snapshot is complete and durable. */
export function onSnapshotStored(server: Server, snapshot: SnapshotMeta): void {
  const { log, durability, configurations } = server;
  // The log has caught up meanwhile, so keep the later entries (Raft fig. 13, step 6). This server may even
  // be leader by now, since any electable log holds what a snapshot covers.
  if (log.termAt(snapshot.index) === snapshot.term) advanceCommit(server, snapshot.index);
  if (snapshot.index <= server.commit && !displaces(snapshot, provisional(server))) compact(server, snapshot);
  else {
    invariant(server.leading === null, 'a leader was given a snapshot that its log does not hold');
    log.reset(snapshot);
    configurations.reset(snapshot);
    durability.replaced(snapshot.index);
    server.commit = snapshot.index;
    server.applied = snapshot.index;
    emit(server, { type: 'restore', snapshot });
  }
  if (server.receiving !== null && isSameSnapshot(server.receiving.snapshot, snapshot)) {
    const { from, term } = server.receiving;
    server.receiving = null;
    if (from === server.leader && term === server.term) reply(server, from, snapshot, 0, true);
  }
}

/** Drops applied entries from memory once a durable snapshot covers them. */
export function compact(server: Server, snapshot: SnapshotMeta): void {
  if (snapshot.index <= (server.log.snapshot?.index ?? 0)) return;
  invariant(
    snapshot.index <= server.applied,
    `snapshot ${snapshot.index} covers entries that are not applied`,
  );
  server.log.compact(snapshot, compactionIndex(server, snapshot.index));
  server.configurations.compacted(snapshot);
  server.durability.covered(snapshot.index);
  restartSnapshotTransfers(server);
}

/**
 * Returns the receive state for this snapshot, restarting if the sender, term or snapshot changed so that
 * transfers never mix. Returns null for a stale chunk of an older snapshot.
 */
function resumeOrStartReceiving(server: Server, from: NodeId, snapshot: SnapshotMeta): Server['receiving'] {
  const { receiving, term } = server;
  if (receiving !== null && receiving.from === from && receiving.term === term) {
    if (isSameSnapshot(receiving.snapshot, snapshot)) return receiving;
    if (snapshot.index < receiving.snapshot.index) return null;
  }
  server.receiving = { from, term, snapshot, offset: 0, storing: false };
  return server.receiving;
}

function replyToSender(server: Server, snapshot: SnapshotMeta, offset: number): void {
  const { receiving, leader, term } = server;
  if (receiving === null || receiving.from !== leader || receiving.term !== term) return;
  reply(server, leader, snapshot, offset, false);
}

function reply(
  server: Server,
  to: NodeId,
  { index }: SnapshotMeta,
  offset: number,
  installed: boolean,
): void {
  sendOnceDurable(server, to, { type: 'snapshotReply', term: server.term, index, offset, installed });
}
