/** Fastify setup shared by the loopback and LAN servers: limits and error responses. */
import type { IncomingMessage, Server } from 'node:http';
import type { ServerOptions } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import Fastify from 'fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { validatorCompiler } from 'fastify-type-provider-zod';
import { PROBLEM_TYPE } from '#shared/contract/problem.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import { validationError, validationFailure } from './plugins/validation.ts';
import {
  acceptOnlyJson,
  handleClientError,
  REQUEST_TIMEOUTS_MS,
  rejectUnknownExpect,
  serialisePipelinedRequests,
  closeAfterIgnoredUpgrade,
  WebSocketOnlyUpgradeMessage,
} from './plugins/protocol.ts';
import { bodyTooLarge, toHttpError } from './error-handler.ts';
import { pathOf, securityHeaders } from './plugins/security.ts';
import { problemBody, HttpError, errorBody, unknownRoute } from './errors.ts';
import { sendAndLinger } from './responses.ts';
import { isProxied, leaderOf } from './v1/routes.ts';
import { checkUnknownFields } from './v2/unknown-fields.ts';

/** The largest request body, unless a route has its own limit. Parsing 1 MiB would block the event loop. */
const MAX_BODY_BYTES = 64 * 1024;
/** The longest path parameter. It is longer than any percent-encoded id of 64 characters. */
const MAX_PARAM_LENGTH = 2048;
/**
 * The most open connections. This is also the listen backlog, because a client dropped by the kernel takes seconds to
 * retry.
 */
export const MAX_CONNECTIONS = 1024;
const CLOSE_TIMEOUT_MS = 2_000;

/** A request past a limit is refused while its body is still on the way. */
const LIMIT_STATUSES = [413, 503, 507];

/** Errors under this prefix use problem details (RFC 9457). */
const V2_PREFIX = '/api/v2/';

/**
 * Creates an app without routes.
 * @param tls enables HTTPS
 */
export function createApp(
  workstation: Workstation,
  log: Logger,
  tls: ServerOptions | null = null,
): FastifyInstance {
  const sendError = (error: unknown, request: FastifyRequest, reply: FastifyReply) => {
    const path = pathOf(request.url);
    const hasLeader = () => leaderOf(workstation.health()) !== null;
    const invalid = validationFailure(error, request);
    const httpError = invalid
      ? validationError(invalid)
      : (bodyTooLarge(error, request.routeOptions.bodyLimit) ??
        toHttpError(error, isProxied(path), hasLeader, log));
    reply.code(httpError.status).headers({ 'cache-control': 'no-store', ...httpError.headers });
    const isV2 = path.startsWith(V2_PREFIX);
    const body = JSON.stringify(isV2 ? problemBody(httpError) : errorBody(httpError.message));
    reply.type(isV2 ? PROBLEM_TYPE : 'application/json; charset=utf-8');
    return LIMIT_STATUSES.includes(httpError.status) ? sendAndLinger(reply, body) : reply.send(body);
  };
  const options = {
    bodyLimit: MAX_BODY_BYTES,
    requestTimeout: REQUEST_TIMEOUTS_MS.request,
    forceCloseConnections: 'idle' as const,
    return503OnClosing: false,
    routerOptions: { maxParamLength: MAX_PARAM_LENGTH },
    frameworkErrors: (error: Error, request: FastifyRequest, reply: FastifyReply) => {
      void sendError(error, request, reply.headers(securityHeaders(undefined)));
    },
    clientErrorHandler: handleClientError,
    // Keeps Fastify from loading Ajv for its own compilers, which are replaced below.
    schemaController: { compilersFactory: { buildValidator: noCompiler, buildSerializer: noCompiler } },
  };
  // The security hook rejects a missing Host header with a better message.
  const server = {
    requireHostHeader: false,
    headersTimeout: REQUEST_TIMEOUTS_MS.head,
    IncomingMessage: WebSocketOnlyUpgradeMessage,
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
  rejectUnknownExpect(app.server);
  closeAfterIgnoredUpgrade(app.server);
  serialisePipelinedRequests(app.server);
  app.addHook('preValidation', (request, _reply, done) => {
    const isV2 = request.routeOptions.url?.startsWith(V2_PREFIX) === true;
    done((isV2 ? checkUnknownFields(request) : null) ?? undefined);
  });
  app.setErrorHandler(sendError);
  app.setNotFoundHandler((request, reply) =>
    sendError(new HttpError(404, unknownRoute(request.method, pathOf(request.url))), request, reply),
  );
  return app;
}

/**
 * Returns a function that closes idle connections immediately and gives busy ones up to 2 s. Call before
 * listening.
 */
export function createCloser(
  app: FastifyInstance,
  event: 'connection' | 'secureConnection' = 'connection',
): () => Promise<void> {
  const unused = trackUnusedSockets(app.server, event);
  return async () => {
    for (const socket of unused) socket.destroy();
    const timer = setTimeout(() => app.server.closeAllConnections(), CLOSE_TIMEOUT_MS);
    await app.close().finally(() => clearTimeout(timer));
  };
}

/**
 * Tracks connections that have sent no request. Browsers open them speculatively, and Node counts them as
 * busy.
 */
function trackUnusedSockets(server: Server, event: string): ReadonlySet<Socket> {
  const unused = new Set<Socket>();
  server.on(event, (socket: Socket) => {
    unused.add(socket);
    socket.once('close', () => unused.delete(socket));
  });
  for (const requestEvent of ['request', 'upgrade'] as const) {
    server.on(requestEvent, ({ socket }: IncomingMessage) => unused.delete(socket));
  }
  return unused;
}

/** Returns null before the server is listening. */
export function listeningPort(app: FastifyInstance): number | null {
  // A TCP server's address is never a string.
  return (app.server.address() as AddressInfo | null)?.port ?? null;
}

function noCompiler(): never {
  throw new Error('Schemas are compiled by Zod.');
}
