/** What a workstation answers over HTTP on its own machine: REST, the console and its WebSocket. */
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

/** HTTP could not be served; the message is one sentence for the user. */
export class ListenError extends Troubled {
  override readonly name: string = 'ListenError';
}

/** Another program listens there. */
export class PortTakenError extends ListenError {
  override readonly name = 'PortTakenError';
}

export type HttpOptions = Readonly<{
  workstation: Workstation;
  /** 127.0.0.1, localhost or ::1: without encryption nothing else is served. */
  host: string;
  /** 0 takes any free port. */
  port: number;
  /** Where the built console lies; null for none. */
  consoleDirectory: string | null;
  /** Names this build, so that a console of another one reloads. */
  build: string;
  /** The devices that come over the LAN are managed here, and from nowhere else. Undefined: none are. */
  devices?: DeviceDesk;
  /** Files that are looked at at the same time, by whichever door they come. */
  imports: Room;
  /** What Prometheus reads at `/metrics`; undefined: nothing there. */
  metrics?: () => Promise<string>;
  log: Logger;
}>;

export type Http = Readonly<{
  address: Readonly<{ host: string; port: number }>;
  /** Stops listening, ends WebSockets and streams of events, and lets calls under way finish for up to 2 s. */
  close: () => Promise<void>;
}>;

/** `localhost` may be two addresses, of which either may be missing; we listen on one. */
const LISTEN_HOSTS: Readonly<Record<string, string>> = {
  '127.0.0.1': '127.0.0.1',
  localhost: '127.0.0.1',
  '::1': '::1',
  '[::1]': '::1',
};

/** Starts serving. Rejects with PortTakenError or ListenError. */
export async function startHttp(options: HttpOptions): Promise<Http> {
  const { workstation, build, log } = options;
  const host = assertHttpHost(options.host);
  const app = createApp(workstation, log);
  const port = () => portOf(app) ?? options.port;
  const judge = (request: IncomingMessage): Refused | null => {
    const refusal = refusalOf(claimOf(request), loopbackSite(port()));
    return refusal === null ? null : new Refused(403, refusal);
  };
  // Every request passes the guard before anything else looks at it.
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

/** The address to listen on for a host that a user may name. Throws ListenError for any but loopback. */
export function assertHttpHost(host: string): string {
  const own = Object.hasOwn(LISTEN_HOSTS, host) ? LISTEN_HOSTS[host] : undefined;
  if (own !== undefined) return own;
  throw new ListenError(trouble('notLoopback', { host }));
}

/** The failure of a listening socket, as a sentence. */
export function httpListenError(error: unknown, host: string, port: number): ListenError {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  if (code === 'EADDRINUSE') {
    return new PortTakenError(trouble('portTaken', { port, host }), { cause: error });
  }
  const message = messageOf(error);
  const why = code === 'EACCES' ? trouble('notThisPort') : message;
  return new ListenError(trouble('cannotAnswer', { host, port, why }), { cause: error });
}
