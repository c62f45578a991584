/**
 * Serves the web UI, REST and WebSocket to the LAN over HTTPS, for devices with a token. Separate from the
 * loopback server, so that problems here cannot affect it.
 */
import type { IncomingMessage } from 'node:http';
import type { Server as TlsServer, ServerOptions } from 'node:https';
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { Logger } from '../../logging/logger.ts';
import type { LanDoor } from '../../../shared/contract/devices.ts';
import type { Workstation } from '../../workstation-interface.ts';
import { createAccess } from './auth.ts';
import { closerOf, createApp, MAX_CONNECTIONS, portOf } from '../app.ts';
import { createAttempts } from './auth-throttle.ts';
import { registerConsole } from '../plugins/static-files.ts';
import { isOpenToAll, PAGE_PATH, registerDevicePage, sendPage } from './login-page.ts';
import type { Devices } from './devices.ts';
import { CONSOLE_PATHS, claimOf, refusalOf, type Site, securityHeaders } from '../plugins/security.ts';
import { type CertificateSource, fingerprintOf, type LanCertificate } from './certificate.ts';
import { machineNames, type MachineNames, plainAddress } from './addresses.ts';
import { registerMetrics } from '../plugins/metrics.ts';
import { refuseUnknownMethods } from '../plugins/protocol.ts';
import { Refused } from '../errors.ts';
import { registerV1 } from '../v1/routes.ts';
import { httpListenError } from '../server.ts';
import { serveSockets } from '../plugins/websocket.ts';
import type { Room } from '../concurrency-limit.ts';
import { registerV2 } from '../v2/routes.ts';
import { type DoorLimits, LIMITS, standBefore } from './tls-listener.ts';

export type LanOptions = Readonly<{
  workstation: Workstation;
  /** Null listens on all addresses. */
  host: string | null;
  /** 0 picks a free port. */
  port: number;
  /** Directory of the built web UI, if any. */
  consoleDirectory: string | null;
  build: string;
  devices: Devices;
  certificate: CertificateSource;
  /** Shared with the loopback server. */
  imports: Room;
  /** Shared with the loopback server. */
  metrics?: () => Promise<string>;
  log: Logger;
  /** For tests. */
  names?: () => MachineNames;
  limits?: DoorLimits;
  renewMs?: number;
}>;

export type Lan = Readonly<{
  port: number;
  /** Returns the current origins and certificate fingerprint. */
  door: () => LanDoor;
  /** Stops listening and ends all connections. */
  close: () => Promise<void>;
}>;

const HANDSHAKE_MS = 10_000;
/** How often to check for address changes. A device added in between gets the old address. */
const RENEW_MS = 3_000;
const LOOKS_TO_RENEW = 20;
const HTTPS_PORT = 443;

/** Starts the server. Rejects with `ListenError`, `PortTakenError` or a certificate error. */
export async function startLan(options: LanOptions): Promise<Lan> {
  const { workstation, build, log, devices, names = machineNames } = options;
  let known = names();
  let certificate = await options.certificate(known);
  const app = createApp(workstation, log, { ...certificate, ...TLS });
  const port = () => portOf(app) ?? options.port;
  const access = createAccess({ devices, attempts: createAttempts(), port, log });
  const tlsDoor = standBefore(app.server, options.limits ?? LIMITS);

  const judge = (request: IncomingMessage): Refused | null => {
    const foreign = refusalOf(claimOf(request), siteOf(request, known, port()));
    if (foreign !== null) return new Refused(403, foreign);
    const { method = '', url = '' } = request;
    if (request.headers.upgrade === undefined && isOpenToAll(method, url)) return null;
    const refusal = access.judge(request);
    if (refusal === null) tlsDoor.trust(request.socket);
    return refusal;
  };
  app.addHook('onRequest', (request, reply, done) => {
    const refusal = judge(request.raw);
    reply.headers(securityHeaders(refusal?.status === 403 ? undefined : request.headers.host, 'https'));
    if (refusal?.status === 401 && wantsPage(request.raw)) answerPage(reply, refusal);
    else done(refusal ?? undefined);
  });
  refuseUnknownMethods(app);
  registerDevicePage(app, access);
  registerV1(app, workstation, build);
  registerV2(app, workstation, build, { log, imports: options.imports });
  if (options.metrics !== undefined) registerMetrics(app, options.metrics);
  await registerConsole(app, options.consoleDirectory);
  const closeSockets = serveSockets(app.server, judge, workstation, build, log);
  const closeApp = closerOf(app, 'secureConnection');

  let [looks, seen] = [0, JSON.stringify(known)];
  const renew = async (): Promise<void> => {
    const now = names();
    if (JSON.stringify(now) === seen && ++looks % LOOKS_TO_RENEW !== 0) return;
    seen = JSON.stringify(now);
    const next = await options.certificate(now);
    known = now;
    if (next.cert === certificate.cert) return;
    certificate = next;
    (app.server as unknown as TlsServer).setSecureContext({ ...next, ...TLS });
  };
  let renewing: Promise<void> | null = null;
  const timer = setInterval(() => {
    // Concurrent renewals could race, and the older certificate might win.
    renewing ??= renew()
      .catch((cause: unknown) => log.error({ err: cause }, 'Could not renew the HTTPS certificate.'))
      .finally(() => (renewing = null));
  }, options.renewMs ?? RENEW_MS);
  timer.unref();

  const close = async () => {
    clearInterval(timer);
    closeSockets();
    access.close();
    const closing = closeApp();
    // No graceful drain: a remote client could hold its connection indefinitely.
    tlsDoor.cut();
    await Promise.all([closing, renewing]);
  };
  try {
    await listenOn(app, options.host, options.port);
  } catch (error) {
    await close();
    throw httpListenError(error, options.host ?? 'all addresses', options.port);
  }
  return { port: port(), door: () => doorOf(options.host, known, port(), certificate), close };
}

/** A null host listens dual-stack, falling back to IPv4 if IPv6 is unavailable. */
async function listenOn(app: FastifyInstance, host: string | null, port: number): Promise<void> {
  try {
    await app.listen({ host: host ?? '::', port, backlog: MAX_CONNECTIONS });
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (host !== null || (code !== 'EAFNOSUPPORT' && code !== 'EADDRNOTAVAIL')) throw error;
    await app.listen({ host: '0.0.0.0', port, backlog: MAX_CONNECTIONS });
  }
}

/**
 * Client certificates are not used. Without `ca`, Node would block the event loop to load all public roots.
 */
const TLS = { minVersion: 'TLSv1.2', handshakeTimeout: HANDSHAKE_MS, ca: [] } satisfies ServerOptions;

/**
 * Allows only the machine's names and the connection's local address as Host, which defeats DNS rebinding.
 */
function siteOf({ socket }: IncomingMessage, { names }: MachineNames, port: number): Site {
  const came = plainAddress(socket.localAddress ?? '');
  const hosts = [inUrl(came), ...names, 'localhost'];
  return {
    scheme: 'https',
    hosts: hosts.flatMap((host) => [`${host}:${port}`, ...(port === HTTPS_PORT ? [host] : [])]),
    documents: new Set([...CONSOLE_PATHS, PAGE_PATH]),
  };
}

function doorOf(
  host: string | null,
  { addresses, names }: MachineNames,
  port: number,
  certificate: LanCertificate,
): LanDoor {
  const hosts = host === null ? [...addresses, ...names] : [host];
  const origins = (hosts.length === 0 ? ['localhost'] : hosts).map((own) => `https://${inUrl(own)}:${port}`);
  return { origins, fingerprint: fingerprintOf(certificate) };
}

const inUrl = (host: string): string => (host.includes(':') && !host.startsWith('[') ? `[${host}]` : host);

/** Whether the request is a browser navigation rather than an API call. */
function wantsPage({ method, headers }: IncomingMessage): boolean {
  const isRead = method === 'GET' || method === 'HEAD';
  return isRead && (headers.accept ?? '').includes('text/html') && headers['sec-fetch-dest'] !== 'empty';
}

function answerPage(reply: FastifyReply, { status, headers }: Refused): void {
  void sendPage(reply.code(status).headers(headers));
}
