/** Tracks every connection that holds a socket, and limits how many may be opening or closing. */
import type { Connection } from './connection.ts';
import type { Direction } from './peer-table.ts';

/** Limit on inbound connections that have not yet sent a hello. One more evicts the oldest. */
export const MAX_GREETING = 64;
/** Limit on rejected connections still flushing their final frame. Further ones are closed without it. */
const MAX_LEAVING = 64;

export class HeldConnections {
  readonly #all = new Set<Connection>();
  /** Oldest first. */
  readonly #greeting = new Set<Connection>();
  /** Connections that are flushing their final frame. */
  readonly #leaving = new Set<Connection>();

  /** Call before accepting a connection. Returns true if the oldest pending connection was evicted. */
  makeRoom(): boolean {
    if (this.#greeting.size < MAX_GREETING) return false;
    const [oldest] = this.#greeting;
    oldest?.close();
    return true;
  }

  add(connection: Connection, direction: Direction): void {
    this.#all.add(connection);
    if (direction === 'accepted') this.#greeting.add(connection);
  }

  /** Marks the connection as no longer waiting for a hello. */
  stopAwaiting(connection: Connection): void {
    this.#greeting.delete(connection);
  }

  /** Closes the connection after a final frame, or immediately if too many are already closing. */
  end(connection: Connection, last: () => Buffer): void {
    if (this.#leaving.size >= MAX_LEAVING) return connection.close();
    this.#leaving.add(connection);
    connection.end(last());
  }

  gone(connection: Connection): void {
    this.#all.delete(connection);
    this.#leaving.delete(connection);
  }

  /** Closes all connections on a local address. */
  closeOn(host: string): void {
    for (const connection of [...this.#all]) if (connection.localHost === host) connection.close();
  }

  closeAll(): void {
    for (const connection of [...this.#all]) connection.close();
  }
}
