/** Serves the client protocol as JSON text frames at `/console`. */
import type { IncomingMessage, Server } from 'node:http';
import { type Duplex, finished } from 'node:stream';
import type { Logger } from '../../platform/logging/logger.ts';
import { WebSocketServer, type WebSocket } from 'ws';
import type { ClientSession } from '../../api/client-session.ts';
import { pathOf } from './security.ts';
import { readInSlices } from './sliced-reader.ts';
import { rawErrorResponse, unknownRoute } from '../errors.ts';
import { createTextConnection, type TextPort } from '../../api/clients/text-connection.ts';
import { MAX_MESSAGE_LENGTH } from '#shared/contract/limits.ts';
import { createConcurrencyLimit, type Quota } from '../concurrency-limit.ts';
import { toHttpError } from '../error-handler.ts';

const SOCKET_PATH = '/console';

/** A client with a larger backlog is dead or hostile and is disconnected. */
const MAX_BUFFERED_BYTES = 8 * 1024 * 1024;
/** Estimated heap cost of a queued frame's writes and callbacks. */
const FRAME_OVERHEAD_BYTES = 1024;
/** `drained` waits until at most this much is unsent. */
const DRAINED_BYTES = 128 * 1024;
/** The share is a few tabs, so a class of any size gets in. */
const SOCKETS: Quota = { of: 'open pages', max: 64, share: 4 };
const HEARTBEAT_MS = 10_000;

type OpenSession = (request: IncomingMessage) => Promise<ClientSession>;

/** An upgrade does not pass through Fastify's hooks, so its origin has to be checked separately. */
export const afterOriginCheck =
  (checkOrigin: (request: IncomingMessage) => Error | null, openSession: OpenSession): OpenSession =>
  async (request) => {
    const rejection = checkOrigin(request);
    if (rejection !== null) throw rejection;
    return openSession(request);
  };

/**
 * Accepts WebSocket upgrades. Returns a function that closes all connections.
 * @param openSession rejects with HttpError to refuse an upgrade
 */
export function serveWebSockets(
  server: Server,
  openSession: OpenSession,
  build: string,
  log: Logger,
  heartbeatMs: number = HEARTBEAT_MS,
): () => void {
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_LENGTH,
    perMessageDeflate: false,
  });

  const limit = createConcurrencyLimit(SOCKETS);

  /** Any message since the last ping counts, because the pong may be queued behind unread data. */
  const isAlive = new WeakMap<WebSocket, boolean>();
  const open = (socket: WebSocket, stream: Duplex, session: ClientSession) => {
    isAlive.set(socket, true);
    for (const event of ['pong', 'message']) socket.on(event, () => isAlive.set(socket, true));
    serve(socket, session, build, log);
    readInSlices(stream);
  };

  server.on('upgrade', (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    stream.on('error', () => stream.destroy());
    if (stream.destroyed) return;
    const path = pathOf(request.url ?? '/');
    // Destroy the stream explicitly: it is no longer read, so the peer's FIN would go unnoticed.
    const reject = (response: string) => stream.end(response, () => stream.destroy());
    openSession(request)
      .then((session) => {
        if (path !== SOCKET_PATH) return reject(rawErrorResponse(404, unknownRoute('GET', path)));
        finished(stream, limit.acquire(session.workstation().principal));
        return sockets.handleUpgrade(request, stream, head, (socket) => open(socket, stream, session));
      })
      .catch((error: unknown) => {
        const { status, message, headers } = toHttpError(error, false, () => true, log);
        reject(rawErrorResponse(status, message, headers));
      });
  });

  const heartbeat = setInterval(() => {
    for (const socket of sockets.clients) {
      if (isAlive.get(socket) !== true) {
        socket.terminate();
        continue;
      }
      isAlive.set(socket, false);
      socket.ping();
    }
  }, heartbeatMs);
  heartbeat.unref();

  return () => {
    clearInterval(heartbeat);
    for (const socket of sockets.clients) socket.terminate();
    sockets.close();
  };
}

function serve(socket: WebSocket, session: ClientSession, build: string, log: Logger): void {
  const port = createPort(socket);
  const client = createTextConnection(session, build, port, log);
  const unwatch = session.watch(({ identity }) => {
    if (identity === null) socket.terminate();
  });
  socket.on('close', unwatch);
  socket.on('message', (data: Buffer, isBinary: boolean) => {
    if (port.unsent() + port.unsentFrames() * FRAME_OVERHEAD_BYTES > MAX_BUFFERED_BYTES) {
      socket.terminate();
      return;
    }
    if (isBinary) {
      client.close();
      socket.close(1003, 'Frames must be text.');
      return;
    }
    client.receive(data.toString('utf8'));
  });
  socket.on('close', () => client.close());
  // ws closes the connection itself after an error (oversized frame, invalid UTF-8, lost peer).
  socket.on('error', () => client.close());
}

function createPort(socket: WebSocket): TextPort & Readonly<{ unsentFrames: () => number }> {
  let frames = 0;
  let waiters: (() => void)[] = [];
  const wake = () => {
    for (const waiter of waiters.splice(0)) waiter();
  };
  const isDrained = () => socket.bufferedAmount <= DRAINED_BYTES || socket.readyState !== socket.OPEN;
  socket.on('close', wake);
  return {
    send(text) {
      if (socket.readyState !== socket.OPEN) return;
      frames += 1;
      socket.send(text, () => {
        frames -= 1;
        if (isDrained()) wake();
      });
    },
    unsent: () => socket.bufferedAmount,
    unsentFrames: () => frames,
    drained: () =>
      new Promise((resolve) => {
        if (isDrained()) resolve();
        else waiters = [...waiters, resolve];
      }),
  };
}
