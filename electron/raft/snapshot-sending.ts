/** Leader: sends a snapshot to a peer whose next entry is compacted (Raft §7). */
import { invariant } from './invariant.ts';
import { acknowledged, becomeReplicate, becomeSnapshot, type PeerProgress } from './progress.ts';
import { say, type Server } from './server.ts';
import type { MessageOf, NodeId } from './types.ts';

/** Bounds of the chunk retransmission timeout, in heartbeats. */
const [MIN_HEARTBEATS, MAX_HEARTBEATS] = [4, 64];

/**
 * The next retransmission timeout, given a last wait of `ticks`. As in TCP, it follows the round-trip time
 * and doubles on expiry (RFC 6298 §5.5). Otherwise copies of a slow chunk would saturate the link.
 */
const timeoutAfter = ({ options: { heartbeatTicks } }: Server, ticks: number): number =>
  Math.min(Math.max(2 * ticks, MIN_HEARTBEATS * heartbeatTicks), MAX_HEARTBEATS * heartbeatTicks);

export function startTransfer(server: Server, to: NodeId, peer: PeerProgress): void {
  const { snapshot } = server.log;
  invariant(snapshot !== null, 'log was compacted without a snapshot');
  becomeSnapshot(peer, snapshot, timeoutAfter(server, 0));
  sendChunk(server, to, peer);
}

export function tickTransfer(server: Server, to: NodeId, peer: PeerProgress): void {
  const { transfer } = peer;
  if (transfer === null) return;
  transfer.quietTicks += 1;
  const reachable = peer.silentTicks < server.options.electionTicks;
  if (!reachable || transfer.quietTicks < transfer.timeoutTicks) return;
  transfer.timeoutTicks = timeoutAfter(server, transfer.timeoutTicks);
  transfer.isRepeated = true;
  sendChunk(server, to, peer);
}

/** Restarts transfers with the new snapshot, since the old file may be deleted. */
export function restartTransfers(server: Server): void {
  for (const [to, peer] of server.leading?.peers ?? [])
    if (peer.state === 'snapshot') startTransfer(server, to, peer);
}

/** @returns whether the peer has installed the snapshot and needs entries again */
export function onSnapshotReply(
  server: Server,
  from: NodeId,
  peer: PeerProgress,
  { index, offset, installed }: MessageOf<'snapshotReply'>,
): boolean {
  if (installed) {
    acknowledged(peer, index);
    if (peer.state === 'snapshot') becomeReplicate(peer);
    return true;
  }
  const { transfer } = peer;
  // Ignore duplicate replies: sending a chunk for each would permanently double the stream.
  if (transfer === null || transfer.snapshot.index !== index || transfer.offset === offset) return false;
  // Karn's algorithm (RFC 6298 §3): the round-trip time of a resent chunk is ambiguous.
  if (!transfer.isRepeated) transfer.timeoutTicks = timeoutAfter(server, transfer.quietTicks);
  transfer.isRepeated = false;
  transfer.offset = offset;
  sendChunk(server, from, peer);
  return false;
}

function sendChunk(server: Server, to: NodeId, { transfer }: PeerProgress): void {
  if (transfer === null) return;
  transfer.quietTicks = 0;
  const { snapshot, offset } = transfer;
  say(server, { type: 'sendSnapshotChunk', to, term: server.term, snapshot, offset });
}
