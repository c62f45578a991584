/**
 * Leader: what compaction spares for a follower that is catching up (dissertation §5.1 leaves that open). Behind a slow line
 * it would else never do so while writes go on: each snapshot would be replaced before it has arrived, or the entries
 * that follow it dropped before they are sent. So the driver puts off the next snapshot while one is being sent, and entries
 * stay that such a follower lacks; either up to `catchUpBytes`.
 */
import type { PeerProgress } from './progress.ts';
import type { Server } from './server.ts';
import type { Index } from './types.ts';

/** Nothing is spared for who has been silent for so many election timeouts. On a full line answers are seconds apart. */
const SILENT_TIMEOUTS = 10;

/** Whether the newest snapshot is on its way to somebody who answers. */
export const isSendingSnapshot = (server: Server): boolean => answering(server, 'snapshot').length > 0;

/** Up to which index the log may leave memory, now that a snapshot covers it up to `covered`. */
export function dispensable(server: Server, covered: Index): Index {
  const { log, options } = server;
  const usual = log.backFrom(covered, {
    entries: options.keepBehindSnapshot,
    bytes: options.keepBehindSnapshotBytes,
  });
  const matches = answering(server, 'replicate')
    // Who cannot apply what it has is better off with a snapshot.
    .filter(({ behind, match }) => !behind && match >= log.baseIndex)
    .map(({ match }) => match);
  const entries = covered - Math.min(covered, ...matches);
  const farthest = log.backFrom(covered, { entries, bytes: options.catchUpBytes });
  return Math.min(usual, ...matches.filter((match) => match >= farthest));
}

function answering({ leading, options }: Server, wanted: PeerProgress['state']): readonly PeerProgress[] {
  return [...(leading?.peers.values() ?? [])].filter(
    ({ state, silentTicks }) => state === wanted && silentTicks < SILENT_TIMEOUTS * options.electionTicks,
  );
}
