/** Asks one printer for its serial number, which every request needs and no answer contains. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { DEFAULT_TIMEOUT_MS } from '../http.ts';
import { askByUdp } from '../udp.ts';
import { DISCOVERY_PORT, readAnnouncement } from './discovery.ts';

const WAIT_MS = 1500;

type Options = Pick<ConnectOptions, 'loopbackOnly' | 'signal'>;

/** Returns null if the printer is there but does not tell, as behind a router that passes only TCP. */
export async function askSerial(url: URL, { loopbackOnly, signal }: Options): Promise<string | null> {
  const hostname = await reach(url, { loopbackOnly, signal });
  const port = Number(url.searchParams.get('discovery') ?? DISCOVERY_PORT);
  const question = { hostname, port, query: '', read: readAnnouncement, waitMs: WAIT_MS };
  return (await askByUdp(question, { loopbackOnly, signal }))?.serial ?? null;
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
