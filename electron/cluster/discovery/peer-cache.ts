/** Bounded cache of discovered peers, with an expiry time for each address. Pure. */
import type { DropReason } from './drops.ts';
import type { Announcement, DiscoveredPeer } from './types.ts';

const MAX_NODES = 256;
/** One machine can run several workstations; the demo runs three. */
const MAX_NODES_PER_HOST = 64;
const MAX_HOSTS_PER_NODE = 4;
/** Longer TTLs are capped to this. */
const MAX_TTL_SECONDS = 600;

export type FreshPeer = Readonly<{ node: string; seconds: number }>;

type CacheEntry = Readonly<{ announcement: Announcement; until: number }>;

export class PeerCache {
  /** The cached entries by node id and then by source address, oldest first. */
  readonly #nodes = new Map<string, Map<string, CacheEntry>>();
  readonly #onDrop: (reason: DropReason) => void;
  /** No entry expires before this time. */
  #nextExpiry = Infinity;

  constructor(onDrop: (reason: DropReason) => void) {
    this.#onDrop = onDrop;
  }

  /**
   * Records an announcement. A TTL of 0 removes only the entry from the same address.
   * @param ttl seconds
   * @param now monotonic time in ms
   * @returns whether `list` changed
   */
  record(announcement: Announcement, host: string, ttl: number, now: number): boolean {
    const { node } = announcement;
    if (ttl === 0) return this.#remove(node, host);
    const hosts = this.#nodes.get(node) ?? new Map<string, CacheEntry>();
    const before = hosts.get(host);
    const dropReason = before === undefined ? this.#checkLimits(hosts, host) : null;
    if (dropReason !== null) {
      this.#onDrop(dropReason);
      return false;
    }
    this.#nodes.set(node, hosts);
    const until = now + Math.min(ttl, MAX_TTL_SECONDS) * 1_000;
    hosts.set(host, { announcement, until });
    this.#nextExpiry = Math.min(this.#nextExpiry, until);
    return before === undefined || !isSame(before.announcement, announcement);
  }

  /**
   * Removes expired entries.
   * @returns whether `list` changed
   */
  expire(now: number): boolean {
    if (now < this.#nextExpiry) return false;
    this.#nextExpiry = Infinity;
    let hasChanged = false;
    for (const [node, hosts] of this.#nodes) {
      for (const [host, { until }] of hosts) {
        if (until > now) this.#nextExpiry = Math.min(this.#nextExpiry, until);
        else if (this.#remove(node, host)) hasChanged = true;
      }
    }
    return hasChanged;
  }

  /**
   * Removes a node with all its addresses.
   * @returns whether `list` changed
   */
  forget(node: string): boolean {
    return this.#nodes.delete(node);
  }

  /**
   * Lists all peers, each with its newest address first. Name and port come from the oldest address, so a new
   * sender cannot change them.
   */
  list(): readonly DiscoveredPeer[] {
    return [...this.#nodes.values()].flatMap((hosts) => {
      const [first] = hosts.values();
      return first === undefined ? [] : [{ ...first.announcement, hosts: [...hosts.keys()].reverse() }];
    });
  }

  /** Lists the peers at matching addresses with their remaining TTL, longest first. */
  fresh(matches: (host: string) => boolean, now: number): readonly FreshPeer[] {
    const nodes = [...this.#nodes].map(([node, hosts]) => {
      const expiries = [...hosts].flatMap(([host, { until }]) => (matches(host) ? [until] : []));
      return { node, seconds: Math.floor((Math.max(0, ...expiries) - now) / 1_000) };
    });
    return nodes.filter(({ seconds }) => seconds > 0).sort((a, b) => b.seconds - a.seconds);
  }

  #checkLimits(hosts: ReadonlyMap<string, CacheEntry>, host: string): DropReason | null {
    if (hosts.size >= MAX_HOSTS_PER_NODE) return 'too many addresses of one workstation';
    if (hosts.size === 0 && this.#nodes.size >= MAX_NODES) return 'too many workstations';
    const nodesOnHost = [...this.#nodes.values()].filter((known) => known.has(host)).length;
    return nodesOnHost >= MAX_NODES_PER_HOST ? 'too many workstations from one address' : null;
  }

  #remove(node: string, host: string): boolean {
    const hosts = this.#nodes.get(node);
    const removed = hosts?.delete(host) ?? false;
    if (hosts?.size === 0) this.#nodes.delete(node);
    return removed;
  }
}

function isSame(a: Announcement, b: Announcement): boolean {
  return (
    a.clusterId === b.clusterId &&
    a.shop === b.shop &&
    a.name === b.name &&
    a.port === b.port &&
    a.node === b.node
  );
}
