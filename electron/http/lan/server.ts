/**
 * Serves the web UI, REST and WebSocket to the LAN over HTTPS. Separate from the
 * loopback server, so that problems here cannot affect it.
 */
import type { IncomingMessage } from 'node:http';
import type { Server as TlsServer, ServerOptions } from 'node:https';
import type { FastifyInstance } from 'fastify';
import type { Logger } from '../../platform/logging/logger.ts';
import type { LanEndpoint } from '#shared/contract/lan.ts';
import type { Workstation } from '../../api/workstation-interface.ts';
import { createCloser, createApp, MAX_CONNECTIONS, listeningPort } from '../app.ts';
import { registerWebUi } from '../plugins/static-files.ts';
import { registerAuthentication } from '../plugins/authentication.ts';
import type { Authenticator } from '../auth/authenticator.ts';
import {
  UI_PATHS,
  requestHeadOf,
  checkRequestOrigin,
  type Site,
  securityHeaders,
} from '../plugins/security.ts';
import { type CertificateSource, fingerprintOf, type LanCertificate } from './certificate.ts';
import { machineNames, type MachineNames, normaliseAddress } from './addresses.ts';
import { registerMetrics } from '../plugins/metrics.ts';
import { rejectUnknownMethods } from '../plugins/protocol.ts';
import { HttpError } from '../errors.ts';
import { registerV1 } from '../v1/routes.ts';
import { httpListenError } from '../listen-errors.ts';
import { afterOriginCheck, serveWebSockets } from '../plugins/websocket.ts';
import type { ConcurrencyLimit } from '../concurrency-limit.ts';
import { registerV2 } from '../v2/routes.ts';
import { type ListenerLimits, LIMITS, installTlsGuard } from './tls-listener.ts';

export type LanOptions = Readonly<{
  workstation: Workstation;
  /** Null listens on all addresses. */
  host: string | null;
  /** 0 picks a free port. */
  port: number;
  /** Directory of the built web UI, if any. */
  uiDirectory: string | null;
  build: string;
  auth: Authenticator;
  certificate: CertificateSource;
  /** Shared with the loopback server. */
  imports: ConcurrencyLimit;
  /** Shared with the loopback server. */
  metrics?: () => Promise<string>;
  log: Logger;
  /** Returns the machine's names and addresses, best first. */
  names?: () => MachineNames;
  limits?: ListenerLimits;
  renewMs?: number;
}>;

export type LanServer = Readonly<{
  port: number;
  /** Returns the current origins and certificate fingerprint. */
  endpoint: () => LanEndpoint;
  /** Stops listening and ends all connections. */
  close: () => Promise<void>;
}>;

const HANDSHAKE_TIMEOUT_MS = 10_000;
/** How often to check for address changes. A device added in between gets the old address. */
const ADDRESS_POLL_MS = 3_000;
const POLLS_PER_EXPIRY_CHECK = 20;
const HTTPS_PORT = 443;

/** Starts the server. Rejects with `ListenError`, `PortTakenError` or a certificate error. */
export async function startLanServer(options: LanOptions): Promise<LanServer> {
  const { workstation, build, log, auth, names = machineNames } = options;
  let known = names();
  let certificate = await options.certificate(known);
  const app = createApp(workstation, log, { ...certificate, ...TLS });
  const port = () => listeningPort(app) ?? options.port;
  const tlsGuard = installTlsGuard(app.server, options.limits ?? LIMITS);

  const checkOrigin = (request: IncomingMessage): HttpError | null => {
    const originError = checkRequestOrigin(requestHeadOf(request), siteOf(request, known, port()));
    return originError === null ? null : new HttpError(403, originError);
  };
  app.addHook('onRequest', (request, reply, done) => {
    const rejection = checkOrigin(request.raw);
    reply.headers(securityHeaders(rejection === null ? request.headers.host : undefined, 'https'));
    done(rejection ?? undefined);
  });
  const http = await registerAuthentication(app, port, {
    auth,
    listener: 'lan',
    onAuthenticated: tlsGuard.trust,
  });
  rejectUnknownMethods(app);
  registerV1(app, workstation, build);
  registerV2(app, http, build, { log, imports: options.imports });
  if (options.metrics !== undefined) registerMetrics(app, options.metrics);
  await registerWebUi(app, options.uiDirectory);
  const openSession = afterOriginCheck(checkOrigin, http.openSession);
  const closeSockets = serveWebSockets(app.server, openSession, build, log);
  const closeApp = createCloser(app, 'secureConnection');

  let polls = 0;
  let seen = JSON.stringify(known);
  const renew = async (): Promise<void> => {
    const current = names();
    if (JSON.stringify(current) === seen && ++polls % POLLS_PER_EXPIRY_CHECK !== 0) return;
    seen = JSON.stringify(current);
    const next = await options.certificate(current);
    known = current;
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
  }, options.renewMs ?? ADDRESS_POLL_MS);
  timer.unref();

  const close = async () => {
    clearInterval(timer);
    closeSockets();
    const closing = closeApp();
    // No graceful drain: a remote client could hold its connection indefinitely.
    tlsGuard.destroyAll();
    await Promise.all([closing, renewing]);
  };
  try {
    await listenOn(app, options.host, options.port);
  } catch (error) {
    await close();
    throw httpListenError(error, options.host ?? 'all addresses', options.port);
  }
  return { port: port(), endpoint: () => describeEndpoint(options.host, known, port(), certificate), close };
}

/** A null host listens dual-stack, falling back to IPv4 if IPv6 is unavailable. */
export async function listenOn(app: FastifyInstance, host: string | null, port: number): Promise<void> {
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
const TLS = { minVersion: 'TLSv1.2', handshakeTimeout: HANDSHAKE_TIMEOUT_MS, ca: [] } satisfies ServerOptions;

/**
 * Allows only the machine's names and the connection's local address as Host, which defeats DNS rebinding.
 */
function siteOf({ socket }: IncomingMessage, { names }: MachineNames, port: number): Site {
  const localAddress = normaliseAddress(socket.localAddress ?? '');
  const hosts = [formatHost(localAddress), ...names, 'localhost'];
  return {
    scheme: 'https',
    hosts: hosts.flatMap((host) => [`${host}:${port}`, ...(port === HTTPS_PORT ? [host] : [])]),
    documents: new Set(UI_PATHS),
  };
}

function describeEndpoint(
  host: string | null,
  { addresses, names }: MachineNames,
  port: number,
  certificate: LanCertificate,
): LanEndpoint {
  const hosts = host === null ? [...addresses, ...names] : [host];
  const origins = (hosts.length === 0 ? ['localhost'] : hosts).map(
    (name) => `https://${formatHost(name)}:${port}`,
  );
  return { origins, fingerprint: fingerprintOf(certificate) };
}

export const formatHost = (host: string): string =>
  host.includes(':') && !host.startsWith('[') ? `[${host}]` : host;
