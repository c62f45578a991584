/** Sends this replica's status to its peers and stores theirs. */
import type { Index, NodeId } from '../../raft/types.ts';
import { ClockJumpDetector } from './clock-jump-detector.ts';
import type { Clock } from '../timestamper.ts';
import type { PeerStatus } from './status.ts';
import type { WireMessageOf } from '../wire.ts';

/** Backlog above which a connection is congested. A small backlog is normal. */
const CONGESTED_BYTES = 64 * 1024;
/** Status intervals after which a peer should have reported applying a committed entry. */
const OVERDUE_INTERVALS = 3;

export type StatusExchangeOptions = Readonly<{
  transport: Readonly<{
    send: (to: NodeId, message: WireMessageOf<'status'>) => void;
    connected: () => ReadonlySet<NodeId>;
    backlogs: () => ReadonlyMap<NodeId, number>;
  }>;
  clock: Pick<Clock, 'wall' | 'monotonic'>;
  /** This replica's current status. */
  own: () => Pick<PeerStatus, 'applied' | 'last' | 'damaged' | 'forked' | 'stalled'>;
  /** This replica's commit index. */
  commit: () => Index;
  /** Whether a rollback keeps this peer from forming a majority with this replica. */
  isExcluded?: (peer: NodeId) => boolean;
}>;

export class StatusExchange {
  readonly #options: StatusExchangeOptions;
  readonly #clockJumps: ClockJumpDetector;
  readonly #throttle = new StatusThrottle();
  readonly #peers = new Map<NodeId, PeerStatus>();
  /** Each peer's wall clock minus the local monotonic clock, which stays valid when the local wall clock jumps. */
  readonly #clockOffsets = new Map<NodeId, number>();
  /** Peers that get the next status even if it is unchanged. */
  readonly #pendingPeers = new Set<NodeId>();
  /** The commit index at recent intervals, oldest first. */
  readonly #commits: Index[] = [];

  constructor(options: StatusExchangeOptions) {
    this.#options = options;
    this.#clockJumps = new ClockJumpDetector(options.clock);
  }

  /** The last status of each connected peer. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#peers;
  }

  /** What the connected peers' clocks show now, in epoch ms. */
  peerClocks(): ReadonlyMap<NodeId, number> {
    const now = this.#options.clock.monotonic();
    return new Map(Array.from(this.#clockOffsets, ([peer, offset]) => [peer, now + offset]));
  }

  /** Connected peers that are not forked. They can confirm a leader, which is enough for reads. */
  followers(): ReadonlySet<NodeId> {
    return this.#without('forked', this.#options.transport.connected());
  }

  /** Followers whose disks are not stalled. They can acknowledge writes. */
  healthyPeers(): ReadonlySet<NodeId> {
    return this.#without('stalled', this.followers());
  }

  /**
   * Call every `timing.status` ms. Sends a changed status to all peers and an unchanged one only to pending
   * peers. Requests a reply if a peer's clock offset is unknown.
   */
  sendDue(): void {
    if (this.#clockJumps.hasJumped()) this.#resetClockOffsets();
    this.#updateOverdueLag();
    const message = this.#message();
    const isDue = this.#throttle.isDue({ ...message, wall: 0 });
    const peers = isDue ? this.#options.transport.connected() : this.#pendingPeers;
    if (peers.size === 0) return;
    const isKnown = (peer: NodeId) => typeof this.#peers.get(peer)?.clockAheadMs === 'number';
    this.#send([...peers], (peer) => (isKnown(peer) ? message : { ...message, wantsReply: true }));
  }

  receive(
    peer: NodeId,
    { applied, last, damaged, forked, stalled, wall, wantsReply }: WireMessageOf<'status'>,
  ): void {
    const clockAheadMs = wall - this.#options.clock.wall();
    const lag = Math.max(0, this.#options.commit() - applied);
    this.#peers.set(peer, { applied, last, lag, damaged, forked, stalled, clockAheadMs });
    this.#clockOffsets.set(peer, wall - this.#options.clock.monotonic());
    if (wantsReply === true) this.#send([peer], () => this.#message());
  }

  onPeerUp(peer: NodeId): void {
    this.#pendingPeers.add(peer);
  }

  onPeerDown(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#clockOffsets.delete(peer);
    this.#pendingPeers.delete(peer);
  }

  #without(flag: 'forked' | 'stalled', peers: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const isHealthy = (peer: NodeId) =>
      this.#peers.get(peer)?.[flag] !== true && this.#options.isExcluded?.(peer) !== true;
    // Runs for every write, so avoid allocating while all peers are healthy.
    for (const peer of peers) if (!isHealthy(peer)) return new Set([...peers].filter(isHealthy));
    return peers;
  }

  #send(peers: readonly NodeId[], messageFor: (peer: NodeId) => WireMessageOf<'status'>): void {
    const { transport } = this.#options;
    const backlogs = transport.backlogs();
    for (const peer of peers) {
      transport.send(peer, messageFor(peer));
      // Resend if congestion may have dropped the message or the peer has not replied yet.
      const isCongested = (backlogs.get(peer) ?? 0) > CONGESTED_BYTES;
      if (isCongested || !this.#peers.has(peer)) this.#pendingPeers.add(peer);
      else this.#pendingPeers.delete(peer);
    }
  }

  #message(): WireMessageOf<'status'> {
    const { own, clock } = this.#options;
    return { type: 'status', ...own(), wall: clock.wall() };
  }

  /** Updates the lag of silent peers: one that has stopped applying sends no new status. */
  #updateOverdueLag(): void {
    if (this.#commits.push(this.#options.commit()) <= OVERDUE_INTERVALS) return;
    const due = this.#commits.shift() ?? 0;
    this.#peers.forEach((status, peer) => {
      if (due - status.applied > status.lag) this.#peers.set(peer, { ...status, lag: due - status.applied });
    });
  }

  #resetClockOffsets(): void {
    this.#throttle.reset();
    for (const [peer, status] of this.#peers) this.#peers.set(peer, { ...status, clockAheadMs: null });
  }
}

/**
 * An unchanged status is resent after this many calls, to cover message loss and clock drift. Kept rare
 * because it wakes every peer.
 */
const RESEND_EVERY = 120;

/** Decides when to send this replica's status to peers: on every change, and occasionally otherwise. */
export class StatusThrottle {
  #lastSent: string | null = null;
  #skipped = 0;

  /** @param status the status to send, without fields that change over time */
  isDue(status: object): boolean {
    const text = JSON.stringify(status);
    if (text === this.#lastSent && ++this.#skipped < RESEND_EVERY) return false;
    this.#lastSent = text;
    this.#skipped = 0;
    return true;
  }

  /** Forces the next send, for example after a clock jump. */
  reset(): void {
    this.#lastSent = null;
  }
}
