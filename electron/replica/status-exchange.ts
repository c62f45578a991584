/** Sends this replica's status to its peers and stores theirs. */
import { RULES_VERSION } from '../../shared/domain/versions.ts';
import type { Index, NodeId } from '../raft/types.ts';
import { ClockWatch } from './clock-watch.ts';
import { News } from './news.ts';
import type { Clock } from './stamps.ts';
import type { PeerStatus } from './status.ts';
import type { Of } from './wire.ts';

/** Backlog above which a connection is congested. A small backlog is normal. */
const CONGESTED_BYTES = 64 * 1024;
/** Status intervals after which a peer should have reported applying a committed entry. */
const OVERDUE_BEATS = 3;

export type StatusExchangeOptions = Readonly<{
  links: Readonly<{
    send: (to: NodeId, message: Of<'status'>) => void;
    connected: () => ReadonlySet<NodeId>;
    backlogs: () => ReadonlyMap<NodeId, number>;
  }>;
  clock: Pick<Clock, 'wall' | 'monotonic'>;
  /** This replica's current status. */
  own: () => Pick<PeerStatus, 'applied' | 'last' | 'damaged' | 'forked' | 'stalled'>;
  /** This replica's commit index. */
  commit: () => Index;
}>;

export class StatusExchange {
  readonly #options: StatusExchangeOptions;
  readonly #clockWatch: ClockWatch;
  readonly #news = new News();
  readonly #peers = new Map<NodeId, PeerStatus>();
  readonly #knownRules = new Map<NodeId, number>();
  /** Peers that get the next status even if it is unchanged. */
  readonly #owed = new Set<NodeId>();
  /** The commit index at recent intervals, oldest first. */
  readonly #commits: Index[] = [];

  constructor(options: StatusExchangeOptions) {
    this.#options = options;
    this.#clockWatch = new ClockWatch(options.clock);
  }

  /** The last status of each connected peer. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#peers;
  }

  /** Connected peers that are not forked. They can confirm a leader, which is enough for reads. */
  followers(): ReadonlySet<NodeId> {
    return this.#without('forked', this.#options.links.connected());
  }

  /** Followers whose disks are not stalled. They can acknowledge writes. */
  helpers(): ReadonlySet<NodeId> {
    return this.#without('stalled', this.followers());
  }

  /** The highest rules version each peer supports. Kept after a disconnect. */
  get knownRules(): ReadonlyMap<NodeId, number> {
    return this.#knownRules;
  }

  /**
   * Call every `timing.status` ms. Sends a changed status to all peers and an unchanged one only to pending
   * peers. Requests a reply if a peer's clock offset is unknown.
   */
  beat(): void {
    if (this.#clockWatch.wasSet()) this.#forgetClocks();
    this.#countOverdue();
    const message = this.#message();
    const isDue = this.#news.isDue({ ...message, wall: 0 });
    const peers = isDue ? this.#options.links.connected() : this.#owed;
    if (peers.size === 0) return;
    const isKnown = (peer: NodeId) => typeof this.#peers.get(peer)?.clockAheadMs === 'number';
    this.#tell([...peers], (peer) => (isKnown(peer) ? message : { ...message, asks: true }));
  }

  heard(peer: NodeId, { applied, last, damaged, forked, stalled, rules, wall, asks }: Of<'status'>): void {
    const clockAheadMs = wall - this.#options.clock.wall();
    const lag = Math.max(0, this.#options.commit() - applied);
    this.#peers.set(peer, { applied, last, lag, damaged, forked, stalled, rules, clockAheadMs });
    this.#knownRules.set(peer, rules);
    if (asks === true) this.#tell([peer], () => this.#message());
  }

  up(peer: NodeId): void {
    this.#owed.add(peer);
  }

  down(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#owed.delete(peer);
  }

  #without(trouble: 'forked' | 'stalled', peers: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const isWell = (peer: NodeId) => this.#peers.get(peer)?.[trouble] !== true;
    // Runs for every write, so avoid allocating while all peers are healthy.
    for (const peer of peers) if (!isWell(peer)) return new Set([...peers].filter(isWell));
    return peers;
  }

  #tell(peers: readonly NodeId[], messageFor: (peer: NodeId) => Of<'status'>): void {
    const { links } = this.#options;
    const backlogs = links.backlogs();
    for (const peer of peers) {
      links.send(peer, messageFor(peer));
      // Resend if congestion may have dropped the message or the peer has not replied yet.
      const isCongested = (backlogs.get(peer) ?? 0) > CONGESTED_BYTES;
      if (isCongested || !this.#peers.has(peer)) this.#owed.add(peer);
      else this.#owed.delete(peer);
    }
  }

  #message(): Of<'status'> {
    const { own, clock } = this.#options;
    return { type: 'status', ...own(), rules: RULES_VERSION, wall: clock.wall() };
  }

  /** Updates the lag of silent peers: one that has stopped applying sends no new status. */
  #countOverdue(): void {
    if (this.#commits.push(this.#options.commit()) <= OVERDUE_BEATS) return;
    const due = this.#commits.shift() ?? 0;
    this.#peers.forEach((said, peer) => {
      if (due - said.applied > said.lag) this.#peers.set(peer, { ...said, lag: due - said.applied });
    });
  }

  #forgetClocks(): void {
    this.#news.forget();
    for (const [peer, said] of this.#peers) this.#peers.set(peer, { ...said, clockAheadMs: null });
  }
}
