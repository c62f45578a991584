/** Committing and applying entries (Raft §5.3, §5.4). */
import { quorumIndex } from './configuration.ts';
import { invariant } from './invariant.ts';
import { entryBytes } from './log.ts';
import { configuration, emit, type Server } from './server.ts';
import type { Index } from './types.ts';

/** Advances the commit index and passes the newly committed entries to the state machine. */
export function advanceCommit(server: Server, to: Index): void {
  if (to <= server.commit) return;
  invariant(to <= server.log.lastIndex, `commit ${to} lies beyond the log's end ${server.log.lastIndex}`);
  server.commit = to;
  applyCommitted(server);
}

/** All servers: commitIndex > lastApplied (Raft fig. 2). Each entry once, in order. */
export function applyCommitted(server: Server): void {
  if (server.applied >= server.commit) return;
  const entries = server.log.between(server.applied + 1, server.commit);
  server.applied = server.commit;
  if (server.leading !== null) {
    for (const entry of entries) server.leading.uncommittedBytes -= entryBytes(entry);
  }
  emit(server, { type: 'apply', entries });
}

/**
 * Commits an entry of the current term, and all before it, once a majority has it on disk. The leader counts
 * only after its own sync. Entries of earlier terms are never committed by counting replicas (Raft §5.4.2,
 * fig. 8).
 * @returns whether the commit index advanced
 */
export function maybeCommit(server: Server): boolean {
  const { leading } = server;
  if (leading === null) return false;
  const index = quorumIndex(configuration(server), (id) =>
    id === server.id ? server.durability.stable : (leading.peers.get(id)?.match ?? 0),
  );
  if (index <= server.commit || server.log.termAt(index) !== server.term) return false;
  advanceCommit(server, index);
  return true;
}
