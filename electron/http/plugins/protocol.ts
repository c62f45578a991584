/** HTTP-level handling shared by both servers: malformed requests, JSON bodies, 405, pipelining and upgrades. */
import { isUtf8 } from 'node:buffer';
import { type Server, type RequestListener, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { rawErrorResponse, HttpError, errorBody } from '../errors.ts';

/** Timeouts for a whole request and for its headers. Node checks them every 30 s. */
export const REQUEST_TIMEOUTS_MS = { request: 60_000, head: 30_000 } as const;

/** The status and message for each of Node's error codes. Any other code means malformed HTTP. */
const CLIENT_ERRORS: Readonly<Record<string, readonly [status: number, words: string]>> = {
  HPE_HEADER_OVERFLOW: [431, 'Path and headers together must be at most 16 KiB'],
  ERR_HTTP_REQUEST_TIMEOUT: [
    408,
    `The request must arrive within ${REQUEST_TIMEOUTS_MS.request / 1_000} seconds, its headers within ${REQUEST_TIMEOUTS_MS.head / 1_000}`,
  ],
};
const NOT_HTTP = [400, 'The request must be well-formed HTTP'] as const;

/** The latest request on each connection that `allowSlowBody` was called for. */
const slowRequests = new WeakMap<Socket, IncomingMessage>();

/** Lifts the timeout for a whole request. Its connection is closed instead if the body makes no progress for `stallMs`. */
export function allowSlowBody(request: IncomingMessage, stallMs: number = REQUEST_TIMEOUTS_MS.request): void {
  const { socket } = request;
  slowRequests.set(socket, request);
  let seen = socket.bytesRead;
  const timer = setInterval(() => {
    if (request.complete || socket.destroyed) clearInterval(timer);
    else if (socket.bytesRead === seen) socket.destroy();
    seen = socket.bytesRead;
  }, stallMs).unref();
}

/** Responds to a request that Node could not parse and closes the connection. */
export function handleClientError(error: NodeJS.ErrnoException, socket: Socket): void {
  const { code = '' } = error;
  // Node has one timeout for the whole server, but leaves closing the connection to this handler.
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT' && slowRequests.get(socket)?.complete === false) return;
  // No response is possible after a failed TLS handshake.
  if (!socket.writable || /^ERR_(SSL|TLS)_/.test(code)) {
    socket.destroy();
    return;
  }
  const [status, message] =
    (Object.hasOwn(CLIENT_ERRORS, code) ? CLIENT_ERRORS[code] : undefined) ?? NOT_HTTP;
  socket.end(rawErrorResponse(status, message), () => socket.destroy());
}

/**
 * Accepts only JSON, because a cross-site form can post text/plain without a preflight. Invalid UTF-8 is
 * rejected, since decoding it would store replacement characters.
 */
export function acceptOnlyJson(app: FastifyInstance): void {
  const parse = app.getDefaultJsonParser('error', 'error');
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body: Buffer, done) => {
    // Many clients send their default Content-Type with a DELETE that has no body.
    if (request.method === 'DELETE' && body.length === 0) done(null, undefined);
    else if (isUtf8(body)) void parse(request, body.toString('utf8'), done);
    else done(new HttpError(400, 'The body must be UTF-8'));
  });
}

/** Rejects an unknown `Expect` header with an explanation, which Node omits. */
export function rejectUnknownExpect(server: Server): void {
  server.on('checkExpectation', (_request, response) => {
    const body = JSON.stringify(errorBody('Expect must be 100-continue or absent'));
    const length = Buffer.byteLength(body);
    response.writeHead(417, { 'content-type': 'application/json; charset=utf-8', 'content-length': length });
    response.end(body);
  });
}

/* An unsupported method on a known path gets 405 with `Allow` (RFC 9110 §15.5.6). */

/**
 * What `findRoute` really returns: null if there is no route, and no `searchParams` if the path is too long.
 */
type RouteMatch = Readonly<{ params: unknown; searchParams?: unknown }> | null;

/** The static file route matches every path, so it does not show that a path exists. */
const isWildcard = (params: unknown) => typeof params === 'object' && params !== null && '*' in params;

/**
 * Applies to all routes, before body parsing. Call after adding the security hook, so that rejected clients
 * cannot probe paths. The router is queried on demand, because registering every missing method would slow
 * startup by 3%.
 */
export function rejectUnknownMethods(app: FastifyInstance): void {
  const isRouted = (method: string, url: string) => {
    const route = app.findRoute({ method, url }) as RouteMatch;
    return route?.searchParams !== undefined && !isWildcard(route.params);
  };
  app.addHook('onRequest', (request, _reply, done) => {
    if (!request.is404 && !isWildcard(request.params)) return done();
    const allow = app.supportedMethods.filter((method) => isRouted(method, request.url)).join(', ');
    if (allow === '') return done();
    done(
      new HttpError(405, `${request.method} is not allowed for this path. Allowed methods: ${allow}`, {
        allow,
      }),
    );
  });
}

/*
 * Pipelining (RFC 9112 §9.3.2). Node starts any number of pipelined requests at once but notifies only the
 * first when the connection closes, so the others would leak their resources.
 */

/**
 * Requests queued behind the active one. Exceeding this closes the connection, since an error response would
 * have to queue too.
 */
export const MAX_PIPELINED = 64;

/** Wraps the server's current listeners, so that each request starts only after the previous response. */
export function serialisePipelinedRequests(server: Server): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, delta: number) => {
    const total = (waiting.get(socket) ?? 0) + delta;
    waiting.set(socket, total);
    return total;
  };
  const serialise =
    (listeners: readonly RequestListener[]): RequestListener =>
    (request, response) => {
      const { socket } = request;
      const begin = () => {
        if (socket.writable) for (const listener of listeners) listener(request, response);
      };
      // Node assigns the socket to one response at a time.
      if (response.socket !== null) begin();
      else if (count(socket, 1) > MAX_PIPELINED) socket.destroy();
      else
        response.once('socket', () => {
          count(socket, -1);
          begin();
        });
    };
  for (const event of ['request', 'checkExpectation']) {
    const listeners = server.listeners(event) as RequestListener[];
    server.removeAllListeners(event).on(event, serialise(listeners));
  }
}

/*
 * Upgrades to anything but WebSocket are ignored (RFC 9110 §7.8); Java's client and `curl --http2` offer one
 * on every request. Node sends all upgrades to the `upgrade` listener, and Node 20 has no
 * `shouldUpgradeCallback`. So we override the request's `upgrade` property, which Node sets and reads back
 * after parsing the headers.
 */

/** Pass as the server's `IncomingMessage` option. */
export class WebSocketOnlyUpgradeMessage extends IncomingMessage {
  /** Uses `declare`, because the base constructor sets it. */
  declare private isOffered: boolean | null;

  get upgrade(): boolean {
    // Only an upgrade stops the parser, which would otherwise parse thousands of requests on a dead
    // connection. A destroyed request has no socket, despite its type.
    if ((this.socket as Socket | null)?.destroyed === true) return true;
    if (this.isOffered !== true) return false;
    return this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(isOffered: boolean | null) {
    this.isOffered = isOffered;
  }
}

/**
 * Closes the connection after responding to an ignored upgrade. Node's parser discards the bytes buffered
 * after it and could mistake the next request's body for a request.
 */
export function closeAfterIgnoredUpgrade(server: Server): void {
  const mark: RequestListener = ({ headers }, response) => {
    if (headers.upgrade !== undefined) response.setHeader('connection', 'close');
  };
  server.prependListener('request', mark).prependListener('checkExpectation', mark);
}
