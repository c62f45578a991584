/** Sends queries on one network interface, and receives the answers that come straight back. Never throws. */
import { createSocket } from 'node:dgram';
import type { InterfaceSocketHandlers } from '../../cluster/discovery/interface-socket.ts';
import { broadcastAddresses, type NetworkInterface } from '../../cluster/discovery/interfaces.ts';

type Handlers = Pick<InterfaceSocketHandlers, 'open' | 'datagram'>;

export class QuerySocket {
  readonly #socket = createSocket('udp4');
  readonly #closed = new Promise<void>((resolve) => this.#socket.once('close', resolve));
  readonly #port: number;
  readonly #targets: readonly string[];
  #state: 'opening' | 'open' | 'closed' = 'opening';

  /** @param group a multicast group. Without one, queries are broadcast. */
  constructor(iface: NetworkInterface, handlers: Handlers, port: number, group?: string) {
    this.#port = port;
    this.#targets = group === undefined ? broadcastAddresses(iface) : [group];
    this.#socket.on('error', () => void this.close()).on('message', handlers.datagram);
    // Bound to loopback, it can neither reach nor hear the network.
    this.#socket.bind(0, iface.internal ? iface.address : '0.0.0.0', () => {
      if (this.#configure(iface)) handlers.open();
    });
    this.#socket.unref();
  }

  /** Resolves once each send has succeeded or failed. */
  async send(bytes: Buffer): Promise<void> {
    if (this.#state !== 'open') return;
    await Promise.all(
      this.#targets.map(
        (target) => new Promise((resolve) => this.#socket.send(bytes, this.#port, target, resolve)),
      ),
    );
  }

  close(): Promise<void> {
    if (this.#state !== 'closed') this.#socket.close();
    this.#state = 'closed';
    return this.#closed;
  }

  #configure({ address }: NetworkInterface): boolean {
    try {
      this.#socket.setBroadcast(true);
      this.#socket.setMulticastInterface(address);
    } catch {
      // The interface went down while the socket was opening.
      void this.close();
      return false;
    }
    this.#state = 'open';
    return true;
  }
}
