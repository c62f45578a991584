/**
 * Merges peer addresses from the roster, discovery, past connections and hints from users or other members.
 * Addresses only say where to dial; TLS authenticates the node that answers.
 */
import type { Address, Peer } from '../transport/types.ts';
import type { NodeId } from '../raft/types.ts';

/** The most addresses kept for each member. */
const MAX_ADDRESSES = 12;

export type AddressSource = 'connected' | 'reported' | 'seen' | 'roster';
/** Freshest source first. */
const ORDER: readonly AddressSource[] = ['connected', 'reported', 'seen', 'roster'];

const keyOf = ({ host, port }: Address): string => `${host} ${port}`;

export class AddressBook {
  readonly #sources: Record<AddressSource, Map<NodeId, readonly Address[]>> = {
    connected: new Map(),
    reported: new Map(),
    seen: new Map(),
    roster: new Map(),
  };
  /** Cache of merged addresses, because the transport asks for every peer once a second. */
  readonly #merged = new Map<NodeId, readonly Address[]>();
  #own: ReadonlySet<string> = new Set();

  /**
   * Sets this node's addresses, which are never dialled. A member may advertise the same one (Docker's
   * bridge).
   */
  setOwnAddresses(addresses: readonly Address[]): void {
    const own = new Set(addresses.map(keyOf));
    if (own.size === this.#own.size && [...own].every((key) => this.#own.has(key))) return;
    this.#own = own;
    this.#merged.clear();
  }

  /** Replaces all addresses from one source. */
  replace(source: AddressSource, entries: Iterable<readonly [NodeId, readonly Address[]]>): void {
    this.#sources[source] = new Map(entries);
    this.#merged.clear();
  }

  /** Sets one member's address from one source. */
  set(source: AddressSource, id: NodeId, address: Address): void {
    this.#sources[source].set(id, [address]);
    this.#merged.delete(id);
  }

  /** Returns one member's addresses from one source. */
  get(source: AddressSource, id: NodeId): readonly Address[] {
    return this.#sources[source].get(id) ?? [];
  }

  /**
   * Whether a member has this host in the roster or has connected from it. Discovery does not count, since it
   * is unauthenticated.
   */
  isMembersHost(host: string): boolean {
    const { connected, roster } = this.#sources;
    const addressesOf = (id: NodeId) => [...(roster.get(id) ?? []), ...(connected.get(id) ?? [])];
    return [...roster.keys()].flatMap(addressesOf).some((address) => address.host === host);
  }

  /** Returns each member with its addresses, most likely first. */
  peers(ids: readonly NodeId[]): readonly Peer[] {
    return ids.map((id) => ({ id, addresses: this.#merged.get(id) ?? this.#merge(id) }));
  }

  #merge(id: NodeId): readonly Address[] {
    const all = ORDER.flatMap((source) => this.get(source, id));
    const seen = new Set(this.#own);
    const distinct = all.filter((address) => !seen.has(keyOf(address)) && seen.add(keyOf(address)));
    const merged = distinct.slice(0, MAX_ADDRESSES);
    this.#merged.set(id, merged);
    return merged;
  }
}
