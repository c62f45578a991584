/** Accepts join connections on a member, limiting their number and lifetime. */
import type { TLSSocket } from 'node:tls';
import type { Connection } from './connection.ts';
import { type FramedHandlers, createFramedSocket, MAX_JOIN_FRAME, type OnJoin } from './join-socket.ts';
import type { Credentials } from './tls-socket.ts';

/** Maximum concurrent joiners. */
const MAX_JOINS = 16;
/** Long enough for a user to walk over and compare the digits. */
const JOIN_TIMEOUT_MS = 10 * 60_000;

export class JoinListener {
  readonly #onJoin: OnJoin | null;
  readonly #open = new Map<Connection, NodeJS.Timeout>();

  /** @param onJoin null if this node accepts no joiners */
  constructor(onJoin: OnJoin | null) {
    this.#onJoin = onJoin;
  }

  get isOpen(): boolean {
    return this.#onJoin !== null;
  }

  /**
   * Accepts a connection after its TLS handshake, or returns null at the limit. The caller must eventually
   * call the returned `closed`.
   */
  admit(socket: TLSSocket, connection: Connection, credentials: Credentials): FramedHandlers | null {
    if (this.#onJoin === null || this.#open.size >= MAX_JOINS) return null;
    connection.markOpen(MAX_JOIN_FRAME);
    this.#open.set(
      connection,
      setTimeout(() => connection.close(), JOIN_TIMEOUT_MS),
    );
    const handlers = this.#onJoin(createFramedSocket(socket, connection, credentials));
    return {
      message: handlers.message,
      closed: () => {
        clearTimeout(this.#open.get(connection));
        this.#open.delete(connection);
        handlers.closed();
      },
    };
  }

  tick(): void {
    for (const connection of [...this.#open.keys()]) connection.tick();
  }
}
