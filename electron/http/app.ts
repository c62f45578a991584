/** Fastify setup shared by the loopback and LAN servers: limits and error responses. */
import type { IncomingMessage, Server } from 'node:http';
import type { ServerOptions } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import Fastify from 'fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { validatorCompiler } from 'fastify-type-provider-zod';
import { PROBLEM_TYPE } from '../../shared/contract/problem.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { validationError, validationFailure } from './plugins/validation.ts';
import {
  acceptOnlyJson,
  answerUnreadable,
  ARRIVAL_MS,
  refuseExpectations,
  answerInOrder,
  closeAfterOffers,
  UpgradingToWebSocket,
} from './plugins/protocol.ts';
import { refusedFor } from './error-handler.ts';
import { pathOf, securityHeaders } from './plugins/security.ts';
import { problemBody, Refused, refusalBody, unknownRoute } from './errors.ts';
import { isProxied, leaderOf } from './v1/routes.ts';

/** Eight times the largest meaningful body. Parsing 1 MiB would block the event loop. */
const MAX_BODY_BYTES = 64 * 1024;
/** Longer than any percent-encoded id of 64 characters. */
const MAX_PARAMETER = 2048;
/** Also the listen backlog: a client dropped by the kernel takes seconds to retry. */
export const MAX_CONNECTIONS = 1024;
const CLOSE_TIMEOUT_MS = 2_000;

/** Errors under this prefix use problem details (RFC 9457). */
const V2 = '/api/v2/';

/**
 * Creates an app without routes.
 * @param tls enables HTTPS
 */
export function createApp(
  workstation: Workstation,
  log: Logger,
  tls: ServerOptions | null = null,
): FastifyInstance {
  const fail = (error: unknown, request: FastifyRequest, reply: FastifyReply) => {
    const path = pathOf(request.url);
    const hasLeader = () => leaderOf(workstation.health()) !== null;
    const invalid = validationFailure(error, request);
    const refused = invalid ? validationError(invalid) : refusedFor(error, isProxied(path), hasLeader, log);
    reply.code(refused.status).headers({ 'cache-control': 'no-store', ...refused.headers });
    return path.startsWith(V2)
      ? reply.type(PROBLEM_TYPE).send(JSON.stringify(problemBody(refused)))
      : reply.type('application/json; charset=utf-8').send(refusalBody(refused.message));
  };
  const options = {
    bodyLimit: MAX_BODY_BYTES,
    requestTimeout: ARRIVAL_MS.request,
    forceCloseConnections: 'idle' as const,
    return503OnClosing: false,
    routerOptions: { maxParamLength: MAX_PARAMETER },
    frameworkErrors: (error: Error, request: FastifyRequest, reply: FastifyReply) => {
      void fail(error, request, reply.headers(securityHeaders(undefined)));
    },
    clientErrorHandler: answerUnreadable,
  };
  // The security hook rejects a missing Host header with a better message.
  const server = {
    requireHostHeader: false,
    headersTimeout: ARRIVAL_MS.head,
    IncomingMessage: UpgradingToWebSocket,
  };
  const app: FastifyInstance =
    tls === null
      ? Fastify({ ...options, http: server })
      : Fastify({ ...options, https: { ...tls, ...server } });
  app.server.maxConnections = MAX_CONNECTIONS;
  app.setValidatorCompiler(validatorCompiler);
  // Response schemas only type and document a route. Enforcing them could turn a committed write into a 500.
  app.setSerializerCompiler(() => (data) => JSON.stringify(data));
  acceptOnlyJson(app);
  refuseExpectations(app.server);
  closeAfterOffers(app.server);
  answerInOrder(app.server);
  app.setErrorHandler(fail);
  app.setNotFoundHandler((request, reply) =>
    fail(new Refused(404, unknownRoute(request.method, pathOf(request.url))), request, reply),
  );
  return app;
}

/**
 * Returns a function that closes idle connections immediately and gives busy ones up to 2 s. Call before
 * listening.
 */
export function closerOf(
  app: FastifyInstance,
  event: 'connection' | 'secureConnection' = 'connection',
): () => Promise<void> {
  const silent = trackSilent(app.server, event);
  return async () => {
    for (const socket of silent) socket.destroy();
    const timer = setTimeout(() => app.server.closeAllConnections(), CLOSE_TIMEOUT_MS);
    await app.close().finally(() => clearTimeout(timer));
  };
}

/**
 * Tracks connections that have sent no request. Browsers open them speculatively, and Node counts them as
 * busy.
 */
function trackSilent(server: Server, event: string): ReadonlySet<Socket> {
  const silent = new Set<Socket>();
  server.on(event, (socket: Socket) => {
    silent.add(socket);
    socket.once('close', () => silent.delete(socket));
  });
  for (const asked of ['request', 'upgrade'] as const) {
    server.on(asked, ({ socket }: IncomingMessage) => silent.delete(socket));
  }
  return silent;
}

/** Returns null before the server is listening. */
export function portOf(app: FastifyInstance): number | null {
  // A TCP server's address is never a string.
  return (app.server.address() as AddressInfo | null)?.port ?? null;
}
