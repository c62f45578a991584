/** Connects a driver to a server that answers from a recording. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import type { Connect, Driver } from '../driver.ts';
import type { RecordedLine } from './recordings.ts';

/** Answers each request with the first matching line of `lines()`, or 404. The driver polls only when asked. */
export async function connectToPlayback(
  connect: Connect,
  lines: () => readonly RecordedLine[],
): Promise<Driver> {
  const server = createServer((incoming, response) => {
    const line = lines().find(
      ({ request }) => request?.method === incoming.method && request?.path === incoming.url,
    );
    incoming.resume().on('end', () => {
      response.writeHead(line ? (line.status ?? 200) : 404, line?.headers).end(JSON.stringify(line?.body));
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const lifetime = new AbortController();
  onTestFinished(() => {
    lifetime.abort();
    server.close().closeAllConnections();
  });
  return connect({
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    secret: 'secret',
    identity: null,
    fingerprint: null,
    loopbackOnly: true,
    signal: lifetime.signal,
    onReport: (report) => PrinterReport.parse(report),
    onAlive: () => undefined,
    onLost: () => undefined,
    pollMs: 3_600_000,
  });
}
