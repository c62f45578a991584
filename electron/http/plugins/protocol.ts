/** HTTP-level handling shared by both servers: malformed requests, JSON bodies, 405, pipelining and upgrades. */
import { isUtf8 } from 'node:buffer';
import { type Server, type RequestListener, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { rawRefusal, Refused, refusalBody } from '../errors.ts';

/** How long a request may take to come, and its head. Node looks every 30 s. */
export const ARRIVAL_MS = { request: 60_000, head: 30_000 } as const;

/** By the code of Node's error; everything else is not HTTP. */
const UNREADABLE: Readonly<Record<string, readonly [status: number, words: string]>> = {
  HPE_HEADER_OVERFLOW: [431, 'Path and headers together must be at most 16 KiB'],
  ERR_HTTP_REQUEST_TIMEOUT: [
    408,
    `The request must arrive within ${ARRIVAL_MS.request / 1_000} seconds, its headers within ${ARRIVAL_MS.head / 1_000}`,
  ],
};
const NOT_HTTP = [400, 'The request must be well-formed HTTP'] as const;

/** Answers what Node could not read as a request, and closes the connection. */
export function answerUnreadable(error: NodeJS.ErrnoException, socket: Socket): void {
  const { code = '' } = error;
  // A TLS connection that never came about has nothing to be answered in.
  if (!socket.writable || /^ERR_(SSL|TLS)_/.test(code)) {
    socket.destroy();
    return;
  }
  const [status, words] = (Object.hasOwn(UNREADABLE, code) ? UNREADABLE[code] : undefined) ?? NOT_HTTP;
  socket.end(rawRefusal(status, words), () => socket.destroy());
}

/**
 * Takes JSON and nothing else: as text/plain a form of a foreign page could post it without asking
 * first. What is not UTF-8 is refused: decoding would put other characters into the records.
 */
export function acceptOnlyJson(app: FastifyInstance): void {
  const parse = app.getDefaultJsonParser('error', 'error');
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body: Buffer, done) => {
    if (isUtf8(body)) void parse(request, body.toString('utf8'), done);
    else done(new Refused(400, 'The body must be UTF-8'));
  });
}

/** Node would refuse an `Expect` that it does not know without saying why. */
export function refuseExpectations(server: Server): void {
  server.on('checkExpectation', (_request, response) => {
    const body = JSON.stringify(refusalBody('Expect must be 100-continue or absent'));
    const length = Buffer.byteLength(body);
    response.writeHead(417, { 'content-type': 'application/json; charset=utf-8', 'content-length': length });
    response.end(body);
  });
}

/* A path that is there, asked in a way that it does not know: 405 with `Allow` (RFC 9110 §15.5.6). */

/** What `findRoute` gives, unlike its type: null for no route, and no `searchParams` with its stand-in for a path that is too long. */
type Found = Readonly<{ params: unknown; searchParams?: unknown }> | null;

/** The console's files are looked for under every path: their route tells nothing of one. */
const isWildcard = (params: unknown) => typeof params === 'object' && params !== null && '*' in params;

/**
 * For all routes of `app`, before a body is looked at. To be called after its guard is added: whom that refuses learns of no path.
 * The router is asked when it happens, since a route for each method that a path lacks would make a start 3 % longer.
 */
export function refuseUnknownMethods(app: FastifyInstance): void {
  const isRouted = (method: string, url: string) => {
    const route = app.findRoute({ method, url }) as Found;
    return route?.searchParams !== undefined && !isWildcard(route.params);
  };
  app.addHook('onRequest', (request, _reply, done) => {
    if (!request.is404 && !isWildcard(request.params)) return done();
    const allow = app.supportedMethods.filter((method) => isRouted(method, request.url)).join(', ');
    if (allow === '') return done();
    done(
      new Refused(405, `${request.method} is not allowed for this path. Allowed methods: ${allow}`, {
        allow,
      }),
    );
  });
}

/*
 * Requests that come over one connection before the earlier ones are answered (RFC 9112 §9.3.2). Node would begin all of them,
 * however many, and tells none but the first that the connection is gone: what they hold would be held for good.
 */

/** Behind the one that is being answered. Even a refusal would have to wait, so one more ends the connection. */
export const MAX_PIPELINED = 64;

/** Puts itself before those who listen to `server` by now: each request begins when the one before it is answered. */
export function answerInOrder(server: Server): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, more: number) => {
    const now = (waiting.get(socket) ?? 0) + more;
    waiting.set(socket, now);
    return now;
  };
  const inTurn =
    (serve: readonly RequestListener[]): RequestListener =>
    (request, response) => {
      const { socket } = request;
      const begin = () => {
        if (socket.writable) for (const listener of serve) listener(request, response);
      };
      // Node gives the connection to one response at a time.
      if (response.socket !== null) begin();
      else if (count(socket, 1) > MAX_PIPELINED) socket.destroy();
      else
        response.once('socket', () => {
          count(socket, -1);
          begin();
        });
    };
  for (const event of ['request', 'checkExpectation']) {
    const serve = server.listeners(event) as RequestListener[];
    server.removeAllListeners(event).on(event, inTurn(serve));
  }
}

/*
 * Offers of any protocol but WebSocket are ignored (RFC 9110 §7.8): Java's client and `curl --http2` make one with every call.
 * A server that listens for upgrades is handed all of them, and Node 20 has no `shouldUpgradeCallback` yet. It goes by the
 * request's `upgrade`, which it sets and reads again once the headers are there.
 */

/** For a server's option `IncomingMessage`. */
export class UpgradingToWebSocket extends IncomingMessage {
  /** Only declared: it is first set by the constructor above this one. */
  declare private isOffered: boolean | null;

  get upgrade(): boolean {
    // Only an upgrade stops the parser, which would else go through thousands of requests that nobody will answer.
    // (A request that was destroyed as a stream has no socket, whatever its type says.)
    if ((this.socket as Socket | null)?.destroyed === true) return true;
    if (this.isOffered !== true) return false;
    return this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(isOffered: boolean | null) {
    this.isOffered = isOffered;
  }
}

/**
 * Ends a connection with the answer to such an offer. Node's parser drops what it has read behind one, so that it could take
 * the body of the next request for a request.
 */
export function closeAfterOffers(server: Server): void {
  const mark: RequestListener = ({ headers }, response) => {
    if (headers.upgrade !== undefined) response.setHeader('connection', 'close');
  };
  server.prependListener('request', mark).prependListener('checkExpectation', mark);
}
