/** Tracks the addresses of this node and its peers, using mDNS, the log, user input and dial-back checks. */
import { once } from 'node:events';
import type { HealthWarning } from '#shared/contract/health.ts';
import type { Discovery } from '../discovery/types.ts';
import type { TlsTransport } from '../transport/tls-transport.ts';
import type { Address, Peer } from '../transport/types.ts';
import { isReachable } from '../membership/dial-back.ts';
import type { NodeIdentity } from '../membership/identity/key-store.ts';
import { AddressBook } from '../membership/address-book.ts';
import { findMember } from '../membership/roster/roster.ts';
import type { SendControlMessage } from '../membership/control-messages.ts';
import type { Roster, RosterAnswer, RosterCommand } from '../membership/roster/types.ts';
import { LostAddressTracker, isLoopback } from '../../platform/own-addresses.ts';
import { operatingSystem } from '../../platform/operating-system.ts';
import type { BootstrapRecord } from '../replica/state-machine/envelope.ts';
import type { Replica } from '../replica/replica.ts';
import type { WireMessage } from '../replica/wire.ts';
import type { Author } from '#shared/domain/access/permissions.ts';

/** How often to check that the roster has this node's current addresses. */
const REGISTER_INTERVAL_MS = 2_000;
/** Retry interval for unreachable peers, whose firewall may have been opened. */
const DIAL_BACK_MS = 10_000;
/** Covers one dial in flight, the backoff after it and one more dial. */
const FIND_MS = 5_000;

export type PeerLocatorOptions = Readonly<{
  bootstrap: BootstrapRecord;
  identity: NodeIdentity;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  /** `addressesOf` returns the addresses that peers can dial for a listen address, best first. */
  network: Readonly<{ addressesOf: (bound: Address) => readonly Address[] }>;
  http: Address | null;
  /** The current roster: from the log, or from the join response until then. */
  roster: () => Roster;
  replica: Pick<Replica, 'peers'>;
  transport: Pick<TlsTransport<WireMessage>, 'connected' | 'prefer' | 'addressLost'>;
  /** Commits a roster command. Rejects with Unavailable or UnknownOutcome. */
  submit: (command: RosterCommand, author?: Author) => Promise<RosterAnswer>;
}>;

export class PeerLocator {
  readonly #options: PeerLocatorOptions;
  readonly #send: SendControlMessage;
  readonly #node: string;
  readonly #addressBook = new AddressBook();
  readonly #lostAddresses = new LostAddressTracker();
  /** Whether each peer could dial this node back. */
  readonly #dialBackResults = new Map<string, boolean>();
  /** Time of the last failed dial-back to each peer. */
  readonly #dialBackFailedAt = new Map<string, number>();
  /** Emits an event named after a peer's ID when it connects. */
  readonly #connections = new EventTarget();
  /** Set once a user supplies an address, which suggests that peers cannot discover each other either. */
  #shouldIntroduce = false;
  #bound: Address | null = null;
  #cachedAddresses: readonly Address[] = [];
  #unwatchDiscovery: (() => void) | null = null;
  #registering = false;
  #checkedAt = -Infinity;

  constructor(options: PeerLocatorOptions, send: SendControlMessage) {
    this.#options = options;
    this.#send = send;
    this.#node = options.identity.node;
  }

  get isStarted(): boolean {
    return this.#bound !== null;
  }

  /** The other members and where to dial them. */
  peers(): readonly Peer[] {
    const { members } = this.#options.roster();
    return this.#addressBook.peers(members.filter(({ id }) => id !== this.#node).map(({ id }) => id));
  }

  /** Whether `host` is a known address of a member. */
  isMemberHost(host: string): boolean {
    return this.#addressBook.isMembersHost(host);
  }

  /** Addresses at which peers can dial this node. Empty before `start`. */
  ownAddresses(): readonly Address[] {
    return this.#bound === null ? [] : this.#options.network.addressesOf(this.#bound);
  }

  /** The last polled value of `ownAddresses`. */
  get cachedAddresses(): readonly Address[] {
    return this.#cachedAddresses;
  }

  /** @param bound the transport's listen address */
  start(bound: Address): void {
    this.#bound = bound;
    this.#refreshOwnAddresses();
    const { discovery } = this.#options;
    if (discovery === null) return;
    this.#announce();
    this.#unwatchDiscovery = discovery.watch(() => this.#onDiscovery());
    this.#onDiscovery();
  }

  stop(): void {
    this.#unwatchDiscovery?.();
    this.#unwatchDiscovery = null;
    this.#options.discovery?.announce(null);
  }

  /** Refreshes peer addresses and this node's announced name. */
  rosterChanged(): void {
    this.#addressBook.replace(
      'roster',
      this.#options.roster().members.map(({ id, addresses }) => [id, addresses] as const),
    );
    if (this.isStarted) this.#announce();
  }

  /** Records a connected peer's listen address and reports back whether it can be dialled. */
  connected(peer: string, address: Address): void {
    this.#addressBook.set('connected', peer, address);
    if (this.#shouldIntroduce) this.#introduce(peer);
    this.#connections.dispatchEvent(new Event(peer));
    if (!isLoopback(address.host)) void this.#dialBack(peer);
  }

  /**
   * Dials a member at a user-supplied address and keeps trying it. Needs no majority, so it can recover a
   * shop in which every node has moved and multicast is blocked.
   * @returns whether the peer connected within a few seconds
   */
  async find(peer: string, address: Address): Promise<boolean> {
    const { transport } = this.#options;
    this.#shouldIntroduce = true;
    // Even if connected: a connection to a stale address takes seconds to time out.
    this.preferAddress(peer, address);
    if (transport.connected().has(peer)) return true;
    // Rejects only on timeout.
    await once(this.#connections, peer, { signal: AbortSignal.timeout(FIND_MS) }).catch(() => undefined);
    return transport.connected().has(peer);
  }

  /** Makes `address` the next one dialled for this member. */
  preferAddress(peer: string, address: Address): void {
    if (findMember(this.#options.roster(), peer) === null) return;
    this.#addressBook.set('reported', peer, address);
    this.#options.transport.prefer(peer, address);
  }

  /** Records the result of a peer's dial-back. */
  onDialBackResult(peer: string, reached: boolean): void {
    this.#dialBackResults.set(peer, reached);
  }

  /** Warns if every dial-back to this node has failed. */
  warnings(): readonly HealthWarning[] {
    const results = [...this.#dialBackResults.values()];
    if (results.length === 0 || results.includes(true)) return [];
    return [{ code: 'unreachable', port: this.#bound?.port ?? 0, system: operatingSystem() }];
  }

  /** Commits this node's boot and addresses to the roster if they have changed. Call often; never rejects. */
  async register(): Promise<void> {
    if (performance.now() - this.#checkedAt < REGISTER_INTERVAL_MS) return;
    const { roster, identity, http, submit } = this.#options;
    const known = findMember(roster(), this.#node);
    if (known === null) return;
    this.#checkedAt = performance.now();
    const addresses = this.#refreshOwnAddresses();
    this.#retryDialBacks();
    const boot = { counter: identity.boot.counter, nonce: identity.boot.nonce };
    const isKnown =
      known.boot?.counter === boot.counter &&
      known.boot.nonce === boot.nonce &&
      JSON.stringify([known.addresses, known.http]) === JSON.stringify([addresses, http]);
    if (isKnown || this.#registering) return;
    this.#registering = true;
    try {
      await submit({ type: 'roster.register', id: this.#node, boot, addresses, http });
    } catch {
      // No majority. The next call retries.
    } finally {
      this.#registering = false;
    }
  }

  /**
   * Sends a peer the addresses of other members. The log cannot, since it reaches only nodes connected to a
   * leader.
   */
  #introduce(peer: string): void {
    const { transport } = this.#options;
    for (const member of transport.connected()) {
      const [address] = member === peer ? [] : this.#addressBook.get('connected', member);
      if (address !== undefined) this.#send(peer, { type: 'introduction', member, address });
    }
  }

  #refreshOwnAddresses(): readonly Address[] {
    this.#cachedAddresses = this.ownAddresses();
    this.#addressBook.setOwnAddresses(this.#cachedAddresses);
    for (const host of this.#lostAddresses.update(this.#cachedAddresses))
      this.#options.transport.addressLost(host);
    return this.#cachedAddresses;
  }

  async #dialBack(peer: string): Promise<void> {
    this.#dialBackFailedAt.delete(peer);
    const known = this.#addressBook.peers([peer]).flatMap(({ addresses }) => addresses);
    const reached = await isReachable(known, this.#bound?.port ?? 0);
    if (!reached) this.#dialBackFailedAt.set(peer, performance.now());
    this.#send(peer, { type: 'dialBack', reached });
  }

  #retryDialBacks(): void {
    for (const [peer, at] of this.#dialBackFailedAt) {
      if (performance.now() - at < DIAL_BACK_MS) continue;
      if (this.#options.replica.peers.has(peer)) void this.#dialBack(peer);
      else this.#dialBackFailedAt.delete(peer);
    }
  }

  #announce(): void {
    const { discovery, bootstrap, roster } = this.#options;
    const { clusterId, shop } = bootstrap;
    const name = findMember(roster(), this.#node)?.name ?? this.#node;
    discovery?.announce({ clusterId, shop, node: this.#node, name, port: this.#bound?.port ?? 0 });
  }

  #onDiscovery(): void {
    const { discovery, bootstrap } = this.#options;
    const shopPeers = (discovery?.peers() ?? []).filter(({ clusterId }) => clusterId === bootstrap.clusterId);
    this.#addressBook.replace(
      'seen',
      shopPeers.map(({ node, hosts, port }) => [node, hosts.map((host) => ({ host, port }))] as const),
    );
  }
}
