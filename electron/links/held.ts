/** The connections that hold a socket, and how many of them may be on their way in or out. */
import type { Connection } from './connection.ts';
import type { Direction } from './peer-table.ts';

/** Connections accepted and not yet introduced, the handshake included; one more closes the oldest of them. */
export const MAX_GREETING = 64;
/** Refused ones whose last frame is under way; further ones go without. */
const MAX_LEAVING = 64;

export class HeldConnections {
  readonly #all = new Set<Connection>();
  /** In the order they came. */
  readonly #greeting = new Set<Connection>();
  /** Those of which only a last frame is left. */
  readonly #leaving = new Set<Connection>();

  /** To be called before a connection is accepted. True: the oldest that has not introduced itself was closed for it. */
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

  /** No hello is awaited of it any more. */
  stopAwaiting(connection: Connection): void {
    this.#greeting.delete(connection);
  }

  /** Closes it behind a last frame, or without where too many are leaving. */
  end(connection: Connection, last: () => Buffer): void {
    if (this.#leaving.size >= MAX_LEAVING) return connection.close();
    this.#leaving.add(connection);
    connection.end(last());
  }

  gone(connection: Connection): void {
    this.#all.delete(connection);
    this.#leaving.delete(connection);
  }

  /** Closes those on that address of this computer. */
  closeOn(host: string): void {
    for (const connection of [...this.#all]) if (connection.localHost === host) connection.close();
  }

  closeAll(): void {
    for (const connection of [...this.#all]) connection.close();
  }
}
