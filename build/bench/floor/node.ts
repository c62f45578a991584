/**
 * The least that a write takes in Node: it is on the disks of two of three processes, which speak MessagePack over TLS,
 * before a console is told. No terms, no NeDB, nothing that would survive a crash, and no records unless it is told `least` or `rules`.
 * `node.ts DIRECTORY bare|least|rules PORT [PORT OF A FOLLOWER…]`: whoever has followers leads. Sends `ready` over IPC. Where the directory
 * has no `tls.json` it speaks without TLS, to tell what that costs.
 */
import { existsSync, fdatasync, openSync, readFileSync, write } from 'node:fs';
import { createServer as serveHttp } from 'node:http';
import { connect as connectBare, createServer as serveBare, type Socket } from 'node:net';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';
import { type WebSocket, WebSocketServer } from 'ws';
import { inOneWrite } from '../../../electron/http/one-write.ts';
import { decodeBody, encodeFrame, FrameReader } from '../../../electron/links/frames.ts';
import type { Params } from '../../../shared/contract/protocol.ts';
import { Least } from './least.ts';
import { Rules } from './rules.ts';

const [directory = '', kind, port = '', ...followers] = process.argv.slice(2);
const machine = kind === 'rules' ? new Rules() : kind === 'least' ? new Least() : null;
const secret = join(directory, 'tls.json');
const credentials = existsSync(secret)
  ? (JSON.parse(readFileSync(secret, 'utf8')) as Readonly<{ key: string; cert: string }>)
  : null;
const file = openSync(join(directory, port), 'a');
const MAX_FRAME = 2 ** 24;

/** Keeps what comes in, as much as there is in one write. @param kept told the number of the newest that is on disk */
function disk(kept: (n: number) => void): (n: number, bytes: Uint8Array) => void {
  let [gathered, newest, isBusy]: [Uint8Array[], number, boolean] = [[], 0, false];
  const drain = () => {
    isBusy = gathered.length > 0;
    if (!isBusy) return;
    const [bytes, n] = [Buffer.concat(gathered), newest];
    gathered = [];
    write(file, bytes, (failed) => {
      if (failed !== null) throw failed;
      fdatasync(file, (cause) => {
        if (cause !== null) throw cause;
        kept(n);
        drain();
      });
    });
  };
  return (n, bytes) => {
    gathered.push(bytes);
    newest = n;
    if (!isBusy) drain();
  };
}

function listen(socket: Socket, heard: (value: unknown, body: Uint8Array) => void): void {
  const reader = new FrameReader();
  socket.setNoDelay(true).on('data', (chunk: Buffer) => {
    reader.push(
      chunk,
      () => MAX_FRAME,
      (body) => {
        const decoded = decodeBody(body);
        if (decoded.ok) heard(decoded.value, body);
        return decoded.ok;
      },
    );
  });
}

function follow(): void {
  const meet = (socket: Socket) => {
    const unapplied: string[] = [];
    const keep = disk((n) => {
      socket.write(encodeFrame(n));
      // Behind the answer, where it keeps nobody waiting.
      const entries = unapplied.splice(0);
      machine?.apply(entries);
    });
    listen(socket, (batch, body) => {
      const { n, entries } = batch as { n: number; entries: readonly string[] };
      keep(n, body);
      unapplied.push(...entries);
    });
  };
  const server = credentials === null ? serveBare(meet) : createServer(credentials, meet);
  server.listen(Number(port), '127.0.0.1', () => process.send?.('ready'));
}

type Asked = Readonly<{ socket: WebSocket; stream: Socket; id: number; entry: string }>;
const entriesOf = (asked: readonly Asked[]) => asked.map(({ entry }) => entry);

function lead(): void {
  /** The newest batch on each one's disk, this one's first. */
  const reached = [0, ...followers.map(() => 0)];
  const open: { n: number; asked: readonly Asked[] }[] = [];
  const advance = (who: number, n: number) => {
    reached[who] = n;
    const committed = reached.toSorted((a, b) => b - a)[Math.floor(reached.length / 2)] ?? 0;
    for (let [first] = open; first !== undefined && first.n <= committed; [first] = open) {
      open.shift();
      propose();
      machine?.apply(entriesOf(first.asked));
      for (const { socket, stream, id } of first.asked) {
        inOneWrite(stream);
        socket.send(JSON.stringify({ id, result: { ok: true } }));
      }
    }
  };
  const sockets = followers.map((each, n) => {
    const place = { host: '127.0.0.1', port: Number(each) };
    const socket =
      credentials === null
        ? connectBare(place)
        : connect({ ...place, ca: credentials.cert, checkServerIdentity: () => undefined });
    listen(socket, (reply) => advance(n + 1, reply as number));
    return socket;
  });
  const keep = disk((n) => advance(0, n));
  let [waiting, last]: [Asked[], number] = [[], 0];
  /** One batch at a time: what comes meanwhile is the next. */
  const propose = () => {
    if (waiting.length === 0 || open.length > 0) return;
    const [n, asked] = [(last += 1), waiting];
    waiting = [];
    open.push({ n, asked });
    const frame = encodeFrame({ n, entries: entriesOf(asked) });
    for (const socket of sockets) socket.write(frame);
    keep(n, frame);
  };
  const http = serveHttp();
  new WebSocketServer({ server: http, perMessageDeflate: false }).on(
    'connection',
    (socket, { socket: stream }) => {
      socket.on('message', (data: Buffer) => {
        const text = data.toString();
        const { id, request, params } = JSON.parse(text) as {
          id: number;
          request: string;
          params: Params<'execute'>;
        };
        if (request === 'hello') return socket.send(JSON.stringify({ id, result: {} }));
        waiting.push({ socket, stream, id, entry: machine?.entryOf(params) ?? text });
        if (waiting.length === 1) setImmediate(propose);
      });
    },
  );
  http.listen(Number(port), '127.0.0.1', () => process.send?.('ready'));
}

if (followers.length > 0) lead();
else follow();
