/** The loopback HTTP server: REST, the web UI and its WebSocket. */
import type { IncomingMessage } from 'node:http';
import { messageOf } from '../../shared/contract/message-of.ts';
import { Troubled, trouble } from '../../shared/contract/troubles.ts';
import type { Logger } from '../logging/logger.ts';
import type { Workstation } from '../workstation-interface.ts';
import { closerOf, createApp, MAX_CONNECTIONS, portOf } from './app.ts';
import { registerConsole } from './plugins/static-files.ts';
import { type DeviceDesk, registerDevices } from './v2/devices.ts';
import { claimOf, loopbackSite, refusalOf, securityHeaders } from './plugins/security.ts';
import { registerMembership } from './v2/membership.ts';
import { refuseUnknownMethods } from './plugins/protocol.ts';
import { Refused } from './errors.ts';
import { registerV1 } from './v1/routes.ts';
import { registerMetrics } from './plugins/metrics.ts';
import { serveSockets } from './plugins/websocket.ts';
import type { Room } from './concurrency-limit.ts';
import { registerV2 } from './v2/routes.ts';

/** The server could not listen. The message is user-facing. */
export class ListenError extends Troubled {
  override readonly name: string = 'ListenError';
}

export class PortTakenError extends ListenError {
  override readonly name = 'PortTakenError';
}

export type HttpOptions = Readonly<{
  workstation: Workstation;
  /** 127.0.0.1, localhost or ::1. Unencrypted HTTP is loopback only. */
  host: string;
  /** 0 picks a free port. */
  port: number;
  /** Directory of the built web UI, if any. */
  consoleDirectory: string | null;
  /** Build ID. A UI from a different build reloads. */
  build: string;
  /** Enables the routes for managing LAN devices, which only this server has. */
  devices?: DeviceDesk;
  /** Limit on concurrent imports, shared by all servers. */
  imports: Room;
  /** Returns the text for `/metrics`. Omit to disable the route. */
  metrics?: () => Promise<string>;
  log: Logger;
}>;

export type Http = Readonly<{
  address: Readonly<{ host: string; port: number }>;
  /** Stops listening, closes WebSockets and event streams, and gives in-flight requests up to 2 s. */
  close: () => Promise<void>;
}>;

/** `localhost` can resolve to two addresses, either of which may be unavailable, so pick one. */
const LISTEN_HOSTS: Readonly<Record<string, string>> = {
  '127.0.0.1': '127.0.0.1',
  localhost: '127.0.0.1',
  '::1': '::1',
  '[::1]': '::1',
};

/** Starts the server. Rejects with `PortTakenError` or `ListenError`. */
export async function startHttp(options: HttpOptions): Promise<Http> {
  const { workstation, build, log } = options;
  const host = assertHttpHost(options.host);
  const app = createApp(workstation, log);
  const port = () => portOf(app) ?? options.port;
  const judge = (request: IncomingMessage): Refused | null => {
    const refusal = refusalOf(claimOf(request), loopbackSite(port()));
    return refusal === null ? null : new Refused(403, refusal);
  };
  // The security check runs before any other handling.
  app.addHook('onRequest', (request, reply, done) => {
    const refusal = judge(request.raw);
    reply.headers(securityHeaders(refusal === null ? request.headers.host : undefined));
    done(refusal ?? undefined);
  });
  refuseUnknownMethods(app);
  registerV1(app, workstation, build);
  registerV2(app, workstation, build, { log, imports: options.imports });
  registerMembership(app, workstation);
  if (options.devices !== undefined) registerDevices(app, options.devices);
  if (options.metrics !== undefined) registerMetrics(app, options.metrics);
  await registerConsole(app, options.consoleDirectory);
  const closeSockets = serveSockets(app.server, judge, workstation, build, log);
  const closeApp = closerOf(app);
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

/** Resolves a configured host to a listen address. Throws `ListenError` unless it is loopback. */
export function assertHttpHost(host: string): string {
  const own = Object.hasOwn(LISTEN_HOSTS, host) ? LISTEN_HOSTS[host] : undefined;
  if (own !== undefined) return own;
  throw new ListenError(trouble('notLoopback', { host }));
}

/** Converts a listen failure to a user-facing error. */
export function httpListenError(error: unknown, host: string, port: number): ListenError {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') {
    return new PortTakenError(trouble('portTaken', { port, host }), { cause: error });
  }
  const message = messageOf(error);
  const why = code === 'EACCES' ? trouble('notThisPort') : message;
  return new ListenError(trouble('cannotAnswer', { host, port, why }), { cause: error });
}
