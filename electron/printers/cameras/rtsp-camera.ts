/** An RTSP 1.0 client (RFC 2326) that receives the video on its own connection, so it needs no other port. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { DriverError, type RtspConnection } from '../drivers/driver.ts';
import { type AddressPolicy, resolveCamera } from './address.ts';
import type { Keyframe } from './h264/keyframe.ts';
import { Authenticator } from './login.ts';
import { createPacer, MIN_PIECE_BYTES } from './pace.ts';
import { KeyframeCollector } from './rtp.ts';
import { findVideo } from './sdp.ts';

const TIMEOUT_MS = 10_000;
const MAX_TEXT_BYTES = 16 * 1024;
const TEARDOWN_MS = 500;
/** `$` begins a packet. Anything else is text. */
const PACKET = 0x24;

type Packet = Readonly<{ channel: number; data: Buffer }>;
/** `status` is 0 for a request from the camera. Repeated headers are joined by commas. */
type Text = Readonly<{ status: number; headers: ReadonlyMap<string, string>; body: string }>;

/** Connects to a camera that a person has named. Cameras sign their own certificates, so any is accepted. */
export async function openRtsp(
  url: string,
  login: string | null,
  policy: AddressPolicy,
  signal: AbortSignal,
): Promise<RtspConnection> {
  const address = new URL(url);
  const isSecure = address.protocol === 'rtsps:';
  const options = {
    host: await resolveCamera(address, policy),
    port: Number(address.port || (isSecure ? 322 : 554)),
  };
  signal.throwIfAborted();
  const socket = isSecure ? connectTls({ ...options, rejectUnauthorized: false }) : connect(options);
  signal.addEventListener('abort', () => socket.destroy(new DriverError('unreachable')));
  socket.on('error', () => undefined);
  const timer = setTimeout(() => socket.destroy(new DriverError('unreachable')), TIMEOUT_MS);
  await once(socket, isSecure ? 'secureConnect' : 'connect').finally(() => clearTimeout(timer));
  return { socket, url, login };
}

/** Returns the first message in `bytes` and its size, or null if it is incomplete. */
function parse(bytes: Buffer): readonly [Packet | Text, size: number] | null {
  if (bytes[0] === PACKET) {
    const size = bytes.length < 4 ? Infinity : 4 + bytes.readUInt16BE(2);
    return size > bytes.length
      ? null
      : [{ channel: bytes.readUInt8(1), data: bytes.subarray(4, size) }, size];
  }
  const end = bytes.subarray(0, MAX_TEXT_BYTES).indexOf('\r\n\r\n');
  if (end < 0 && bytes.length < MAX_TEXT_BYTES) return null;
  const [first = '', ...lines] = bytes.toString('latin1', 0, Math.max(0, end)).split(/[\r\n]+/);
  const headers = new Map<string, string>();
  for (const line of lines) {
    const name = line.split(':', 1).join().toLowerCase();
    const value = line.slice(line.indexOf(':') + 1).trim();
    headers.set(name, headers.has(name) ? `${headers.get(name) ?? ''}, ${value}` : value);
  }
  const length = Number(headers.get('content-length') ?? 0);
  if (!first.includes('RTSP/1.0') || !Number.isInteger(length) || length < 0 || length > MAX_TEXT_BYTES)
    throw new DriverError('badResponse', 'not RTSP');
  const size = end + 4 + length;
  const status = Number(/^\s*RTSP\/1\.0 (\d{3})/.exec(first)?.[1] ?? 0);
  return size > bytes.length
    ? null
    : [{ status, headers, body: bytes.toString('latin1', end + 4, size) }, size];
}

async function* readMessages(socket: Socket): AsyncGenerator<Packet | Text, never> {
  const pace = createPacer(MIN_PIECE_BYTES);
  let pending: Buffer = Buffer.alloc(0);
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    let startedAt = performance.now();
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk]);
    let cost = chunk.length;
    for (let parsed = parse(pending); parsed !== null; parsed = parse(pending)) {
      pending = pending.subarray(parsed[1]);
      yield parsed[0];
      await pace(cost, performance.now() - startedAt);
      cost = 0;
      startedAt = performance.now();
    }
    await pace(cost, performance.now() - startedAt);
  }
  throw new DriverError('unreachable');
}

/**
 * Yields the keyframes of a stream until `signal` aborts or the stream fails. Redirects are not followed.
 * @param open connects. The socket must close when the signal that it gets aborts.
 */
export async function* readKeyframes(
  open: (signal: AbortSignal) => Promise<RtspConnection>,
  signal: AbortSignal,
): AsyncGenerator<Keyframe> {
  const closing = new AbortController();
  let close = () => closing.abort();
  signal.addEventListener('abort', () => close());
  let keepAlive: NodeJS.Timeout | undefined;
  try {
    const { socket, url, login } = await open(closing.signal);
    socket.setTimeout(TIMEOUT_MS, () => socket.destroy(new DriverError('timeout')));
    const session = new Session(socket, login);
    const methods = (await session.request('OPTIONS', url)).headers.get('public') ?? '';
    const { headers, body } = await session.require('DESCRIBE', url, { Accept: 'application/sdp' });
    const base = /^rtsps?:[!-~]+$/i.exec(headers.get('content-base') ?? '')?.[0] ?? url;
    const { streamUrl, trackUrl, parameterSets } = findVideo(body, base);
    const setup = await session.require('SETUP', trackUrl, {
      Transport: 'RTP/AVP/TCP;unicast;interleaved=0-1',
    });
    // Most printers take one viewer, and are free for the next only once this one has said that it is leaving.
    close = () => {
      if (socket.writable) session.send('TEARDOWN', streamUrl);
      socket.end();
      setTimeout(() => closing.abort(), TEARDOWN_MS).unref();
    };
    const channel = Number(/interleaved=(\d+)/.exec(setup.headers.get('transport') ?? '')?.[1] ?? 0);
    const seconds = Number(/timeout=(\d+)/.exec(setup.headers.get('session') ?? '')?.[1] ?? 60);
    const ping = methods.includes('GET_PARAMETER') ? 'GET_PARAMETER' : 'OPTIONS';
    keepAlive = setInterval(() => session.send(ping, streamUrl), Math.min(60, Math.max(3, seconds)) * 333);

    // Video may arrive before the answer.
    session.send('PLAY', streamUrl, { Range: 'npt=0.000-' });
    const collector = new KeyframeCollector(parameterSets);
    for (let isPlaying = false; !signal.aborted;) {
      const message = await session.next();
      if ('status' in message) {
        if (!isPlaying && message.status !== 0) check(message);
        isPlaying = true;
      } else if (message.channel === channel) {
        const keyframe = collector.addPacket(message.data);
        if (keyframe !== null) yield keyframe;
      }
    }
  } finally {
    clearInterval(keepAlive);
    close();
  }
}

function check<R extends Text>(response: R): R {
  const { status } = response;
  if (status === 200) return response;
  throw new DriverError(
    status === 404 ? 'fileMissing' : status === 401 ? 'wrongKey' : 'badResponse',
    `RTSP ${status}`,
  );
}

type Headers = Readonly<Record<string, string>>;

class Session {
  readonly #socket: Socket;
  readonly #messages: AsyncGenerator<Packet | Text, never>;
  readonly #authenticator: Authenticator;
  #id: string | undefined;
  #sequence = 0;

  constructor(socket: Socket, login: string | null) {
    this.#socket = socket;
    this.#messages = readMessages(socket);
    this.#authenticator = new Authenticator(login);
  }

  async next(): Promise<Packet | Text> {
    return (await this.#messages.next()).value;
  }

  /** Does not wait for the answer. */
  send(method: string, url: string, headers: Headers = {}): void {
    this.#write(method, url, { ...headers, ...this.#authenticator.headers(method, url) });
  }

  request(method: string, url: string, headers: Headers = {}): Promise<Text> {
    return this.#authenticator.request(method, url, async (authorization) => {
      this.#write(method, url, { ...headers, ...authorization });
      let message = await this.next();
      while (!('status' in message) || message.status === 0) message = await this.next();
      this.#id = /^[^;\s]+/.exec(message.headers.get('session') ?? '')?.[0] ?? this.#id;
      return { ...message, challenge: message.headers.get('www-authenticate') };
    });
  }

  async require(...request: Parameters<Session['request']>): Promise<Text> {
    return check(await this.request(...request));
  }

  #write(method: string, url: string, headers: Headers): void {
    const all = {
      CSeq: ++this.#sequence,
      'User-Agent': 'PrintRaft',
      ...(this.#id && { Session: this.#id }),
      ...headers,
    };
    const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
    this.#socket.write(`${method} ${url} RTSP/1.0\r\n${lines.join('')}\r\n`);
  }
}
