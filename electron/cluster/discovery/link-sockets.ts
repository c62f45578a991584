/** Keeps one socket open per network link as interfaces come and go. */
import { networkInterfaces } from 'node:os';
import type { DropReason } from './drops.ts';
import { isOnLink, type Link, listLinks, MAX_LINKS } from './interfaces.ts';
import { LinkSocket } from './link-socket.ts';

export type ReceivedDatagram = Readonly<{ bytes: Buffer; host: string; port: number; socket: LinkSocket }>;

export type LinkSocketsHandlers = Readonly<{
  received: (received: ReceivedDatagram) => void;
  /** The socket is ready to send. */
  opened: (socket: LinkSocket) => void;
  closed: (socket: LinkSocket) => void;
  drop: (reason: DropReason) => void;
}>;

export class LinkSockets {
  readonly #loopback: boolean;
  readonly #handlers: LinkSocketsHandlers;
  /** Keyed by `Link.key`. */
  readonly #sockets = new Map<string, LinkSocket>();

  constructor(loopback: boolean, handlers: LinkSocketsHandlers) {
    this.#loopback = loopback;
    this.#handlers = handlers;
  }

  /** Returns the open sockets. */
  all(): readonly LinkSocket[] {
    return [...this.#sockets.values()].filter(({ isOpen }) => isOpen);
  }

  /** Polls the interfaces, closes the sockets of removed links and opens sockets for new or failed ones. */
  sync(): void {
    const links = this.#links();
    if (links === null) return;
    const wanted = new Map(links.slice(0, MAX_LINKS).map((link) => [link.key, link]));
    for (const [key, socket] of this.#sockets) {
      if (wanted.has(key)) socket.probe();
      else void this.#remove(key, socket);
    }
    for (const [key, link] of wanted) if (!this.#sockets.has(key)) this.#open(key, link);
  }

  /** Returns null if interfaces cannot be listed, as in some sandboxes. */
  #links(): readonly Link[] | null {
    try {
      return listLinks(networkInterfaces(), this.#loopback);
    } catch {
      this.#handlers.drop('interfaces unknown');
      return null;
    }
  }

  /** Resolves once all sockets are closed. */
  async close(): Promise<void> {
    const closing = [...this.#sockets].map(([key, socket]) => this.#remove(key, socket));
    await Promise.all(closing);
  }

  #open(key: string, link: Link): void {
    const socket: LinkSocket = new LinkSocket(link, {
      open: () => this.#handlers.opened(socket),
      datagram: (bytes, { address, port }) => this.#onDatagram({ bytes, host: address, port, socket }),
      failed: () => {
        this.#handlers.drop('socket failed');
        void this.#remove(key, socket);
      },
      sendFailed: () => this.#handlers.drop('send failed'),
    });
    this.#sockets.set(key, socket);
  }

  #remove(key: string, socket: LinkSocket): Promise<void> {
    if (this.#sockets.get(key) === socket) this.#sockets.delete(key);
    this.#handlers.closed(socket);
    return socket.close();
  }

  /**
   * Every socket on port 5353 receives datagrams from all links. Only the one on the sender's subnet handles
   * them.
   */
  #onDatagram(received: ReceivedDatagram): void {
    const { host, socket } = received;
    if (!socket.isOpen) return;
    if (isOnLink(socket.link, host)) this.#handlers.received(received);
    else if (!this.all().some(({ link }) => isOnLink(link, host))) this.#handlers.drop('not of this network');
  }
}
