/**
 * Leader: gives up leadership if its own disk stalls. It could keep committing on the followers' disks
 * (dissertation §10.2.1), but with one copy fewer than expected, and anything waiting on its disk would hang.
 */
import { quorumIndex } from './configuration.ts';
import { mostUpToDateVoter, transferLeadership } from './leadership-transfer.ts';
import { becomeFollower } from './roles.ts';
import { configuration, type LeaderState, type Server } from './server.ts';

/** Starts a leadership transfer once a write has stalled too long, and steps down if the transfer fails. */
export function tickStalledDisk(server: Server, leading: LeaderState): void {
  const { durability, options } = server;
  const tooLong = durability.stalledTicks - options.stalledDiskTicks;
  if (tooLong < 0 || !hasQuorumWithoutSelf(server, leading)) return;
  if (tooLong >= options.electionTicks) return becomeFollower(server, server.term, null);
  if (leading.handover === null) transferLeadership(server, mostUpToDateVoter(server, leading));
}

/**
 * Whether a quorum of other voters is ahead of this disk and can elect a leader without this server, which
 * cannot persist a vote.
 */
function hasQuorumWithoutSelf(server: Server, leading: LeaderState): boolean {
  const othersIndex = quorumIndex(configuration(server), (id) => leading.peers.get(id)?.match ?? 0);
  return othersIndex > server.durability.stable;
}
