/** Leader: sends a snapshot to a peer whose next entry is compacted (Raft §7). */
import { invariant } from './invariant.ts';
import { recordAck, becomeReplicate, becomeSnapshot, type PeerProgress } from './progress.ts';
import { emit, type Server } from './server.ts';
import type { MessageOf, NodeId } from './types.ts';

/** Bounds of the chunk retransmission timeout, in heartbeats. */
const MIN_HEARTBEATS = 4;
const MAX_HEARTBEATS = 64;

/**
 * The next retransmission timeout, given a last wait of `ticks`. As in TCP, it follows the round-trip time
 * and doubles on expiry (RFC 6298 §5.5). Otherwise copies of a slow chunk would saturate the link.
 */
const nextTimeout = ({ options: { heartbeatTicks } }: Server, ticks: number): number =>
  Math.min(Math.max(2 * ticks, MIN_HEARTBEATS * heartbeatTicks), MAX_HEARTBEATS * heartbeatTicks);

export function startSnapshotTransfer(server: Server, to: NodeId, peer: PeerProgress): void {
  const { snapshot } = server.log;
  invariant(snapshot !== null, 'log was compacted without a snapshot');
  becomeSnapshot(peer, snapshot, nextTimeout(server, 0));
  sendChunk(server, to, peer);
}

export function tickSnapshotTransfer(server: Server, to: NodeId, peer: PeerProgress): void {
  const { transfer } = peer;
  if (transfer === null) return;
  transfer.quietTicks += 1;
  const reachable = peer.silentTicks < server.options.electionTicks;
  if (!reachable || transfer.quietTicks < transfer.timeoutTicks) return;
  transfer.timeoutTicks = nextTimeout(server, transfer.timeoutTicks);
  transfer.wasResent = true;
  sendChunk(server, to, peer);
}

/** Restarts transfers with the new snapshot, since the old file may be deleted. */
export function restartSnapshotTransfers(server: Server): void {
  for (const [to, peer] of server.leading?.peers ?? [])
    if (peer.state === 'snapshot') startSnapshotTransfer(server, to, peer);
}

/** @returns whether the peer has installed the snapshot and needs entries again */
export function onSnapshotReply(
  server: Server,
  from: NodeId,
  peer: PeerProgress,
  { index, offset, installed }: MessageOf<'snapshotReply'>,
): boolean {
  if (installed) {
    recordAck(peer, index);
    if (peer.state === 'snapshot') becomeReplicate(peer);
    return true;
  }
  const { transfer } = peer;
  // Ignore duplicate replies: sending a chunk for each would permanently double the stream.
  if (transfer === null || transfer.snapshot.index !== index || transfer.offset === offset) return false;
  // Karn's algorithm (RFC 6298 §3): the round-trip time of a resent chunk is ambiguous.
  if (!transfer.wasResent) transfer.timeoutTicks = nextTimeout(server, transfer.quietTicks);
  transfer.wasResent = false;
  transfer.offset = offset;
  sendChunk(server, from, peer);
  return false;
}

function sendChunk(server: Server, to: NodeId, { transfer }: PeerProgress): void {
  if (transfer === null) return;
  transfer.quietTicks = 0;
  const { snapshot, offset } = transfer;
  emit(server, { type: 'sendSnapshotChunk', to, term: server.term, snapshot, offset });
}
