/** Runs the real search against a simulator, over loopback and on free ports. Multicast there needs Linux. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, onTestFinished } from 'vitest';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { HOST, type PrinterServer, type Responder } from '../../simulator/server.ts';
import { UDP_MATCHERS, type UdpMatcher } from '../announcements.ts';
import { PrinterDiscovery } from '../printer-discovery.ts';

/** Nothing listens there. */
const DISCARD_PORT = 9;

/** Returns the port on which it listens until the test ends. */
async function serve({ group, answer }: Responder): Promise<number> {
  const socket = createSocket('udp4').bind(0);
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  if (group !== undefined) socket.addMembership(group, HOST);
  socket.on('message', (query, from) => {
    const reply = answer(query);
    if (reply !== null) socket.send(reply, from.port, from.address);
  });
  return socket.address().port;
}

/** Returns what a search finds of a server. Its address has the real printer's ports. Fails if nothing is found. */
export async function discoverSimulator(
  { responders = [] }: Pick<PrinterServer, 'responders'>,
  udpMatchers: readonly UdpMatcher[] = UDP_MATCHERS,
): Promise<DiscoveredPrinter[]> {
  const ports = new Map<number, number>();
  for (const responder of responders) ports.set(responder.port, await serve(responder));
  const mapPort = (port: number) => ports.get(port) ?? DISCARD_PORT;
  const discovery = new PrinterDiscovery({ loopbackOnly: true, waitMs: 0, mapPort, udpMatchers });
  onTestFinished(() => discovery.stop());
  await expect.poll(() => discovery.search(), { timeout: 4_000, interval: 10 }).not.toEqual([]);
  return discovery.search();
}
