/**
 * Keeps a separate connection per peer for bulk data (snapshots), so that heartbeats never queue behind it.
 * The sender opens it on demand and closes it when idle. While none is open, bulk data uses the main
 * connection.
 */
import type { NodeId } from '../raft/types.ts';
import type { Connection } from './connection.ts';
import type { Address, Peer } from './types.ts';

/** A connection is closed after this many idle ticks (seconds). */
const IDLE_TICKS = 10;
/** Ticks between dial attempts. */
const AGAIN_TICKS = 10;

type Line = {
  connection: Connection | null;
  /** Ticks since the last use. */
  idle: number;
  /** Ticks until the next dial is allowed. */
  wait: number;
  attempts: number;
};

export class BulkLines {
  readonly #peers: () => readonly Peer[];
  readonly #dial: (peer: NodeId, address: Address) => void;
  readonly #lines = new Map<NodeId, Line>();
  /** Connections that peers opened to send to this node. */
  readonly #incoming = new Map<NodeId, Connection>();

  /** @param dial must lead to a call of `opened` if it succeeds */
  constructor(peers: () => readonly Peer[], dial: (peer: NodeId, address: Address) => void) {
    this.#peers = peers;
    this.#dial = dial;
  }

  /** Returns the connection to send on. If there is none, dials when an attempt is due and returns null. */
  to(peer: NodeId): Connection | null {
    const line = this.#lines.get(peer) ?? { connection: null, idle: 0, wait: 0, attempts: 0 };
    this.#lines.set(peer, line);
    line.idle = 0;
    if (line.connection !== null || line.wait > 0) return line.connection;
    const addresses = this.#peers().find(({ id }) => id === peer)?.addresses ?? [];
    const address = addresses[line.attempts++ % Math.max(1, addresses.length)];
    line.wait = AGAIN_TICKS;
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
    const line = this.#lines.get(peer);
    if (line === undefined) connection.close();
    else line.connection = connection;
  }

  closed(peer: NodeId, connection: Connection): void {
    if (this.#incoming.get(peer) === connection) this.#incoming.delete(peer);
    const line = this.#lines.get(peer);
    if (line?.connection === connection) line.connection = null;
  }

  /** Returns the peer's connections in both directions. */
  of(peer: NodeId): readonly Connection[] {
    const own = this.#lines.get(peer)?.connection ?? null;
    const theirs = this.#incoming.get(peer);
    return [...(own === null ? [] : [own]), ...(theirs === undefined ? [] : [theirs])];
  }

  /** Call once a second. */
  tick(): void {
    for (const connection of this.#incoming.values()) connection.tick();
    for (const [peer, line] of this.#lines) {
      line.connection?.tick();
      line.idle += 1;
      line.wait = Math.max(0, line.wait - 1);
      if (line.idle <= IDLE_TICKS) continue;
      this.#lines.delete(peer);
      line.connection?.close();
    }
  }
}
