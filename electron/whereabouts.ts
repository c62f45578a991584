/** Tracks the addresses of this node and its peers, using mDNS, the log, user input and dial-back checks. */
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import type { Finding } from '../shared/contract/health.ts';
import type { Discovery } from './discovery/types.ts';
import type { TlsLinks } from './links/tls.ts';
import type { Address, Peer } from './links/types.ts';
import { reaches } from './membership/dial-back.ts';
import type { NodeIdentity } from './membership/identity/key-store.ts';
import { PeerBook } from './membership/peer-book.ts';
import { memberOf } from './membership/roster/roster.ts';
import type { Roster, RosterAnswer, RosterCommand } from './membership/roster/types.ts';
import { AddressLosses, isLoopback, ownAddresses } from './own-addresses.ts';
import type { Founding } from './replica/envelope.ts';
import type { Replica } from './replica/replica.ts';
import type { WireMessage } from './replica/wire.ts';

/** How often to check that the roster has this node's current addresses. */
const ARRIVE_MS = 2_000;
/** Retry interval for unreachable peers, whose firewall may have been opened. */
const DIAL_BACK_MS = 10_000;
/** Covers one dial in flight, the backoff after it and one more dial. */
const FIND_MS = 5_000;

export type WhereaboutsOptions = Readonly<{
  founding: Founding;
  identity: NodeIdentity;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  http: Address | null;
  /** The current roster: from the log, or from the join response until then. */
  roster: () => Roster;
  replica: Pick<Replica, 'tell' | 'peers'>;
  links: Pick<TlsLinks<WireMessage>, 'connected' | 'prefer' | 'addressLost'>;
  /** Commits a roster command. Rejects with Unavailable or UnknownOutcome. */
  submit: (command: RosterCommand, operator?: string) => Promise<RosterAnswer>;
  /** Called if this node was removed or is a clone. It must stop. */
  ended: (why: 'removed' | 'copy') => void;
}>;

export class Whereabouts {
  readonly #options: WhereaboutsOptions;
  readonly #node: string;
  readonly #book = new PeerBook();
  readonly #losses = new AddressLosses();
  /** Whether each peer could dial this node back. */
  readonly #reached = new Map<string, boolean>();
  /** Time of the last failed dial-back to each peer. */
  readonly #unreached = new Map<string, number>();
  /** Emits an event named after a peer's ID when it connects. */
  readonly #linked = new EventTarget();
  /** Set once a user supplies an address, which suggests that peers cannot discover each other either. */
  #introduces = false;
  #bound: Address | null = null;
  #lately: readonly Address[] = [];
  #stopLooking: (() => void) | null = null;
  #arriving = false;
  #lookedAt = -Infinity;

  constructor(options: WhereaboutsOptions) {
    this.#options = options;
    this.#node = options.identity.node;
  }

  get isStarted(): boolean {
    return this.#bound !== null;
  }

  /** The other members and where to dial them. */
  peers(): readonly Peer[] {
    const { members } = this.#options.roster();
    return this.#book.peers(members.filter(({ id }) => id !== this.#node).map(({ id }) => id));
  }

  /** Whether `host` is a known address of a member. */
  isMembersHost(host: string): boolean {
    return this.#book.isMembersHost(host);
  }

  /** Addresses at which peers can dial this node. Empty before `start`. */
  own(): readonly Address[] {
    return this.#bound === null ? [] : ownAddresses(this.#bound, networkInterfaces());
  }

  /** The last polled value of `own`. */
  get lately(): readonly Address[] {
    return this.#lately;
  }

  /** @param bound the transport's listen address */
  start(bound: Address): void {
    this.#bound = bound;
    this.#noteOwn();
    const { discovery } = this.#options;
    if (discovery === null) return;
    this.#announce();
    this.#stopLooking = discovery.watch(() => this.#looked());
    this.#looked();
  }

  stop(): void {
    this.#stopLooking?.();
    this.#stopLooking = null;
    this.#options.discovery?.announce(null);
  }

  /** Refreshes peer addresses and this node's announced name. */
  rosterChanged(): void {
    this.#book.replace(
      'roster',
      this.#options.roster().members.map(({ id, addresses }) => [id, addresses] as const),
    );
    if (this.isStarted) this.#announce();
  }

  /** Records a connected peer's listen address and reports back whether it can be dialled. */
  connected(peer: string, address: Address): void {
    this.#book.note('connected', peer, address);
    if (this.#introduces) this.#introduce(peer);
    this.#linked.dispatchEvent(new Event(peer));
    if (!isLoopback(address.host)) void this.#dialBack(peer);
  }

  /**
   * Dials a member at a user-supplied address and keeps trying it. Needs no majority, so it can recover a
   * shop in which every node has moved and multicast is blocked.
   * @returns whether the peer connected within a few seconds
   */
  async find(peer: string, address: Address): Promise<boolean> {
    const { links } = this.#options;
    this.#introduces = true;
    // Even if connected: a connection to a stale address takes seconds to time out.
    this.tryAt(peer, address);
    if (links.connected().has(peer)) return true;
    // Rejects only on timeout.
    await once(this.#linked, peer, { signal: AbortSignal.timeout(FIND_MS) }).catch(() => undefined);
    return links.connected().has(peer);
  }

  /** Makes `address` the next one dialled for this member. */
  tryAt(peer: string, address: Address): void {
    if (memberOf(this.#options.roster(), peer) === null) return;
    this.#book.note('told', peer, address);
    this.#options.links.prefer(peer, address);
  }

  /** Records the result of a peer's dial-back. */
  dialledBack(peer: string, reached: boolean): void {
    this.#reached.set(peer, reached);
  }

  /** Warns if every dial-back to this node has failed. */
  findings(): readonly Finding[] {
    const said = [...this.#reached.values()];
    if (said.length === 0 || said.includes(true)) return [];
    return [{ code: 'unreachable', port: this.#bound?.port ?? 0 }];
  }

  /** Commits this node's boot and addresses to the roster if they have changed. Call often; never rejects. */
  async arrive(): Promise<void> {
    if (performance.now() - this.#lookedAt < ARRIVE_MS) return;
    const { roster, identity, http, submit, ended } = this.#options;
    const known = memberOf(roster(), this.#node);
    if (known === null) return;
    this.#lookedAt = performance.now();
    const addresses = this.#noteOwn();
    this.#dialBackAgain();
    const { boot } = identity;
    const isKnown =
      known.boot?.counter === boot.counter &&
      known.boot.nonce === boot.nonce &&
      JSON.stringify([known.addresses, known.http]) === JSON.stringify([addresses, http]);
    if (isKnown || this.#arriving) return;
    this.#arriving = true;
    try {
      const answer = await submit({ type: 'roster.arrive', id: this.#node, boot, addresses, http });
      if (!answer.ok && answer.refusal.code === 'copy') ended('copy');
    } catch {
      // No majority. The next call retries.
    } finally {
      this.#arriving = false;
    }
  }

  /**
   * Sends a peer the addresses of other members. The log cannot, since it reaches only nodes connected to a
   * leader.
   */
  #introduce(peer: string): void {
    const { links, replica } = this.#options;
    for (const member of links.connected()) {
      const [address] = member === peer ? [] : this.#book.by('connected', member);
      if (address !== undefined) replica.tell(peer, { type: 'introduction', member, address });
    }
  }

  #noteOwn(): readonly Address[] {
    this.#lately = this.own();
    this.#book.own(this.#lately);
    for (const host of this.#losses.given(this.#lately)) this.#options.links.addressLost(host);
    return this.#lately;
  }

  async #dialBack(peer: string): Promise<void> {
    this.#unreached.delete(peer);
    const known = this.#book.peers([peer]).flatMap(({ addresses }) => addresses);
    const reached = await reaches(known, this.#bound?.port ?? 0);
    if (!reached) this.#unreached.set(peer, performance.now());
    this.#options.replica.tell(peer, { type: 'dialBack', reached });
  }

  #dialBackAgain(): void {
    for (const [peer, at] of this.#unreached) {
      if (performance.now() - at < DIAL_BACK_MS) continue;
      if (this.#options.replica.peers.has(peer)) void this.#dialBack(peer);
      else this.#unreached.delete(peer);
    }
  }

  #announce(): void {
    const { discovery, founding, roster } = this.#options;
    const { clusterId, shop } = founding;
    const name = memberOf(roster(), this.#node)?.name ?? this.#node;
    discovery?.announce({ clusterId, shop, node: this.#node, name, port: this.#bound?.port ?? 0 });
  }

  #looked(): void {
    const { discovery, founding } = this.#options;
    const ours = (discovery?.seen() ?? []).filter(({ clusterId }) => clusterId === founding.clusterId);
    this.#book.replace(
      'seen',
      ours.map(({ node, hosts, port }) => [node, hosts.map((host) => ({ host, port }))] as const),
    );
  }
}
