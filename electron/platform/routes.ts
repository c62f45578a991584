/** Asks the routing table which of this computer's addresses reaches a host. */
import { createSocket } from 'node:dgram';

/** Connecting a UDP socket picks a route and sends nothing. Resolves with null if there is none. */
export function sourceAddressFor(ipv4: string): Promise<string | null> {
  const socket = createSocket('udp4').unref();
  return new Promise<string | null>((resolve) => {
    socket.on('error', () => resolve(null)).on('connect', () => resolve(socket.address().address));
    socket.connect(9, ipv4);
  }).finally(() => socket.close());
}
