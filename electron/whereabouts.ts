/** Where the members are on the LAN, and where this one is: told by mDNS, by the log, by people, and by dialling back. */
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

/** How often a member looks whether the others still know where it is. */
const ARRIVE_MS = 2_000;
/** After so long one that could not be reached is tried again: somebody may have opened its firewall. */
const DIAL_BACK_MS = 10_000;
/** For an attempt that is under way, the pause after it, and one more (`links/options.ts`). */
const FIND_MS = 5_000;

export type WhereaboutsOptions = Readonly<{
  founding: Founding;
  identity: NodeIdentity;
  /** Null: this workstation keeps to its own computer. */
  discovery: Discovery | null;
  http: Address | null;
  /** The roster in force: the log's, or what this node was told when it joined. */
  roster: () => Roster;
  replica: Pick<Replica, 'tell' | 'peers'>;
  links: Pick<TlsLinks<WireMessage>, 'connected' | 'prefer' | 'addressLost'>;
  /** Through the log; rejects with Unavailable or UnknownOutcome. */
  submit: (command: RosterCommand, operator?: string) => Promise<RosterAnswer>;
  /** This workstation is none of the shop's any more, or must not be; it cannot go on. */
  ended: (why: 'removed' | 'copy') => void;
}>;

export class Whereabouts {
  readonly #options: WhereaboutsOptions;
  readonly #node: string;
  readonly #book = new PeerBook();
  readonly #losses = new AddressLosses();
  /** What members said about reaching this one, newest last. */
  readonly #reached = new Map<string, boolean>();
  /** When each member was last tried in vain. */
  readonly #unreached = new Map<string, number>();
  /** Has an event of a peer's id when a link with it opens. */
  readonly #linked = new EventTarget();
  /** Somebody had to say where a member is: the others do not find each other either. */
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

  /** As `PeerBook.isMembersHost`. */
  isMembersHost(host: string): boolean {
    return this.#book.isMembersHost(host);
  }

  /** Where others can dial this one; none before `start`. */
  own(): readonly Address[] {
    return this.#bound === null ? [] : ownAddresses(this.#bound, networkInterfaces());
  }

  /** The same as of a moment ago, without asking the system. */
  get lately(): readonly Address[] {
    return this.#lately;
  }

  /** Links listen there. */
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

  /** Others may have moved, and this one may have another name. */
  rosterChanged(): void {
    this.#book.replace(
      'roster',
      this.#options.roster().members.map(({ id, addresses }) => [id, addresses] as const),
    );
    if (this.isStarted) this.#announce();
  }

  /** There is a link to that peer, which listens there: it is told whether it can be dialled. */
  connected(peer: string, address: Address): void {
    this.#book.note('connected', peer, address);
    if (this.#introduces) this.#introduce(peer);
    this.#linked.dispatchEvent(new Event(peer));
    if (!isLoopback(address.host)) void this.#dialBack(peer);
  }

  /**
   * Looks for a member where somebody says that it is, and goes on trying there, too. Needs no majority: it is how one
   * comes about again where all have moved and no multicast passes.
   * @returns whether there is a link with it within a few seconds
   */
  async find(peer: string, address: Address): Promise<boolean> {
    const { links } = this.#options;
    this.#introduces = true;
    // Also where there is a link: one to an address that is no more takes some seconds to be given up.
    this.tryAt(peer, address);
    if (links.connected().has(peer)) return true;
    // It rejects for nothing but the time being up.
    await once(this.#linked, peer, { signal: AbortSignal.timeout(FIND_MS) }).catch(() => undefined);
    return links.connected().has(peer);
  }

  /** That member is said to be there: the next attempt to dial it goes there. */
  tryAt(peer: string, address: Address): void {
    if (memberOf(this.#options.roster(), peer) === null) return;
    this.#book.note('told', peer, address);
    this.#options.links.prefer(peer, address);
  }

  /** That peer tried to dial this one. */
  dialledBack(peer: string, reached: boolean): void {
    this.#reached.set(peer, reached);
  }

  /** What somebody should read about this workstation's place on the LAN. */
  findings(): readonly Finding[] {
    const said = [...this.#reached.values()];
    if (said.length === 0 || said.includes(true)) return [];
    return [{ code: 'unreachable', port: this.#bound?.port ?? 0 }];
  }

  /** Has the shop know this boot and where it is; again whenever that changed. To be called often; never rejects. */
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
      // No majority now: it is said again.
    } finally {
      this.#arriving = false;
    }
  }

  /** Tells a peer where the others are. The log cannot: it reaches only those who have a link with a leader. */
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
