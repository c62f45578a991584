/** Tells the peers how this replica is (`news.ts` says when), and keeps what they tell of themselves. */
import { RULES_VERSION } from '../../shared/domain/versions.ts';
import type { NodeId } from '../raft/types.ts';
import { ClockWatch } from './clock-watch.ts';
import { News } from './news.ts';
import type { Clock } from './stamps.ts';
import type { PeerStatus } from './status.ts';
import type { Of } from './wire.ts';

export type StatusExchangeOptions = Readonly<{
  links: Readonly<{
    send: (to: NodeId, message: Of<'status'>) => void;
    connected: () => ReadonlySet<NodeId>;
  }>;
  clock: Pick<Clock, 'wall' | 'monotonic'>;
  /** How this replica is now. */
  own: () => Pick<PeerStatus, 'applied' | 'last' | 'damaged'>;
}>;

export class StatusExchange {
  readonly #options: StatusExchangeOptions;
  readonly #clockWatch: ClockWatch;
  readonly #news = new News();
  readonly #peers = new Map<NodeId, PeerStatus>();
  readonly #knownRules = new Map<NodeId, number>();

  constructor(options: StatusExchangeOptions) {
    this.#options = options;
    this.#clockWatch = new ClockWatch(options.clock);
  }

  /** What each connected peer last said of itself. */
  get peers(): ReadonlyMap<NodeId, PeerStatus> {
    return this.#peers;
  }

  /** The newest rules that each peer's program knows. Kept when a peer goes: it does not forget what it knows. */
  get knownRules(): ReadonlyMap<NodeId, number> {
    return this.#knownRules;
  }

  /** Every `timing.status`: tells what is new, and asks those of whom it has not heard. */
  beat(): void {
    const { links } = this.#options;
    if (this.#clockWatch.wasSet()) this.#forgetClocks();
    const message = this.#message();
    if (!this.#news.isDue({ ...message, wall: null })) return;
    for (const peer of links.connected()) {
      const isKnown = typeof this.#peers.get(peer)?.clockAheadMs === 'number';
      links.send(peer, isKnown ? message : { ...message, asks: true });
    }
  }

  heard(peer: NodeId, { applied, last, damaged, rules, wall, asks }: Of<'status'>): void {
    const { links, clock } = this.#options;
    if (asks === true) links.send(peer, this.#message());
    const clockAheadMs = wall === null ? null : wall - clock.wall();
    this.#peers.set(peer, { applied, last, damaged, rules, clockAheadMs });
    this.#knownRules.set(peer, rules);
  }

  up(): void {
    this.#news.forget();
  }

  down(peer: NodeId): void {
    this.#peers.delete(peer);
  }

  #message(): Of<'status'> {
    const { own, clock } = this.#options;
    return { type: 'status', ...own(), rules: RULES_VERSION, wall: clock.wall() };
  }

  #forgetClocks(): void {
    this.#news.forget();
    for (const [peer, said] of this.#peers) this.#peers.set(peer, { ...said, clockAheadMs: null });
  }
}
