/** Leader: appends entries and tracks the peers they must be replicated to (Raft §5.3, §6). */
import { peersOf } from './configuration.ts';
import { invariant } from './invariant.ts';
import { entryBytes } from './log.ts';
import { createProgress } from './progress.ts';
import { confirmReads } from './reads.ts';
import { replicate } from './replication.ts';
import { appendToLog, type LeaderState, type Server } from './server.ts';
import type { Entry, Index, Payload } from './types.ts';

/**
 * Appends and replicates immediately, so that leader and followers write in parallel (dissertation §10.2.1).
 * @returns the log's last index
 */
export function append(server: Server, payloads: readonly Payload[]): Index {
  const { leading, log, term } = server;
  invariant(leading !== null, 'only a leader appends');
  const entries = payloads.map((payload, i): Entry => ({ index: log.lastIndex + 1 + i, term, payload }));
  for (const entry of entries) leading.uncommittedBytes += entryBytes(entry);
  appendToLog(server, entries);
  if (payloads.some(({ kind }) => kind === 'configuration')) {
    trackPeers(server, leading);
    // The quorum may have shrunk, and pending reads may be waiting for peers that no longer get heartbeats.
    confirmReads(server);
  }
  replicate(server, leading);
  return log.lastIndex;
}

/** Tracks progress for every peer in a configuration that is active or could become active. */
export function trackPeers(server: Server, leading: LeaderState): void {
  const { configurations, commit, id, log } = server;
  for (const configuration of configurations.inPlay(commit))
    for (const peer of peersOf(configuration, id))
      if (!leading.peers.has(peer)) leading.peers.set(peer, createProgress(log.lastIndex + 1));
}
