/** A multicast socket on one network interface. Operating system errors go to the handlers and are never thrown. */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { GROUP, MDNS_PORT } from './dns.ts';
import type { NetworkInterface } from './interfaces.ts';

/** Where to send, with which IP TTL, and the port to listen on (0 for any). */
export type Multicast = Readonly<{ group: string; port: number; localPort: number; ttl: number }>;

/** This TTL lets a receiver verify that the packet crossed no router (RFC 6762 §11). */
export const MDNS: Multicast = { group: GROUP, port: MDNS_PORT, localPort: MDNS_PORT, ttl: 255 };

export type InterfaceSocketHandlers = Readonly<{
  open: () => void;
  datagram: (bytes: Buffer, remote: RemoteInfo) => void;
  /** The socket closed because the interface went down or another process holds the port exclusively. */
  failed: () => void;
  sendFailed: () => void;
}>;

export class InterfaceSocket {
  readonly iface: NetworkInterface;
  readonly #handlers: InterfaceSocketHandlers;
  readonly #multicast: Multicast;
  readonly #socket: Socket;
  readonly #closed: Promise<void>;
  #state: 'opening' | 'open' | 'closed' = 'opening';

  constructor(iface: NetworkInterface, handlers: InterfaceSocketHandlers, multicast = MDNS) {
    this.#multicast = multicast;
    this.iface = iface;
    this.#handlers = handlers;
    this.#socket = createSocket({ type: 'udp4', reuseAddr: true });
    this.#closed = new Promise((resolve) => this.#socket.once('close', resolve));
    this.#socket.on('error', () => this.#fail());
    this.#socket.on('message', handlers.datagram);
    // A socket bound to the interface's address would not receive multicast.
    this.#socket.bind(multicast.localPort, '0.0.0.0', () => this.#joinGroup());
    this.#socket.unref();
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  /** Multicasts on the interface. Resolves once the send has succeeded or failed; never rejects. */
  send(bytes: Buffer): Promise<void> {
    if (this.#state !== 'open') return Promise.resolve();
    return new Promise((resolve) => {
      this.#socket.send(bytes, this.#multicast.port, this.#multicast.group, (cause) => {
        if (cause) this.#handlers.sendFailed();
        resolve();
      });
    });
  }

  /**
   * Fails the socket if the interface was replaced by one with the same name and addresses, which loses the
   * group membership. Linux only: the effect of joining twice is unknown on other platforms.
   */
  probe(): void {
    if (this.#state !== 'open' || process.platform !== 'linux') return;
    try {
      this.#socket.addMembership(this.#multicast.group, this.iface.address);
    } catch {
      // EADDRINUSE means we are still a member. Any other error means the interface is down, which the next poll
      // detects.
      return;
    }
    this.#fail();
  }

  /** Resolves once the socket is closed. */
  close(): Promise<void> {
    if (this.#state !== 'closed') {
      this.#state = 'closed';
      this.#socket.close();
    }
    return this.#closed;
  }

  #joinGroup(): void {
    if (this.#state !== 'opening') return;
    try {
      // Name the interface explicitly, since there may be no route to the group.
      this.#socket.addMembership(this.#multicast.group, this.iface.address);
      this.#socket.setMulticastInterface(this.iface.address);
      this.#socket.setMulticastTTL(this.#multicast.ttl);
      // Other workstations on this machine must receive the packets too.
      this.#socket.setMulticastLoopback(true);
    } catch {
      // ENODEV or similar: the interface went down while the socket was opening.
      this.#fail();
      return;
    }
    this.#state = 'open';
    this.#handlers.open();
  }

  #fail(): void {
    if (this.#state === 'closed') return;
    void this.close();
    this.#handlers.failed();
  }
}
