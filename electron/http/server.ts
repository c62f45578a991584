/** The loopback HTTP server: REST, the web UI and its WebSocket. */
import type { IncomingMessage } from 'node:http';
import type { Logger } from '../platform/logging/logger.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import { createCloser, createApp, MAX_CONNECTIONS, listeningPort } from './app.ts';
import { registerWebUi } from './plugins/static-files.ts';
import { registerAuthentication } from './plugins/authentication.ts';
import type { Authenticator } from './auth/authenticator.ts';
import { requestHeadOf, loopbackSite, checkRequestOrigin, securityHeaders } from './plugins/security.ts';
import { registerMembership } from './v2/membership.ts';
import { registerProof } from './v2/proof.ts';
import { rejectUnknownMethods } from './plugins/protocol.ts';
import { HttpError } from './errors.ts';
import { assertHttpHost, httpListenError } from './listen-errors.ts';
import { registerV1 } from './v1/routes.ts';
import { registerMetrics } from './plugins/metrics.ts';
import { afterOriginCheck, serveWebSockets } from './plugins/websocket.ts';
import type { ConcurrencyLimit } from './concurrency-limit.ts';
import { registerOctoPrint } from './integrations/octoprint.ts';
import { registerSpoolman } from './integrations/spoolman/routes.ts';
import { registerV2 } from './v2/routes.ts';

export type HttpOptions = Readonly<{
  workstation: Workstation;
  /** 127.0.0.1, localhost or ::1. Unencrypted HTTP is loopback only. */
  host: string;
  /** 0 picks a free port. */
  port: number;
  /** Directory of the built web UI, if any. */
  uiDirectory: string | null;
  /** Build ID. A UI from a different build reloads. */
  build: string;
  auth: Authenticator;
  /** Treats every client as the owner. The Host and Origin checks still apply. */
  noAuth?: boolean;
  /** Enables the route through which the CLI recognises this workstation. */
  ownerToken?: string;
  /** Limit on concurrent imports, shared by all servers. */
  imports: ConcurrencyLimit;
  /** Returns the text for `/metrics`. Omit to disable the route. */
  metrics?: () => Promise<string>;
  log: Logger;
}>;

export type HttpServer = Readonly<{
  address: Readonly<{ host: string; port: number }>;
  /** Stops listening, closes WebSockets and event streams, and gives in-flight requests up to 2 s. */
  close: () => Promise<void>;
}>;

/** Starts the server. Rejects with `PortTakenError` or `ListenError`. */
export async function startHttp(options: HttpOptions): Promise<HttpServer> {
  const { workstation, auth, noAuth = false, build, log } = options;
  const host = assertHttpHost(options.host);
  const app = createApp(workstation, log);
  const port = () => listeningPort(app) ?? options.port;
  const checkOrigin = (request: IncomingMessage): HttpError | null => {
    const rejection = checkRequestOrigin(requestHeadOf(request), loopbackSite(port()));
    return rejection === null ? null : new HttpError(403, rejection);
  };
  // The security check runs before any other handling.
  app.addHook('onRequest', (request, reply, done) => {
    const rejection = checkOrigin(request.raw);
    reply.headers(securityHeaders(rejection === null ? request.headers.host : undefined));
    done(rejection ?? undefined);
  });
  const http = await registerAuthentication(app, port, { auth, listener: 'loopback', noAuth });
  rejectUnknownMethods(app);
  registerV1(app, workstation, build);
  registerV2(app, http, build, { log, imports: options.imports });
  registerMembership(app);
  const integrations = { auth, listener: 'loopback', noAuth, log } as const;
  registerOctoPrint(app, integrations);
  if (options.ownerToken !== undefined) registerProof(app, options.ownerToken);
  if (options.metrics !== undefined) registerMetrics(app, options.metrics);
  await registerWebUi(app, options.uiDirectory);
  const openSession = afterOriginCheck(checkOrigin, http.openSession);
  const closeSockets = serveWebSockets(app.server, openSession, build, log);
  registerSpoolman(app, integrations, checkOrigin);
  const closeApp = createCloser(app);
  const close = () => {
    closeSockets();
    return closeApp();
  };
  try {
    await app.listen({ host, port: options.port, backlog: MAX_CONNECTIONS });
  } catch (error) {
    await close();
    throw httpListenError(error, host, options.port);
  }
  return { address: { host, port: port() }, close };
}
