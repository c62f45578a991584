/** Serves a standalone workstation over the real LAN HTTPS server on a free port, with request helpers. */
import { mkdtemp, rm } from 'node:fs/promises';
import type { IncomingHttpHeaders } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { type LanCertificate, createSelfSignedSource } from '../../http/lan/certificate.ts';
import { type LanServer, type LanOptions, startLanServer } from '../../http/lan/server.ts';
import { createConcurrencyLimit, IMPORTS } from '../../http/concurrency-limit.ts';
import { createSolo, type Solo } from './solo.ts';
import { testAuthenticator } from '../../http/auth/testing/sessions.ts';
import type { Authenticator } from '../../http/auth/authenticator.ts';

export type LanTestServer = Readonly<{
  solo: Solo;
  auth: Authenticator;
  lan: LanServer;
  port: number;
  /** Host and port, as in a browser's Host header. */
  own: string;
  cert: string;
  logged: string[];
  close: () => Promise<void>;
}>;

export async function serveLan(options: Partial<LanOptions> = {}): Promise<LanTestServer> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-lan-'));
  const solo = createSolo();
  const logged: string[] = [];
  const log = testLogger(logged);
  const auth = testAuthenticator(solo);
  const certificate: LanCertificate = await createSelfSignedSource(directory)({
    addresses: [],
    names: ['cnc-pc.local'],
  });
  const lan = await startLanServer({
    workstation: solo,
    host: '127.0.0.1',
    port: 0,
    uiDirectory: null,
    build: 'test',
    auth,
    imports: createConcurrencyLimit(IMPORTS),
    certificate: () => Promise.resolve(certificate),
    names: () => ({ addresses: ['127.0.0.1'], names: ['cnc-pc.local'] }),
    log,
    ...options,
  });
  const close = async () => {
    await lan.close();
    await auth.close();
    await rm(directory, { recursive: true, force: true });
  };
  const { port } = lan;
  return { solo, auth, lan, port, own: `127.0.0.1:${port}`, cert: certificate.cert, logged, close };
}

export type LanResponse = Readonly<{ status: number; text: string; headers: IncomingHttpHeaders }>;

/**
 * TLS options that verify `cert` for 127.0.0.1. Node would otherwise verify it against a forged Host header.
 */
export const tlsOptionsFor = (cert: string) => ({
  ca: cert,
  servername: '',
  checkServerIdentity: (_host: string, peerCertificate: PeerCertificate) =>
    checkServerIdentity('127.0.0.1', peerCertificate),
});

/** Sends a request with arbitrary headers over a new, verified connection. */
export function callLan(
  { port, cert }: Pick<LanTestServer, 'port' | 'cert'>,
  method: string,
  path: string,
  headers: Record<string, string> = {},
  body = '',
): Promise<LanResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(
      { host: '127.0.0.1', port, method, path, headers, ...tlsOptionsFor(cert), agent: false },
      (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (chunk: string) => (text += chunk));
        response.on('error', reject);
        response.on('end', () =>
          resolve({ status: response.statusCode ?? 0, text, headers: response.headers }),
        );
      },
    );
    outgoing.on('error', reject);
    outgoing.end(body);
  });
}

/** Exchanges a token for a session, as a paired tablet does. Returns the `Cookie` header. */
export async function pair(served: LanTestServer, token: string): Promise<string> {
  const body = JSON.stringify({ method: 'token', token });
  const { headers } = await callLan(
    served,
    'POST',
    '/api/v2/session',
    { 'content-type': 'application/json' },
    body,
  );
  return headers['set-cookie']?.[0]?.split(';')[0] ?? '';
}
