import { on } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { DriverError } from '../drivers/driver.ts';
import { type AddressPolicy, resolveCamera } from './address.ts';
import { MAX_FRAME_BYTES, splitMjpeg } from './frames.ts';
import { Authenticator } from './login.ts';
import { createPacer, MIN_PIECE_BYTES } from './pace.ts';

const SNAPSHOT_INTERVAL_MS = 1_000;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const MAX_REDIRECTS = 3;

/**
 * Yields a camera's images until `signal` aborts or the stream ends. The response shows whether the address is an
 * MJPEG stream or a snapshot to poll. Redirects are followed only on the same host, and the printer's key is not sent.
 */
export async function* readHttpCamera(
  address: string,
  login: string | null,
  policy: AddressPolicy,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const first = new URL(address);
  const hostname = await resolveCamera(first, policy);
  const get = (url: URL) => async (authorization: Readonly<Record<string, string>>) => {
    const client = url.protocol === 'https:' ? https : http;
    const headers = { host: url.host, ...authorization };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = client.get(url, { hostname, headers, agent: false, signal }, resolve);
      // Provisional answers could follow each other without end.
      request.on('error', reject).once('information', () => request.destroy(new DriverError('badResponse')));
    });
    if (response.statusCode !== 200) response.destroy();
    return { response, status: response.statusCode ?? 0, challenge: response.headers['www-authenticate'] };
  };
  const authenticator = new Authenticator(login);
  const follow = async (url: URL, redirects = 0): Promise<IncomingMessage> => {
    // Another port may be another program, which must not get the login.
    const asker = url.port === first.port ? authenticator : new Authenticator(null);
    const { response, status } = await asker.request('GET', url.pathname + url.search, get(url));
    if (status === 200) return response;
    const next = REDIRECTS.has(status) ? redirectOnHost(url, response.headers.location) : null;
    if (next !== null && redirects < MAX_REDIRECTS) return follow(next, redirects + 1);
    throw new DriverError(status === 404 ? 'fileMissing' : 'badResponse', `HTTP ${status}`);
  };
  for (;;) {
    const response = await follow(first);
    try {
      const boundary = /^multipart\/.*boundary="?([^";]+)/i.exec(response.headers['content-type'] ?? '')?.[1];
      if (boundary !== undefined) {
        yield* splitMjpeg(readBody(response), boundary);
        return;
      }
      yield await readSnapshot(readBody(response));
    } finally {
      response.destroy();
    }
    await sleep(SNAPSHOT_INTERVAL_MS, undefined, { signal });
  }
}

/** Where a redirect leads, or null if it leaves the host, gives up HTTPS or brings a login of its own. */
function redirectOnHost(from: URL, location: string | undefined): URL | null {
  const to = location === undefined ? null : URL.parse(location, from.href);
  if (to?.hostname !== from.hostname || to.username + to.password !== '') return null;
  return to.protocol === 'https:' || to.protocol === from.protocol ? to : null;
}

/** The response's own iterator would join the pieces, and so hide that each tiny one has taken time. */
async function* readBody(response: IncomingMessage): AsyncGenerator<Buffer> {
  const pace = createPacer(MIN_PIECE_BYTES);
  // Node.js joins the HTTP chunks of one socket read, so only the time spent parsing shows how many there were.
  let readAt = 0;
  let parsingMs = 0;
  response.socket
    .prependListener('data', () => (readAt = performance.now()))
    .on('data', () => (parsingMs += performance.now() - readAt));
  const pieces = on(response, 'data', { close: ['end'], highWaterMark: 16 }) as AsyncIterable<[Buffer]>;
  for await (const [piece] of pieces) {
    const startedAt = performance.now();
    yield piece;
    const busyMs = parsingMs + performance.now() - startedAt;
    parsingMs = 0;
    await pace(piece.length, busyMs);
  }
}

async function readSnapshot(body: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of body) {
    size += chunk.length;
    if (size > MAX_FRAME_BYTES) throw new DriverError('badResponse');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
