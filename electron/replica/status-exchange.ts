/** Tells the peers how this replica is (`news.ts` says when), and keeps what they tell of themselves. */
import { RULES_VERSION } from '../../shared/domain/versions.ts';
import type { Index, NodeId } from '../raft/types.ts';
import { ClockWatch } from './clock-watch.ts';
import { News } from './news.ts';
import type { Clock } from './stamps.ts';
import type { PeerStatus } from './status.ts';
import type { Of } from './wire.ts';

/** Where more waits to be sent, a link counts as congested; a little does in nearly every turn of the event loop. */
const CONGESTED_BYTES = 64 * 1024;
/** A peer tells with each beat what it has applied: after so many it is overdue with what is committed here. */
const OVERDUE_BEATS = 3;

export type StatusExchangeOptions = Readonly<{
  links: Readonly<{
    send: (to: NodeId, message: Of<'status'>) => void;
    connected: () => ReadonlySet<NodeId>;
    backlogs: () => ReadonlyMap<NodeId, number>;
  }>;
  clock: Pick<Clock, 'wall' | 'monotonic'>;
  /** How this replica is now. */
  own: () => Pick<PeerStatus, 'applied' | 'last' | 'damaged' | 'forked' | 'stalled'>;
  /** Its commit index. */
  commit: () => Index;
}>;

export class StatusExchange {
  readonly #options: StatusExchangeOptions;
  readonly #clockWatch: ClockWatch;
  readonly #news = new News();
  readonly #peers = new Map<NodeId, PeerStatus>();
  readonly #knownRules = new Map<NodeId, number>();
  /** Who is told with the next beat, whether anything is new or not. */
  readonly #owed = new Set<NodeId>();
  /** The commit index at the last beats, the oldest first. */
  readonly #commits: Index[] = [];

  constructor(options: StatusExchangeOptions) {
    this.#options = options;
    this.#clockWatch = new ClockWatch(options.clock);
  }

  /** What each connected peer last said of itself. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#peers;
  }

  /** The peers that are connected, but for those that cannot follow: they confirm a leader, which is all that a read takes. */
  followers(): ReadonlySet<NodeId> {
    return this.#without('forked', this.#options.links.connected());
  }

  /** Those of them whose disks do not hang: they help changes to be made. */
  helpers(): ReadonlySet<NodeId> {
    return this.#without('stalled', this.followers());
  }

  /** The newest rules that each peer's program knows. Kept when a peer goes: it does not forget what it knows. */
  get knownRules(): ReadonlyMap<NodeId, number> {
    return this.#knownRules;
  }

  /** Every `timing.status`: tells everybody what is new, or else those to whom it is owed. Whose clock it does not know is asked. */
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
    // Asked with every change: nothing is made as long as all is well.
    for (const peer of peers) if (!isWell(peer)) return new Set([...peers].filter(isWell));
    return peers;
  }

  #tell(peers: readonly NodeId[], messageFor: (peer: NodeId) => Of<'status'>): void {
    const { links } = this.#options;
    const backlogs = links.backlogs();
    for (const peer of peers) {
      links.send(peer, messageFor(peer));
      // A congested link may have dropped it, and the answer of one who has not been heard may get lost.
      const isCongested = (backlogs.get(peer) ?? 0) > CONGESTED_BYTES;
      if (isCongested || !this.#peers.has(peer)) this.#owed.add(peer);
      else this.#owed.delete(peer);
    }
  }

  #message(): Of<'status'> {
    const { own, clock } = this.#options;
    return { type: 'status', ...own(), rules: RULES_VERSION, wall: clock.wall() };
  }

  /** Who has stopped applying has nothing new to tell. */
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
