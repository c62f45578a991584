/**
 * Where to dial whom: what members said through the log, what was heard on the LAN, where they last connected from,
 * and what a person or another member told. All of it only says where to try; who answers there is for TLS to say.
 */
import type { Address, Peer } from '../links/types.ts';
import type { NodeId } from '../raft/types.ts';

/** Addresses tried of one member at most. */
const MAX_TRIED = 12;

export type Source = 'connected' | 'told' | 'seen' | 'roster';
/** The freshest knowledge first. */
const ORDER: readonly Source[] = ['connected', 'told', 'seen', 'roster'];

const keyOf = ({ host, port }: Address): string => `${host} ${port}`;

export class PeerBook {
  readonly #sources: Record<Source, Map<NodeId, readonly Address[]>> = {
    connected: new Map(),
    told: new Map(),
    seen: new Map(),
    roster: new Map(),
  };
  /** What those come to, until one of them changes: links ask for everybody every second. */
  readonly #merged = new Map<NodeId, readonly Address[]>();
  #own: ReadonlySet<string> = new Set();

  /** This workstation listens there. A member may say the same of itself (Docker's bridge), and is not to be found there. */
  own(addresses: readonly Address[]): void {
    const own = new Set(addresses.map(keyOf));
    if (own.size === this.#own.size && [...own].every((key) => this.#own.has(key))) return;
    this.#own = own;
    this.#merged.clear();
  }

  /** What one source knows now, of everybody; what it knew before is forgotten. */
  replace(source: Source, known: Iterable<readonly [NodeId, readonly Address[]]>): void {
    this.#sources[source] = new Map(known);
    this.#merged.clear();
  }

  /** What one source knows now of one member: that it connected from there, or that somebody says it is there. */
  note(source: Source, id: NodeId, address: Address): void {
    this.#sources[source].set(id, [address]);
    this.#merged.delete(id);
  }

  /** What one source knows of one member. */
  by(source: Source, id: NodeId): readonly Address[] {
    return this.#sources[source].get(id) ?? [];
  }

  /** Whether a member has said so through the log, or was linked with there: what is heard on the LAN, anybody can say. */
  isMembersHost(host: string): boolean {
    const { connected, roster } = this.#sources;
    const addressesOf = (id: NodeId) => [...(roster.get(id) ?? []), ...(connected.get(id) ?? [])];
    return [...roster.keys()].flatMap(addressesOf).some((address) => address.host === host);
  }

  /** Each of these members with the addresses to try, likeliest first. */
  peers(ids: readonly NodeId[]): readonly Peer[] {
    return ids.map((id) => ({ id, addresses: this.#merged.get(id) ?? this.#merge(id) }));
  }

  #merge(id: NodeId): readonly Address[] {
    const all = ORDER.flatMap((source) => this.by(source, id));
    const seen = new Set(this.#own);
    const distinct = all.filter((address) => !seen.has(keyOf(address)) && seen.add(keyOf(address)));
    const tried = distinct.slice(0, MAX_TRIED);
    this.#merged.set(id, tried);
    return tried;
  }
}
