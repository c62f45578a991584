/**
 * Keeps a separate connection per peer for bulk data (snapshots, files), so that heartbeats never queue behind it.
 * The sender opens it on demand and closes it when idle. While none is open, bulk data uses the main
 * connection.
 */
import type { NodeId } from '../raft/types.ts';
import type { Connection } from './connection.ts';
import type { Address, Peer } from './types.ts';

/** A connection is closed after this many idle ticks (seconds). */
const IDLE_TICKS = 10;
/** Ticks between dial attempts. */
const RETRY_TICKS = 10;

type PoolEntry = {
  connection: Connection | null;
  /** Ticks since the last use. */
  idle: number;
  /** Ticks until the next dial is allowed. */
  wait: number;
  attempts: number;
};

export class BulkPool {
  readonly #peers: () => readonly Peer[];
  readonly #dial: (peer: NodeId, address: Address) => void;
  readonly #outgoing = new Map<NodeId, PoolEntry>();
  /** Connections that peers opened to send to this node. */
  readonly #incoming = new Map<NodeId, Connection>();

  /** @param dial must lead to a call of `opened` if it succeeds */
  constructor(peers: () => readonly Peer[], dial: (peer: NodeId, address: Address) => void) {
    this.#peers = peers;
    this.#dial = dial;
  }

  /** Returns the connection to send on. If there is none, dials when an attempt is due and returns null. */
  acquire(peer: NodeId): Connection | null {
    const entry = this.#outgoing.get(peer) ?? { connection: null, idle: 0, wait: 0, attempts: 0 };
    this.#outgoing.set(peer, entry);
    entry.idle = 0;
    if (entry.connection !== null || entry.wait > 0) return entry.connection;
    const addresses = this.#peers().find(({ id }) => id === peer)?.addresses ?? [];
    const address = addresses[entry.attempts++ % Math.max(1, addresses.length)];
    entry.wait = RETRY_TICKS;
    if (address !== undefined) this.#dial(peer, address);
    return null;
  }

  /** Registers an authenticated connection. Only the side that dialled sends on it. */
  opened(peer: NodeId, direction: 'dialled' | 'accepted', connection: Connection): void {
    if (direction === 'accepted') {
      this.#incoming.get(peer)?.close();
      this.#incoming.set(peer, connection);
      return;
    }
    const entry = this.#outgoing.get(peer);
    if (entry === undefined) connection.close();
    else entry.connection = connection;
  }

  closed(peer: NodeId, connection: Connection): void {
    if (this.#incoming.get(peer) === connection) this.#incoming.delete(peer);
    const entry = this.#outgoing.get(peer);
    if (entry?.connection === connection) entry.connection = null;
  }

  /** Returns the peer's connections in both directions. */
  forPeer(peer: NodeId): readonly Connection[] {
    const outgoing = this.#outgoing.get(peer)?.connection ?? null;
    const incoming = this.#incoming.get(peer);
    return [...(outgoing === null ? [] : [outgoing]), ...(incoming === undefined ? [] : [incoming])];
  }

  /** Call once a second. */
  tick(): void {
    for (const connection of this.#incoming.values()) connection.tick();
    for (const [peer, entry] of this.#outgoing) {
      entry.connection?.tick();
      entry.idle += 1;
      entry.wait = Math.max(0, entry.wait - 1);
      if (entry.idle <= IDLE_TICKS) continue;
      this.#outgoing.delete(peer);
      entry.connection?.close();
    }
  }
}
