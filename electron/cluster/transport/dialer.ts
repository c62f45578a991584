/** Schedules dial attempts to disconnected peers: immediately at first, then with exponential backoff. */
import type { NodeId } from '../raft/types.ts';
import type { Address, Peer } from './types.ts';

export type DialerOptions = Readonly<{
  peers: () => readonly Peer[];
  connected: (peer: NodeId) => boolean;
  /** Starts an attempt. The caller must call `ended` when it fails or its connection closes. */
  dial: (peer: NodeId, address: Address) => void;
  /** Backoff after all addresses have failed. Doubles up to `maxMs`, with jitter between 50% and 100%. */
  minMs: number;
  maxMs: number;
  /** Uniform in [0, 1). */
  random: () => number;
}>;

export class Dialer {
  readonly #options: DialerOptions;
  /** Rounds over the peer's addresses since it was last connected. */
  readonly #rounds = new Map<NodeId, number>();
  /** Index of the next address to try. */
  readonly #nextIndex = new Map<NodeId, number>();
  /** The address to try first. */
  readonly #preferred = new Map<NodeId, Address>();
  readonly #timers = new Map<NodeId, NodeJS.Timeout>();
  readonly #dialling = new Set<NodeId>();
  #running = false;

  constructor(options: DialerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#running = true;
    this.tick();
  }

  stop(): void {
    this.#running = false;
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#timers.clear();
  }

  /**
   * Call periodically. Schedules new peers and resets the backoff of connected ones. Resetting on connect
   * instead would redial a flapping peer at full speed.
   */
  tick(): void {
    const peers = this.#options.peers();
    for (const { id } of peers) {
      if (this.#options.connected(id)) this.#rounds.delete(id);
      else this.schedule(id);
    }
    this.#prune(new Set(peers.map(({ id }) => id)));
  }

  /** Schedules a dial unless one is already scheduled or in flight. */
  schedule(id: NodeId): void {
    if (!this.#running || this.#timers.has(id) || this.#dialling.has(id)) return;
    const addresses = this.#find(id)?.addresses ?? [];
    if (addresses.length === 0) return;
    this.#timers.set(
      id,
      setTimeout(() => this.#dial(id), this.#delayFor(id, addresses.length)),
    );
  }

  /** Tries this address first, because the peer answered or was reported there. */
  prefer(id: NodeId, address: Address): void {
    this.#preferred.set(id, address);
    this.#nextIndex.set(id, 0);
  }

  /** Reports that an attempt failed or its connection closed. */
  ended(id: NodeId): void {
    this.#dialling.delete(id);
    if (!this.#options.connected(id)) this.schedule(id);
  }

  #dial(id: NodeId): void {
    this.#timers.delete(id);
    const addresses = this.#orderedAddresses(id);
    const index = (this.#nextIndex.get(id) ?? 0) % addresses.length;
    const address = addresses[index];
    if (address === undefined || this.#options.connected(id)) return;
    if (index === 0) this.#rounds.set(id, (this.#rounds.get(id) ?? 0) + 1);
    this.#nextIndex.set(id, index + 1);
    this.#dialling.add(id);
    this.#options.dial(id, address);
  }

  #find(id: NodeId): Peer | undefined {
    return this.#options.peers().find((candidate) => candidate.id === id);
  }

  #orderedAddresses(id: NodeId): readonly Address[] {
    const addresses = this.#find(id)?.addresses ?? [];
    const first = this.#preferred.get(id);
    const isFirst = ({ host, port }: Address) => host === first?.host && port === first.port;
    return [...addresses.filter(isFirst), ...addresses.filter((address) => !isFirst(address))];
  }

  #delayFor(id: NodeId, addresses: number): number {
    const { minMs, maxMs, random } = this.#options;
    const rounds = this.#rounds.get(id) ?? 0;
    const index = (this.#nextIndex.get(id) ?? 0) % addresses;
    // Within a round the next address is tried without delay.
    if (rounds === 0 || index !== 0) return minMs * random();
    return Math.min(maxMs, minMs * 2 ** Math.min(30, rounds - 1)) * (0.5 + random() / 2);
  }

  #prune(known: ReadonlySet<NodeId>): void {
    for (const map of [this.#rounds, this.#nextIndex, this.#preferred])
      for (const id of map.keys()) if (!known.has(id)) map.delete(id);
  }
}
