/** Asks one printer for its serial number, which every request needs and no answer contains. */
import { createSocket } from 'node:dgram';
import { on, once } from 'node:events';
import { connect, isIPv6 } from 'node:net';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { DEFAULT_TIMEOUT_MS } from '../http.ts';
import { DISCOVERY_PORT, readAnnouncement } from './discovery.ts';

const WAIT_MS = 1500;
const REPEAT_MS = 300;

type Options = Pick<ConnectOptions, 'loopbackOnly' | 'signal'>;

/** Returns null if the printer is there but does not tell, as behind a router that passes only TCP. */
export async function askSerial(url: URL, { loopbackOnly, signal }: Options): Promise<string | null> {
  const ip = await reach(url, { loopbackOnly, signal });
  const port = Number(url.searchParams.get('discovery') ?? DISCOVERY_PORT);
  const socket = createSocket(isIPv6(ip) ? 'udp6' : 'udp4');
  const ask = () => socket.send('', port, ip, () => undefined);
  const timer = setInterval(ask, REPEAT_MS);
  try {
    const answers = on(socket, 'message', {
      signal: AbortSignal.any([signal, AbortSignal.timeout(WAIT_MS)]),
    });
    ask();
    for await (const [bytes, from] of answers as AsyncIterable<[Buffer, { address: string }]>) {
      const announcement = from.address === ip ? readAnnouncement(bytes) : null;
      if (announcement !== null) return announcement.serial;
    }
  } catch {
    // No answer came in time.
  } finally {
    clearInterval(timer);
    socket.close();
  }
  return null;
}

/** Returns the printer's IP address. A datagram alone cannot tell a silent printer from a wrong address. */
async function reach({ hostname, port }: URL, { loopbackOnly, signal }: Options): Promise<string> {
  const socket = connect({ ...guardedHost(hostname, loopbackOnly), port: Number(port) });
  socket.setTimeout(DEFAULT_TIMEOUT_MS, () => socket.destroy(new DriverError('timeout')));
  try {
    await once(socket, 'connect', { signal });
    return socket.remoteAddress ?? hostname;
  } catch (error) {
    throw networkError(error);
  } finally {
    socket.destroy();
  }
}
