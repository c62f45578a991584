/** Keeps one socket open per network interface as they come and go. */
import { networkInterfaces } from 'node:os';
import type { DropReason } from './drops.ts';
import { isInSubnet, type NetworkInterface, listInterfaces, MAX_INTERFACES } from './interfaces.ts';
import { InterfaceSocket } from './interface-socket.ts';

export type ReceivedDatagram = Readonly<{
  bytes: Buffer;
  host: string;
  port: number;
  socket: InterfaceSocket;
}>;

export type InterfaceSocketsHandlers = Readonly<{
  received: (received: ReceivedDatagram) => void;
  /** The socket is ready to send. */
  opened: (socket: InterfaceSocket) => void;
  closed: (socket: InterfaceSocket) => void;
  drop: (reason: DropReason) => void;
}>;

export class InterfaceSockets {
  readonly #loopback: boolean;
  readonly #handlers: InterfaceSocketsHandlers;
  /** Keyed by `NetworkInterface.key`. */
  readonly #sockets = new Map<string, InterfaceSocket>();

  constructor(loopback: boolean, handlers: InterfaceSocketsHandlers) {
    this.#loopback = loopback;
    this.#handlers = handlers;
  }

  /** Returns the open sockets. */
  all(): readonly InterfaceSocket[] {
    return [...this.#sockets.values()].filter(({ isOpen }) => isOpen);
  }

  /** Polls the interfaces, closes the sockets of removed interfaces and opens sockets for new or failed ones. */
  sync(): void {
    const ifaces = this.#ifaces();
    if (ifaces === null) return;
    const wanted = new Map(ifaces.slice(0, MAX_INTERFACES).map((iface) => [iface.key, iface]));
    for (const [key, socket] of this.#sockets) {
      if (wanted.has(key)) socket.probe();
      else void this.#remove(key, socket);
    }
    for (const [key, iface] of wanted) if (!this.#sockets.has(key)) this.#open(key, iface);
  }

  /** Returns null if interfaces cannot be listed, as in some sandboxes. */
  #ifaces(): readonly NetworkInterface[] | null {
    try {
      return listInterfaces(networkInterfaces(), this.#loopback);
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

  #open(key: string, iface: NetworkInterface): void {
    const socket: InterfaceSocket = new InterfaceSocket(iface, {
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

  #remove(key: string, socket: InterfaceSocket): Promise<void> {
    if (this.#sockets.get(key) === socket) this.#sockets.delete(key);
    this.#handlers.closed(socket);
    return socket.close();
  }

  /**
   * Every socket on port 5353 receives datagrams from all interfaces. Only the one on the sender's subnet handles
   * them.
   */
  #onDatagram(received: ReceivedDatagram): void {
    const { host, socket } = received;
    if (!socket.isOpen) return;
    if (isInSubnet(socket.iface, host)) this.#handlers.received(received);
    else if (!this.all().some(({ iface }) => isInSubnet(iface, host)))
      this.#handlers.drop('outside the subnet');
  }
}
