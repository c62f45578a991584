/**
 * Leader: limits compaction while a follower catches up (dissertation §5.1 leaves this open). Otherwise a
 * follower on a slow link could never catch up under load: each snapshot would be replaced before it arrived,
 * or the entries after it dropped before they were sent. The driver therefore postpones the next snapshot
 * while one is being sent, and the log retains the entries the follower needs. Both are bounded by
 * `catchUpBytes`.
 */
import type { PeerProgress } from './progress.ts';
import type { Server } from './server.ts';
import type { Index } from './types.ts';

/**
 * Nothing is retained for a peer silent for this many election timeouts. On a saturated link, replies are
 * seconds apart.
 */
const SILENT_TIMEOUTS = 10;

/** Whether the latest snapshot is being sent to a responsive peer. */
export const isSendingSnapshot = (server: Server): boolean => responsivePeers(server, 'snapshot').length > 0;

/** Highest index that can be dropped from memory, given a snapshot up to `covered`. */
export function compactionIndex(server: Server, covered: Index): Index {
  const { log, options } = server;
  const usual = log.tailStart(covered, {
    entries: options.keepBehindSnapshot,
    bytes: options.keepBehindSnapshotBytes,
  });
  const matches = responsivePeers(server, 'replicate')
    // A follower with an apply backlog is better served by a snapshot.
    .filter(({ behind, match }) => !behind && match >= log.baseIndex)
    .map(({ match }) => match);
  const entries = covered - Math.min(covered, ...matches);
  const farthest = log.tailStart(covered, { entries, bytes: options.catchUpBytes });
  return Math.min(usual, ...matches.filter((match) => match >= farthest));
}

function responsivePeers(
  { leading, options }: Server,
  wanted: PeerProgress['state'],
): readonly PeerProgress[] {
  return [...(leading?.peers.values() ?? [])].filter(
    ({ state, silentTicks }) => state === wanted && silentTicks < SILENT_TIMEOUTS * options.electionTicks,
  );
}
