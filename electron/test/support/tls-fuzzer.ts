/** A fuzzing client that speaks real TLS, corrupts it on the wire and disconnects abruptly. */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as turn, setTimeout as pause } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import * as fc from 'fast-check';
import { MAX_PIPELINED } from '../../http/plugins/protocol.ts';

const record = (type: number, length: number) =>
  Buffer.concat([Buffer.from([type, 3, 3, length >> 8, length & 255]), Buffer.alloc(length)]);

/** Each returns the chunks to send in place of `bytes`. */
const CORRUPTIONS = {
  none: (bytes) => [bytes],
  split: (bytes, at) => [bytes.subarray(0, at), bytes.subarray(at, at + 1), bytes.subarray(at + 1)],
  truncated: (bytes, at) => [bytes.subarray(0, at)],
  mutated: (bytes, at) => [bytes.map((byte, n) => (n === at ? ~byte : byte))],
  doubled: (bytes) => [bytes, bytes],
  'trailing corrupt record': (bytes, at) => [Buffer.concat([bytes, record(20 + (at % 4), 30)])],
  'trailing oversized record': (bytes) => [bytes, record(23, 60_000)],
} satisfies Record<string, (bytes: Buffer, at: number) => Uint8Array[]>;

const DISCONNECTS = {
  'half-close': (socket) => socket.end(),
  close: (socket) => socket.destroy(),
  reset: (socket) => socket.resetAndDestroy(),
  'broken record': (socket) => socket.end(record(23, 30)),
  close_notify: (_socket, tls) => tls.end(),
} satisfies Record<string, (socket: Socket, tls: TLSSocket) => unknown>;

const keyOf = <K extends string>(table: Record<K, unknown>) =>
  fc.constantFrom(...(Object.keys(table) as K[]));

export const tlsFaults = fc.record({
  harm: keyOf(CORRUPTIONS),
  /** Index of the TLS write to corrupt. The first two are the handshake. */
  write: fc.nat(3),
  at: fc.oneof(fc.nat(10), fc.nat(2_000)),
  /** How long to wait for a response. Randomised so that the disconnect hits the server at any stage. */
  patienceMs: fc.constantFrom(0, 2, 20, 200),
  end: keyOf(DISCONNECTS),
});
type TlsFault = typeof tlsFaults extends fc.Arbitrary<infer T> ? T : never;

/** Milestones: handshake completed, TLS alert received, application data received. */
export type Milestone = 'secured' | 'alerted' | 'answered';

/** Runs one fuzzed session on a connected socket, which may be left half open. */
export async function fuzzConnection(
  socket: Socket,
  secure: (transport: Duplex) => TLSSocket,
  payloads: readonly (string | Buffer)[],
  { harm, write, at, patienceMs: timeoutMs, end }: TlsFault,
): Promise<ReadonlySet<Milestone>> {
  const reached = new Set<Milestone>();
  let writes = 0;
  const send = async (bytes: Buffer) => {
    const corruption = writes++ === write ? harm : 'none';
    for (const piece of CORRUPTIONS[corruption](bytes, at % bytes.length)) {
      if (socket.writable) socket.write(piece);
      await turn();
    }
    if (corruption !== 'none' && corruption !== 'split') transport.emit('spoilt');
  };
  const transport = new Duplex({
    read: () => undefined,
    write: (bytes: Buffer, _encoding, done) => void send(bytes).then(() => done()),
    final: (done) => void socket.end(done),
  });
  socket.on('data', (chunk) => transport.push(chunk));
  const tls = secure(transport)
    .on('secureConnect', () => reached.add('secured'))
    .on('data', () => reached.add('answered'))
    .on('error', ({ message }: Error) => message.includes('alert') && reached.add('alerted'));
  const next = (stream: Duplex, event: string) => new Promise((resolve) => stream.once(event, resolve));
  const closed = Promise.race([next(socket, 'end'), next(socket, 'close')]);

  await Promise.race([
    closed,
    next(tls, 'secureConnect'),
    next(transport, 'spoilt').then(() => pause(timeoutMs)),
  ]);
  for (const payload of reached.has('secured') ? payloads : []) {
    tls.write(payload);
    await Promise.race([closed, next(tls, 'data'), pause(timeoutMs)]);
  }
  const canNotify = reached.has('secured') && !reached.has('alerted') && tls.writable;
  if (socket.writable) DISCONNECTS[end === 'close_notify' && !canNotify ? 'half-close' : end](socket, tls);
  return reached;
}

/** Generates raw, possibly pipelined requests for the device port. */
export function hostileRequests(port: number, token: string): fc.Arbitrary<string> {
  const request = (requestLine: string, ...headers: string[]) =>
    [`${requestLine} HTTP/1.1`, `Host: 127.0.0.1:${port}`, ...headers, '\r\n'].join('\r\n');
  const bearer = `Authorization: Bearer ${token}`;
  const upgrade = [
    'Connection: Upgrade',
    'Sec-WebSocket-Version: 13',
    `Sec-WebSocket-Key: ${'A'.repeat(22)}==`,
  ];
  const post = request('POST /api/v2/session', 'Content-Type: application/json', 'Content-Length: 60000');
  const single = [[], [bearer]].flatMap((credentials) => [
    ...['HEAD /', 'GET /api/v2/session', 'GET /%zz', 'CONNECT a:1', 'no'].map((requestLine) =>
      request(requestLine, ...credentials),
    ),
    ...['websocket', 'h2c'].map((to) =>
      request('GET /console', ...upgrade, `Upgrade: ${to}`, ...credentials),
    ),
  ]);
  const times = fc.constantFrom(1, 1, 8, MAX_PIPELINED + 2);
  return fc.oneof(
    {
      weight: 3,
      arbitrary: fc
        .tuple(fc.constantFrom(post, ...single), times)
        .map(([character, n]) => character.repeat(n)),
    },
    // A file response ends with an empty write.
    { weight: 3, arbitrary: fc.constantFrom(1, 8).map((n) => request('GET /', bearer).repeat(n)) },
    // A body queued behind an endless response makes the HTTP server stop reading.
    {
      weight: 1,
      arbitrary: fc.nat(50_000).map((n) => request('GET /api/v2/events', bearer) + post + ' '.repeat(n)),
    },
  );
}
