/** Tracks every connection that holds a socket, and limits how many may be opening or closing. */
import type { Connection } from './connection.ts';
import type { Direction } from './peer-table.ts';

/** Limit on inbound connections that have not yet sent a hello. One more evicts the oldest. */
export const MAX_PENDING_HELLOS = 64;
/** Limit on rejected connections still flushing their final frame. Further ones are closed without it. */
const MAX_CLOSING = 64;

export class ConnectionTracker {
  readonly #all = new Set<Connection>();
  /** The accepted connections that have yet to send a hello, oldest first. */
  readonly #pending = new Set<Connection>();
  /** Connections that are flushing their final frame. */
  readonly #closing = new Set<Connection>();

  /** Call before accepting a connection. Returns true if the oldest pending connection was evicted. */
  evictIfFull(): boolean {
    if (this.#pending.size < MAX_PENDING_HELLOS) return false;
    const [oldest] = this.#pending;
    oldest?.close();
    return true;
  }

  add(connection: Connection, direction: Direction): void {
    this.#all.add(connection);
    if (direction === 'accepted') this.#pending.add(connection);
  }

  /** Marks the connection as no longer waiting for a hello. */
  clearPending(connection: Connection): void {
    this.#pending.delete(connection);
  }

  /** Closes the connection after a final frame, or immediately if too many are already closing. */
  end(connection: Connection, finalFrame: () => Buffer): void {
    if (this.#closing.size >= MAX_CLOSING) return connection.close();
    this.#closing.add(connection);
    connection.end(finalFrame());
  }

  remove(connection: Connection): void {
    this.#all.delete(connection);
    this.#closing.delete(connection);
  }

  /** Closes all connections on a local address. */
  closeOn(host: string): void {
    for (const connection of [...this.#all]) if (connection.localHost === host) connection.close();
  }

  closeAll(): void {
    for (const connection of [...this.#all]) connection.close();
  }
}
