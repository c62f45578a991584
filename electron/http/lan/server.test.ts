/** The LAN server as used by legitimate clients. See attacks.test.ts for hostile ones. */
import { once } from 'node:events';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { callLan, pair, serveLan } from '../../test/support/lan-server.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { spyOnRootCerts } from '../../test/support/root-certs-spy.ts';
import { until } from '../../test/support/until.ts';
import type { LanOptions } from './server.ts';
import { createSelfSignedSource } from './certificate.ts';
import { PortTakenError } from '../listen-errors.ts';
import { addToken } from '../auth/testing/sessions.ts';

async function serve(options: Partial<LanOptions> = {}) {
  const served = await serveLan(options);
  onTestFinished(() => served.close());
  return served;
}

async function serveTablet(options: Partial<LanOptions> = {}) {
  const served = await serve(options);
  return { ...served, ...(await addToken(served.auth, 'operator')) };
}

function createUiDir(): string {
  const directory = mkdtempSync(join(tmpdir(), 'console-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'index.html'), '<!doctype html><title>Shop</title>');
  return directory;
}

describe('bearer token client', () => {
  it('reads and writes as on loopback', async () => {
    const served = await serveTablet();
    const printer = JSON.stringify({ id: 'P1', company: 'Prusa', model: 'MK4S' });
    const headers = { ...served.bearer, 'content-type': 'application/json' };
    expect(await callLan(served, 'POST', '/api/v1/printers', headers, printer)).toMatchObject({
      status: 201,
    });
    const { status, text } = await callLan(served, 'GET', '/api/v1/printers', served.bearer);
    expect([status, JSON.parse(text)]).toMatchObject([200, [{ id: 'P1' }]]);
  });

  it('uploads and downloads a large file only with its token', async () => {
    const served = await serveTablet();
    onTestFinished(() => rm(served.solo.filesDirectory, { recursive: true, force: true, maxRetries: 5 }));
    const bytes = gcode('lid', 1_000_000);
    const upload = '/api/v2/files?name=lid.gcode';
    const content = `/api/v2/files/${sha256(bytes)}/content`;
    expect((await callLan(served, 'POST', upload, {}, 'G28')).status).toBe(401);
    expect((await callLan(served, 'POST', upload, served.bearer, bytes.toString())).status).toBe(201);
    expect((await callLan(served, 'GET', content, {})).status).toBe(401);
    expect((await callLan(served, 'GET', content, served.bearer)).text).toHaveLength(bytes.length);
  });

  it('gets 405 with Allow only when authenticated and only for API routes', async () => {
    const served = await serveTablet({ uiDirectory: createUiDir() });
    const statusAndAllow = async (method: string, path: string, headers: object = served.bearer) => {
      const response = await callLan(served, method, path, { ...headers });
      return [response.status, response.headers.allow];
    };
    expect(await statusAndAllow('GET', '/api/v2/commands?x=1')).toEqual([405, 'POST']);
    expect(await statusAndAllow('DELETE', '/peers')).toEqual([405, 'GET, HEAD']);
    expect(await statusAndAllow('DELETE', '/peers', {})).toEqual([401, undefined]);
    expect(await statusAndAllow('DELETE', '/nothing')).toEqual([404, undefined]);
    expect(await statusAndAllow('DELETE', `/api/v2/jobs/${'J'.repeat(3_000)}/x`)).toEqual([404, undefined]);
    expect(await statusAndAllow('GET', '/index.html')).toEqual([200, undefined]);
  });

  it('opens a WebSocket', async () => {
    const served = await serveTablet();
    const socket = new WebSocket(`wss://${served.own}/console`, { ca: served.cert, headers: served.bearer });
    onTestFinished(() => socket.terminate());
    await once(socket, 'open');
    socket.send(JSON.stringify({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }));
    const [data] = (await once(socket, 'message')) as [Buffer];
    expect(JSON.parse(data.toString())).toMatchObject({ id: 0 });
  });

  it('can use the host name or localhost', async () => {
    const served = await serveTablet();
    for (const host of ['cnc-pc.local', 'CNC-PC.local', 'localhost', '127.0.0.1']) {
      const headers = { ...served.bearer, host: `${host}:${served.port}` };
      expect((await callLan(served, 'GET', '/peers', headers)).status, host).toBe(200);
    }
  });
});

describe('browser', () => {
  const navigation = { accept: 'text/html', 'sec-fetch-mode': 'navigate', 'sec-fetch-dest': 'document' };

  it('gets the UI without a cookie, to sign in', async () => {
    const served = await serve({ uiDirectory: createUiDir() });
    expect((await callLan(served, 'GET', '/', navigation)).text).toContain('<title>Shop');
  });

  it('exchanges its token for a Secure, HttpOnly, SameSite cookie', async () => {
    const served = await serveTablet();
    const body = JSON.stringify({ method: 'token', token: served.token });
    const { headers } = await callLan(
      served,
      'POST',
      '/api/v2/session',
      { 'content-type': 'application/json' },
      body,
    );
    expect(headers['set-cookie']?.[0]).toMatch(
      /^__Host-printraft-\d+=[\w-]{43}; Max-Age=34560000; Path=\/; HttpOnly; Secure; SameSite=Strict$/,
    );
  });

  it('loads the UI, opens a WebSocket and writes with only the cookie', async () => {
    const served = await serveTablet({ uiDirectory: createUiDir() });
    const cookie = await pair(served, served.token);
    const page = await callLan(served, 'GET', '/', { ...navigation, cookie });
    expect(page.text).toContain('<title>Shop');
    expect(page.headers['content-security-policy']).toContain(`wss://${served.own}`);

    const origin = `https://${served.own}`;
    const socket = new WebSocket(`wss://${served.own}/console`, {
      ca: served.cert,
      origin,
      headers: { cookie },
    });
    onTestFinished(() => socket.terminate());
    await once(socket, 'open');
    const printer = JSON.stringify({ id: 'P1', company: 'Prusa', model: 'MK4S' });
    const headers = { cookie, origin, 'content-type': 'application/json', 'sec-fetch-site': 'same-origin' };
    expect((await callLan(served, 'POST', '/api/v1/printers', headers, printer)).status).toBe(201);
  });
});

describe('startLanServer', () => {
  const handshake = async (port: number, options: object) => {
    const socket = connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false, ...options });
    onTestFinished(() => void socket.destroy());
    await once(socket, 'secureConnect');
    return socket;
  };
  const fingerprintAt = (socket: TLSSocket) => socket.getPeerCertificate().fingerprint256;

  it('supports only TLS 1.2 and 1.3', async () => {
    const { port } = await serve();
    for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
      const socket = await handshake(port, { minVersion: version, maxVersion: version });
      expect(socket.getProtocol()).toBe(version);
    }
    // Security level 0 lets the client offer obsolete versions.
    const old = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' };
    await expect(handshake(port, old)).rejects.toThrow(/alert protocol version/i);
  });

  it('reports its origins and certificate fingerprint', async () => {
    const { lan, cert, port } = await serve({ host: null });
    expect(lan.endpoint()).toEqual({
      origins: [`https://127.0.0.1:${port}`, `https://cnc-pc.local:${port}`],
      fingerprint: new X509Certificate(cert).fingerprint256,
    });
    expect(fingerprintAt(await handshake(port, {}))).toBe(lan.endpoint().fingerprint);
  });

  it('renews the certificate when the address changes', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'certificate-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    let addresses = ['192.168.1.5'];
    const { lan, port } = await serve({
      host: null,
      names: () => ({ addresses, names: [] }),
      certificate: createSelfSignedSource(directory),
      renewMs: 10,
    });
    const before = lan.endpoint();
    addresses = ['10.0.0.7'];
    await until('the new address', () =>
      Promise.resolve(lan.endpoint().origins[0] === `https://10.0.0.7:${port}`),
    );
    const socket = await handshake(port, {});
    expect(fingerprintAt(socket)).toBe(lan.endpoint().fingerprint);
    expect(lan.endpoint().fingerprint).not.toBe(before.fingerprint);
    expect(socket.getPeerX509Certificate()?.checkIP('10.0.0.7')).toBe('10.0.0.7');
  });

  it('waits for an in-flight renewal when closing', async () => {
    const source = createSelfSignedSource(await createTempDir());
    let inFlight = 0;
    const certificate: typeof source = async (names) => {
      inFlight += 1;
      await pause(200);
      return source(names).finally(() => (inFlight -= 1));
    };
    const { lan } = await serve({ certificate, renewMs: 10 });
    await until('it is renewed', () => inFlight > 0);
    await lan.close();
    expect(inFlight).toBe(0);
  });

  it('rejects with PortTakenError if the port is in use', async () => {
    const { port } = await serve();
    await expect(serveLan({ port })).rejects.toBeInstanceOf(PortTakenError);
  });

  it('closes all connections immediately and frees the port', async () => {
    const served = await serveTablet();
    const socket = new WebSocket(`wss://${served.own}/console`, { ca: served.cert, headers: served.bearer });
    await once(socket, 'open');
    const [silent, idle] = await Promise.all([handshake(served.port, {}), handshake(served.port, {})]);
    idle.write(`GET /peers HTTP/1.1\r\nHost: ${served.own}\r\nAuthorization: Bearer ${served.token}\r\n\r\n`);
    await once(idle, 'data');
    const closed = [socket, silent, idle].map((connection) => once(connection, 'close'));
    await served.lan.close();
    await Promise.all(closed);
    await (await serveLan({ port: served.port })).close();
  });
});

it('does not load the public root certificates, which would slow startup', async () => {
  const timesRead = spyOnRootCerts();
  await serve();
  expect(timesRead()).toBe(0);
});
