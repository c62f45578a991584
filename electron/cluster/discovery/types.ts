/** Types for mDNS discovery. Results are only hints about where to dial and are never trusted. */

/** The data that a workstation advertises. */
export type Announcement = Readonly<{
  /** Null if the workstation has not joined a shop. */
  clusterId: string | null;
  /** The shop's display name, or empty without a shop. */
  shop: string;
  /** Unique node ID, also used as the instance name. */
  node: string;
  /** The workstation's display name. */
  name: string;
  /** Transport port. */
  port: number;
}>;

/** A received announcement and its source addresses. */
export type DiscoveredPeer = Announcement &
  Readonly<{
    /**
     * Up to four source addresses, most recently discovered first. Address records in packets are ignored.
     * The other fields come from the oldest address.
     */
    hosts: readonly string[];
  }>;

/**
 * Advertises this node and finds its peers. Never throws or rejects: without multicast it just finds nothing.
 */
export interface Discovery {
  /**
   * Advertises this immediately and in response to queries. Null withdraws the announcement. Names are
   * truncated to 128 bytes. An invalid ID (valid ones have 1 to 64 characters) or port is counted as a drop
   * and not advertised.
   */
  announce(announcement: Announcement | null): void;
  /** Returns the peers whose announcements have not expired or been withdrawn, excluding this node. */
  peers(): readonly DiscoveredPeer[];
  /** Calls `listener` when `peers` changes, at most four times a second. Returns an unsubscribe function. */
  watch(listener: () => void): () => void;
  /** Queries the LAN again now, for example after waking from sleep. */
  refresh(): void;
  /** Packets dropped, by reason. */
  drops(): Readonly<Record<string, number>>;
  /** Withdraws the announcement and closes all sockets. Resolves when done, or after 500 ms. */
  stop(): Promise<void>;
}
